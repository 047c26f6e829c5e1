import type { ExitStatus } from '../../../base/os/exit-status.ts';
import { parseDuration } from '../../../base/os/parse-number.ts';
import {
  chooseFormat,
  DEFAULT_SEEDS,
  type GradeFlags,
  parseSeedFlags,
  rejectFlagsOf,
} from '../../../cli/grade/grade-flags.ts';
import { warn } from '../../../cli/output.ts';
import { parseWorkerCount } from '../../../cli/parse-number.ts';
import { findStores } from '../../grade/stores.ts';

/** Returns undefined unless the command line of `grade` names the scenario of a store. */
export async function gradeIfStore(flags: GradeFlags): Promise<ExitStatus | undefined> {
  const { seeds, from, time, rows, workers, queue, accepted, 'fail-fast': failsFast } = flags;
  rejectFlagsOf('the folder or zip file of a solution', flags);
  const { firstSeed, seedCount } = parseSeedFlags(seeds ?? DEFAULT_SEEDS, from);
  const prefersStores = [time, rows, workers, queue, accepted, flags.csv, failsFast].some(Boolean);
  const stores =
    (flags.log ?? flags.protocol) === undefined ? findStores(flags.testcases, warn, { prefersStores }) : [];
  if (stores.length === 0) return undefined;
  rejectFlagsOf('--log', flags);
  return (await import('../grade-stores.ts')).printStoreGrades(stores, {
    firstSeed: (seeds ?? from) === undefined ? undefined : firstSeed,
    seedCount: seeds === undefined ? undefined : seedCount,
    timeLimitMs: time === undefined ? undefined : parseDuration(time, '--time'),
    rowNames: rows?.split(',').map((name) => name.trim()),
    workers: parseWorkerCount(workers, queue),
    queue,
    failsFast,
    format: chooseFormat(flags),
    outFolder: flags.out,
    accepted,
    color: flags.color,
  });
}
