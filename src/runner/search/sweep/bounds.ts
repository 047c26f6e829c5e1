/** The bounds of a sweep: which seeds it runs, and how many workers it may have. */
import { MAX_SEED } from '../../../base/lib/random.ts';
import { parseInteger } from '../../../base/os/parse-number.ts';
import { badUsage } from '../../../base/os/user-error.ts';
import type { SeedRange } from './seed-range.ts';

export const MAX_WORKERS = 1024;
/** The seeds used when neither --seeds nor --time is given. */
const DEFAULT_SEEDS: SeedRange = { from: 1, to: 1_000 };
const UNLIMITED_SEEDS: SeedRange = { from: 1, to: MAX_SEED };

/** Returns the seeds to use without --seeds. With a time limit, as many are run as fit. */
export function defaultSeeds(timeLimitMs: number | undefined): SeedRange {
  return timeLimitMs === undefined ? DEFAULT_SEEDS : UNLIMITED_SEEDS;
}

/** Whether the range is open-ended, so that only the time limit ends the sweep. */
export function isUnlimited({ to }: SeedRange): boolean {
  return to === MAX_SEED;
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
