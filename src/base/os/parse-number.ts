/** Parsers for the values of flags and options. They throw a `UserError` that names the flag or option. */
import { badUsage } from './user-error.ts';

/** The longest delay that `setTimeout` supports. */
export const MAX_DURATION_MS = 2 ** 31 - 1;
const DAY_MS = 86_400_000;
const MS_PER_UNIT: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: DAY_MS };

/** Parses an integer from `min` to `max`, inclusive. */
export function parseInteger(text: string, flag: string, min: number, max: number): number {
  const value = /^\d{1,16}$/.test(text) ? Number(text) : Number.NaN;
  if (Number.isSafeInteger(value) && value >= min && value <= max) return value;
  const typedText = text === '' ? 'nothing' : `'${text}'`;
  throw badUsage(`${flag} is ${typedText}; allowed: an integer from ${min} to ${max}`);
}

/** Parses a duration such as `90s`, `10m` or `8h` into milliseconds. */
export function parseDuration(text: string, flag: string, maxMs = MAX_DURATION_MS): number {
  const [, digits = '', unit = ''] = /^(\d{1,9})(ms|s|m|h|d)$/.exec(text) ?? [];
  const durationMs = Number(digits) * (MS_PER_UNIT[unit] ?? Number.NaN);
  if (durationMs > 0 && durationMs <= maxMs) return durationMs;
  throw badUsage(
    `${flag} is '${text}'; allowed: a time like 90s, 10m or 8h, up to ${Math.floor(maxMs / DAY_MS)} days`,
  );
}
