/** A probability as an exact fraction, so that simulated decisions never depend on rounding. */
export interface Ratio {
  readonly numerator: number;
  readonly denominator: number;
}

/** The probability 0. */
export const NEVER: Ratio = { numerator: 0, denominator: 1 };

const DECIMAL = /^(\d+)(?:\.(\d{1,6}))?$/;

/**
 * Parses a decimal such as `0.1`, `1` or `.5` into an exact fraction.
 * @returns undefined unless `text` is a number from 0 to 1 with at most six decimal places
 */
export function parseRatio(text: string): Ratio | undefined {
  const match = DECIMAL.exec(text.startsWith('.') ? `0${text}` : text);
  if (match === null) return undefined;
  const decimals = match[2] ?? '';
  // 10 to the power of the number of decimal places.
  const denominator = Number(`1${'0'.repeat(decimals.length)}`);
  const numerator = Number(match[1]) * denominator + Number(decimals);
  return numerator <= denominator ? { numerator, denominator } : undefined;
}

/** Returns ⌊probability · 2^32⌋, exactly. A random uint32 is below it with this probability. */
export function threshold(probability: Ratio): number {
  return Math.floor((probability.numerator * 0x1_0000_0000) / probability.denominator);
}

/** A longer percentage, such as 33.333333333333336, is shown as a fraction. */
const MAX_PERCENTAGE_LENGTH = 6;

/** Formats a ratio as `1%` or `0.1%`, or as a fraction such as `1/3` if no short percentage is exact. */
export function formatPercent({ numerator, denominator }: Ratio): string {
  const percent = `${(numerator * 100) / denominator}`;
  return percent.length <= MAX_PERCENTAGE_LENGTH ? `${percent}%` : `${numerator}/${denominator}`;
}
