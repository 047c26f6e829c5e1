/** Shares and rates of scenario files as exact fractions, so that no run depends on the rounding of floats. */
import type { Ratio } from '../../lib/ratio.ts';
import { parseRatio } from '../../lib/ratio.ts';

export const ALLOWED_SHARES = 'a share from 0 to 1, exact: 1%, 0.1%, 1/3 or 0.25';

const PERCENT = /^(\d{1,3})(?:\.(\d{1,4}))? ?%$/;
const FRACTION = /^(\d{1,7})\/(\d{1,7})$/;
const MAX_DENOMINATOR = 1_000_000;

/** Parses `1%`, `0.1%`, `1/3`, `0.25`, 0 or 1 as an exact fraction, neither rounded nor reduced. */
export function parseShare(input: unknown): Ratio | undefined {
  if (input === 0 || input === 1) return { numerator: input, denominator: 1 };
  if (typeof input !== 'string') return undefined;
  const percent = PERCENT.exec(input);
  const share =
    percent === null
      ? (parseFraction(input) ?? parseRatio(input))
      : fromPercent(percent[1] ?? '', percent[2] ?? '');
  return share !== undefined && share.numerator <= share.denominator ? share : undefined;
}

/** Parses `11/10` or `1.5`: a speed. */
export function parseRate(input: unknown): Ratio | undefined {
  if (typeof input === 'number')
    return Number.isInteger(input) && input >= 1 ? { numerator: input, denominator: 1 } : undefined;
  if (typeof input !== 'string') return undefined;
  const decimal = /^(\d{1,3})\.(\d{1,4})$/.exec(input);
  const rate = decimal === null ? parseFraction(input) : fromDecimal(decimal[1] ?? '', decimal[2] ?? '');
  return rate !== undefined && rate.numerator >= 1 ? rate : undefined;
}

/** The text that is parsed as exactly this fraction. */
export function formatRatio(ratio: Ratio): string | number {
  if (ratio.denominator === 1 && ratio.numerator <= 1) return ratio.numerator;
  return ratio.denominator === 100 ? `${ratio.numerator}%` : `${ratio.numerator}/${ratio.denominator}`;
}

function parseFraction(text: string): Ratio | undefined {
  const match = FRACTION.exec(text);
  const denominator = Number(match?.[2] ?? 0);
  return denominator >= 1 && denominator <= MAX_DENOMINATOR
    ? { numerator: Number(match?.[1]), denominator }
    : undefined;
}

function fromDecimal(whole: string, decimals: string): Ratio {
  return { numerator: Number(whole + decimals), denominator: Number(`1${'0'.repeat(decimals.length)}`) };
}

function fromPercent(whole: string, decimals: string): Ratio {
  const { numerator, denominator } = fromDecimal(whole, decimals);
  return { numerator, denominator: denominator * 100 };
}
