import { assert } from './assert.ts';

/** A probability as an exact fraction, so that no decision depends on rounding. */
export interface Ratio {
  readonly numerator: number;
  readonly denominator: number;
}

/** The probability 0. */
export const NEVER: Ratio = { numerator: 0, denominator: 1 };

const MAX_DENOMINATOR = 1_000_000;
const DECIMAL = /^(\d+)(?:\.(\d{1,6}))?$/;

/** Checks that the fraction is a probability. */
export function ratio(numerator: number, denominator: number): Ratio {
  assert(
    Number.isInteger(numerator) &&
      Number.isInteger(denominator) &&
      numerator >= 0 &&
      numerator <= denominator &&
      denominator <= MAX_DENOMINATOR,
    `not a probability: ${numerator}/${denominator}`,
  );
  return { numerator, denominator };
}

/**
 * Reads `0.1`, `1` or `.5` as a fraction, digit by digit.
 * @returns undefined where `text` is no number in 0 … 1 with at most six decimals
 */
export function parseRatio(text: string): Ratio | undefined {
  const match = DECIMAL.exec(text.startsWith('.') ? `0${text}` : text);
  if (match === null) return undefined;
  const decimals = match[2] ?? '';
  const denominator = Number(`1${'0'.repeat(decimals.length)}`);
  const numerator = Number(match[1]) * denominator + Number(decimals);
  return numerator <= denominator ? { numerator, denominator } : undefined;
}

/**
 * An event of this probability happens if an unsigned 32-bit random number is below this value: ⌊ratio · 2^32⌋,
 * exact.
 */
export function threshold(probability: Ratio): number {
  return Math.floor((probability.numerator * 0x1_0000_0000) / probability.denominator);
}

const MAX_PERCENTAGE_LENGTH = 6;

/** `1%`, `0.1%`; `1/3` where no short percentage is exact. */
export function formatPercent({ numerator, denominator }: Ratio): string {
  const percent = `${(numerator * 100) / denominator}`;
  return percent.length <= MAX_PERCENTAGE_LENGTH ? `${percent}%` : `${numerator}/${denominator}`;
}
