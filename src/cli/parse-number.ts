/** Parsers for numeric flag values. They throw a `UserError` that names the flag. */
import { availableParallelism } from 'node:os';
import { MAX_SEED } from '../base/lib/random.ts';
import { badUsage } from '../base/os/user-error.ts';
import type { SeedRange } from '../runner/sweep/seed-range.ts';

const MAX_NODE_ID = 2 ** 31 - 1;
export const MAX_WORKERS = 1024;
/** The longest delay that `setTimeout` supports. */
export const MAX_DURATION_MS = 2 ** 31 - 1;
const MS_PER_UNIT: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };

/** Parses a seed. A number too large to represent exactly is rejected, not rounded. */
export function parseSeed(text: string, flag = '--seed'): number {
  return parseInteger(text, flag, 0, MAX_SEED);
}

/** Parses an integer from `min` to `max`, inclusive. */
export function parseInteger(text: string, flag: string, min: number, max: number): number {
  const value = /^\d{1,16}$/.test(text) ? Number(text) : Number.NaN;
  if (Number.isSafeInteger(value) && value >= min && value <= max) return value;
  const typedText = text === '' ? 'nothing' : `'${text}'`;
  throw badUsage(`${flag} is ${typedText}; allowed: an integer from ${min} to ${max}`);
}

export function parseNodeId(text: string, flag: string): number {
  return parseInteger(text, flag, 1, MAX_NODE_ID);
}

/** Parses `--workers`, which defaults to one per core. */
export function parseWorkerCount(text: string | undefined): number {
  return text === undefined ? availableParallelism() : parseInteger(text, '--workers', 1, MAX_WORKERS);
}

/** Parses a range such as `1..1000`, or a number of seeds starting at 1. */
export function parseSeedRange(text: string): SeedRange {
  const [fromText = '', toText, ...extraParts] = text.split('..');
  if (extraParts.length > 0)
    throw badUsage(`--seeds is '${text}'; allowed: a range like 1..1000, or a count`);
  if (toText !== undefined) {
    const from = parseInteger(fromText, 'the start of --seeds', 0, MAX_SEED);
    return { from, to: parseInteger(toText, 'the end of --seeds', from, MAX_SEED) };
  }
  // Suggest the right syntax for a range with the wrong separator, such as `1-1000`.
  const [, from, to] = /^(\d+)\D+(\d+)$/.exec(text) ?? [];
  if (to !== undefined)
    throw badUsage(`--seeds is '${text}'; allowed: a range like ${from}..${to}, or a count`);
  return { from: 1, to: parseInteger(text, '--seeds', 1, MAX_SEED) };
}

/** Parses a duration such as `90s`, `10m` or `8h` into milliseconds. */
export function parseDuration(text: string, flag: string): number {
  const [, digits = '', unit = ''] = /^(\d{1,9})(ms|s|m|h)$/.exec(text) ?? [];
  const durationMs = Number(digits) * (MS_PER_UNIT[unit] ?? Number.NaN);
  if (durationMs > 0 && durationMs <= MAX_DURATION_MS) return durationMs;
  throw badUsage(`${flag} is '${text}'; allowed: a time like 90s, 10m or 8h, up to 24 days`);
}
