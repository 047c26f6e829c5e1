/** The flags of `grade`, which products read too. */

import { badUsage } from '../../base/os/user-error.ts';
import { parseSeedRange } from '../../runner/search/sweep/bounds.ts';
import { countSeeds } from '../../runner/search/sweep/seed-range.ts';
import { parseSeed } from '../parse-number.ts';

export const DEFAULT_SEEDS = '100';
export const DEFAULT_SOLUTION_SEEDS = '10';

type TextFlag =
  | 'seeds'
  | 'from'
  | 'protocol'
  | 'log'
  | 'as'
  | 'nodes'
  | 'time'
  | 'rows'
  | 'workers'
  | 'queue'
  | 'accepted'
  | 'framework'
  | 'score'
  | 'gradescope';

export type GradeFlags = Readonly<
  Record<TextFlag, string | undefined> &
    Record<'json' | 'csv' | 'strict' | 'fail-fast' | 'unconfined', boolean>
> & {
  readonly testcases: readonly string[];
  readonly out: string;
  readonly color: boolean | undefined;
};

/** The flags that only one kind of input has. */
const FLAGS_BY_INPUT = {
  '--log': ['as', 'nodes', 'strict'],
  'the folder or zip file of a solution': ['framework', 'score', 'gradescope', 'unconfined'],
  'the scenario of a store': ['time', 'rows', 'workers', 'queue', 'accepted', 'fail-fast'],
} as const;

/** @param allowed those that the given input has too */
export function rejectFlagsOf(
  input: keyof typeof FLAGS_BY_INPUT,
  flags: GradeFlags,
  allowed?: keyof GradeFlags,
): void {
  const name = FLAGS_BY_INPUT[input].find((one) => flags[one] && one !== allowed);
  if (name !== undefined) throw badUsage(`--${name} goes with ${input}`);
}

export function parseSeedFlags(
  seeds: string,
  from: string | undefined,
): { firstSeed: number; seedCount: number } {
  const range = parseSeedRange(seeds);
  if (from !== undefined && seeds.includes('..'))
    throw badUsage(`--from cannot be combined with a range, --seeds ${seeds}; leave --from out`);
  const firstSeed = from === undefined ? range.from : parseSeed(from, '--from');
  const seedCount = countSeeds(range);
  if (!Number.isSafeInteger(firstSeed + seedCount - 1))
    throw badUsage(`--from ${firstSeed} with --seeds ${seedCount} goes beyond the largest seed, 2^53 - 1`);
  return { firstSeed, seedCount };
}

export function chooseFormat({ json, csv }: Record<'json' | 'csv', boolean>): 'json' | 'csv' | 'text' {
  if (json && csv) throw badUsage('--json and --csv exclude each other; leave one out');
  if (json) return 'json';
  return csv ? 'csv' : 'text';
}
