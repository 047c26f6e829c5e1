/** Parses and formats the ratios in scenario files as exact fractions, so that runs never depend on float rounding. */
import { parseRatio, type Ratio } from '../../base/lib/ratio.ts';
import { MAX_DRIFT_TERM } from '../../sim/acts/host-controls.ts';

export const ALLOWED_SHARES = 'a share from 0 to 1, exact: 1%, 0.1%, 1/3 or 0.25';

const PERCENT_PATTERN = /^(\d{1,3})(?:\.(\d{1,4}))? ?%$/;
const FRACTION_PATTERN = /^(\d{1,7})\/(\d{1,7})$/;
const DECIMAL_PATTERN = /^(\d{1,3})\.(\d{1,4})$/;
const MAX_DENOMINATOR = 1_000_000;

/** Parses a share from 0 to 1, such as `0.1%`, `1/3` or `0.25`, without reducing it. Undefined if invalid. */
export function parseShare(input: unknown): Ratio | undefined {
  // The YAML reader passes only integers as numbers. Decimals arrive as text.
  if (input === 0 || input === 1) return { numerator: input, denominator: 1 };
  if (typeof input !== 'string') return undefined;
  const share = parsePercent(input) ?? parseFraction(input) ?? parseRatio(input);
  return share !== undefined && share.numerator <= share.denominator ? share : undefined;
}

/** Parses the speed of a clock, such as `2`, `11/10` or `1.5`. Returns undefined if invalid. */
export function parseRate(input: unknown): Ratio | undefined {
  const rate = parseNumber(input);
  return rate !== undefined && rate.numerator >= 1 && rate.numerator <= MAX_DRIFT_TERM ? rate : undefined;
}

function parseNumber(input: unknown): Ratio | undefined {
  if (Number.isInteger(input)) return { numerator: Number(input), denominator: 1 };
  if (typeof input !== 'string') return undefined;
  const decimal = DECIMAL_PATTERN.exec(input);
  return decimal === null ? parseFraction(input) : fromDecimal(decimal[1] ?? '', decimal[2] ?? '');
}

/** Formats a ratio so that parsing it gives the same numerator and denominator. */
export function formatRatio(ratio: Ratio): string | number {
  if (ratio.denominator === 1 && ratio.numerator <= 1) return ratio.numerator;
  return ratio.denominator === 100 ? `${ratio.numerator}%` : `${ratio.numerator}/${ratio.denominator}`;
}

function parseFraction(text: string): Ratio | undefined {
  const match = FRACTION_PATTERN.exec(text);
  const denominator = Number(match?.[2] ?? 0);
  return denominator >= 1 && denominator <= MAX_DENOMINATOR
    ? { numerator: Number(match?.[1]), denominator }
    : undefined;
}

/** Builds a fraction from the digits before and after the decimal point: `1`, `25` gives 125/100. */
function fromDecimal(whole: string, decimals: string): Ratio {
  return { numerator: Number(whole + decimals), denominator: Number(`1${'0'.repeat(decimals.length)}`) };
}

function parsePercent(text: string): Ratio | undefined {
  const [, whole, decimals = ''] = PERCENT_PATTERN.exec(text) ?? [];
  if (whole === undefined) return undefined;
  const { numerator, denominator } = fromDecimal(whole, decimals);
  return { numerator, denominator: denominator * 100 };
}
