/**
 * Parsers for numeric flag values: integers, seeds and durations. They throw a `UserError` that names the
 * flag.
 */
import { MAX_SEED } from '../lib/random.ts';
import type { SeedRange } from '../sweep/seed-range.ts';
import { badUsage } from './user-error.ts';

/** Parses a seed. A number too large to represent exactly is rejected, not rounded. */
export function parseSeed(text: string, flag = '--seed'): number {
  return parseInteger(text, flag, 0, MAX_SEED);
}

/** Parses an integer from `min` to `max`, inclusive. */
export function parseInteger(text: string, flag: string, min: number, max: number): number {
  const value = /^\d{1,16}$/.test(text) ? Number(text) : Number.NaN;
  if (Number.isSafeInteger(value) && value >= min && value <= max) return value;
  const typedText = text === '' ? 'nothing' : `'${text}'`;
  throw badUsage(`${flag} is ${typedText}; allowed is an integer from ${min} to ${max}`);
}

const MS_PER_UNIT: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };
/** The longest delay that `setTimeout` supports. */
const MAX_DURATION_MS = 2 ** 31 - 1;

/** Parses a range such as `1..1000`, or a number of seeds starting at 1. */
export function parseSeeds(text: string): SeedRange {
  const [firstText = '', lastText, ...extraParts] = text.split('..');
  if (extraParts.length > 0)
    throw badUsage(`--seeds is '${text}'; allowed: a range like 1..1000, or how many`);
  // Suggest the right syntax for a range with the wrong separator, such as `1-1000`.
  const [, begin = '', end = ''] = /^(\d+)\D+(\d+)$/.exec(firstText) ?? [];
  if (lastText === undefined && end !== '')
    throw badUsage(`--seeds is '${text}'; allowed: a range like ${begin}..${end}, or how many`);
  if (lastText === undefined) return { from: 1, to: parseInteger(firstText, '--seeds', 1, MAX_SEED) };
  const from = parseInteger(firstText, 'the first of --seeds', 0, MAX_SEED);
  return { from, to: parseInteger(lastText, 'the last of --seeds', from, MAX_SEED) };
}

/** Parses a duration such as `90s`, `10m` or `8h` into milliseconds. */
export function parseDuration(text: string, flag: string): number {
  const [, digits = '', unit = ''] = /^(\d{1,9})(ms|s|m|h)$/.exec(text) ?? [];
  const durationMs = Number(digits) * (MS_PER_UNIT[unit] ?? Number.NaN);
  if (durationMs > 0 && durationMs <= MAX_DURATION_MS) return durationMs;
  throw badUsage(`${flag} is '${text}'; allowed is a time like 90s, 10m or 8h, up to 24 days`);
}
