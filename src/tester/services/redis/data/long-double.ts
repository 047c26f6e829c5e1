/**
 * Emulates the arithmetic of INCRBYFLOAT with exact fractions. Redis computes with the x86 `long double`, which
 * has a 64-bit mantissa, and prints 17 decimals. As a result, 0.1 + 0.2 gives 0.3.
 */
import { CommandError } from './command-error.ts';

const MANTISSA_BITS = 64;
const DECIMALS = 17;
/** The largest decimal exponent of a `long double`. */
const MAX_EXPONENT = 4932;
const DECIMAL = /^([+-]?)([0-9]*)(?:\.([0-9]*))?(?:e([+-]?[0-9]+))?$/i;

/** A `long double` value, as an exact fraction. The sign of an infinity is not needed. */
export type Decimal = { readonly numerator: bigint; readonly denominator: bigint } | 'infinity';
type Fraction = Exclude<Decimal, 'infinity'>;

/** Parses a decimal number and rounds it to a `long double`. Throws `errorMessage` if the text is invalid. */
export function readDecimal(text: string, errorMessage: string): Decimal {
  if (/^[+-]?inf(inity)?$/i.test(text)) return 'infinity';
  const [match, sign, integerDigits = '', fractionDigits = '', exponent = '0'] = DECIMAL.exec(text) ?? [];
  const shift = Number(exponent) - fractionDigits.length;
  if (match === undefined || integerDigits + fractionDigits === '' || Math.abs(shift) > MAX_EXPONENT)
    throw new CommandError(errorMessage);
  const digits = BigInt(`${integerDigits}${fractionDigits}`) * (sign === '-' ? -1n : 1n);
  const power = 10n ** BigInt(Math.abs(shift));
  return round(
    shift < 0 ? { numerator: digits, denominator: power } : { numerator: digits * power, denominator: 1n },
  );
}

/** Adds two numbers, and formats the sum as Redis does. */
export function addDecimals(a: Decimal, b: Decimal): string {
  if (a === 'infinity' || b === 'infinity')
    throw new CommandError('ERR increment would produce NaN or Infinity');
  const numerator = a.numerator * b.denominator + b.numerator * a.denominator;
  return format(round({ numerator, denominator: a.denominator * b.denominator }));
}

/** Rounds to the nearest value that has a 64-bit mantissa. */
function round({ numerator, denominator }: Fraction): Fraction {
  if (numerator === 0n) return { numerator, denominator: 1n };
  const magnitude = numerator < 0n ? -numerator : numerator;
  // Find the power of two that scales the value to MANTISSA_BITS bits. The estimate may be 1 too high.
  let shift = MANTISSA_BITS - countBits(magnitude) + countBits(denominator);
  if (shiftLeft(magnitude, shift) / shiftLeft(denominator, -shift) >= 2n ** BigInt(MANTISSA_BITS)) shift -= 1;
  const mantissa = divideRounded(shiftLeft(numerator, shift), shiftLeft(denominator, -shift));
  return { numerator: shiftLeft(mantissa, -shift), denominator: shiftLeft(1n, shift) };
}

function format({ numerator, denominator }: Fraction): string {
  const scaled = divideRounded(numerator * 10n ** BigInt(DECIMALS), denominator);
  const digits = `${scaled < 0n ? -scaled : scaled}`.padStart(DECIMALS + 1, '0');
  // Strip trailing zeros, and the point if no decimals remain.
  const text = `${digits.slice(0, -DECIMALS)}.${digits.slice(-DECIMALS)}`.replace(/\.?0*$/, '');
  return numerator < 0n && text !== '0' ? `-${text}` : text;
}

/** Divides, rounding half to even. */
function divideRounded(numerator: bigint, denominator: bigint): bigint {
  const magnitude = numerator < 0n ? -numerator : numerator;
  const quotient = magnitude / denominator;
  const twiceRemainder = 2n * (magnitude % denominator);
  const roundsUp = twiceRemainder > denominator || (twiceRemainder === denominator && quotient % 2n === 1n);
  const rounded = roundsUp ? quotient + 1n : quotient;
  return numerator < 0n ? -rounded : rounded;
}

/**
 * Shifts left, or does nothing if `bits` is negative. Shifting a numerator by `n` and its denominator by `-n`
 * thus multiplies the fraction by 2^n without losing bits.
 */
function shiftLeft(value: bigint, bits: number): bigint {
  return bits > 0 ? value << BigInt(bits) : value;
}

function countBits(value: bigint): number {
  return value.toString(2).length;
}
