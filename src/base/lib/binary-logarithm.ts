import { assert } from './assert.ts';

/** The fixed-point scale of `binaryLogarithm`: a result of 1024 means 1.0. */
export const LOGARITHM_PARTS = 1024;

/** The number of fractional bits in the result. `LOGARITHM_PARTS` is 2^10. */
const FRACTION_BITS = 10;
/** The value 1.0 in the fixed-point format of the mantissa: 2^31. */
const FIXED_POINT_ONE = 0x8000_0000;

/**
 * Returns log₂(value) · 1024 as an integer, with an error below 2. Unlike `Math.log2`, the result is the same
 * on every machine, as deterministic simulation requires.
 * @param value an integer from 1 to 2^31 − 1
 */
export function binaryLogarithm(value: number): number {
  assert(Number.isInteger(value) && value >= 1 && value <= 0x7fff_ffff, `no logarithm of ${value}`);
  const exponent = 31 - Math.clz32(value);
  let logarithm = exponent * LOGARITHM_PARTS;
  // Normalize to [1, 2): 3 = 2^1 · 1.5 has the mantissa 1.5. Each squaring then yields one fractional bit.
  let mantissa = value * (FIXED_POINT_ONE / (1 << exponent));
  for (let bit = FRACTION_BITS - 1; bit >= 0; bit -= 1) {
    // Drop the low 16 bits of one factor to keep the product below 2^53.
    mantissa = Math.floor((Math.floor(mantissa / 0x1_0000) * mantissa) / (FIXED_POINT_ONE / 0x1_0000));
    // Squaring doubles the logarithm. If the square reaches 2, this bit is 1, and halving renormalizes it.
    if (mantissa < 2 * FIXED_POINT_ONE) continue;
    mantissa = Math.floor(mantissa / 2);
    logarithm += 1 << bit;
  }
  return logarithm;
}

/** Returns ⌈log₂ n⌉ for n ≥ 1, using exact integer arithmetic. */
export function ceilLog2(n: number): number {
  return 32 - Math.clz32(n - 1);
}
