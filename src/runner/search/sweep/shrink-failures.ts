/** Shrinks the failures of a sweep: the first seed of each group of runs that failed in the same way. */

import { existsSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { must } from '../../../base/lib/assert.ts';
import { makeFolder } from '../../../base/os/make-folder.ts';
import { UserError } from '../../../base/os/user-error.ts';
import type { Testcase } from '../../open/testcase.ts';
import { parseFingerprint } from '../../run/failure-identity.ts';
import type { Executor } from '../pool/serve-tasks.ts';
import { createPool, LostWorkerError, type PoolOptions } from '../pool/worker-pool.ts';
import { type ShrinkTask, shrinkSeed } from './shrink-seed.ts';
import type { FailureGroup, TestcaseSummary } from './summary.ts';

/** Limit on candidate runs while shrinking one failure. */
const MAX_RUNS = 1_000;

/** A failure group that can be shrunk. */
export interface ShrinkableFailure {
  readonly testcase: Testcase;
  /** The position of the group in the summary of its testcase. */
  readonly groupIndex: number;
  readonly seed: number;
  readonly checker: string;
}

/** Which failures are shrunk, where, and for how long. */
export interface ShrinkPolicy {
  /** Chooses the failures to shrink, since each is slow. They are in the order of the summary. */
  readonly select: (failures: readonly ShrinkableFailure[]) => readonly ShrinkableFailure[];
  /** Returns the path of the shrunk testcase. Paths inside the testcase are made relative to it. */
  readonly pathFor: (failure: ShrinkableFailure) => string;
  /** Whether to write each result to its path once it is found. If that file exists, the failure is skipped. */
  readonly writesFiles: boolean;
  /** After this time, the smallest scenario so far is used. */
  readonly timeBudgetMs: number;
  /** If `undefined`, failures are shrunk in this thread. */
  readonly workers: PoolOptions | undefined;
}

type ShrinkWorker = Executor<ShrinkTask, string | undefined>;

export interface ShrunkFailure extends ShrinkableFailure {
  readonly outputPath: string;
  /** The shrunk testcase; `undefined` if none was found in time, or if the failure was skipped. */
  readonly text: string | undefined;
}

/** Returns one entry for each failure that the policy selects, in the same order. */
export async function shrinkFailures(
  testcases: readonly Testcase[],
  summaries: readonly TestcaseSummary[],
  policy: ShrinkPolicy,
): Promise<readonly ShrunkFailure[]> {
  const { select, pathFor, writesFiles, workers, timeBudgetMs } = policy;
  const failures = testcases.flatMap((testcase, index) =>
    listShrinkable(testcase, must(summaries[index], 'summary', index)),
  );
  const jobs = select(failures).map((failure): ShrinkJob => ({ ...failure, outputPath: pathFor(failure) }));
  const pendingJobs = jobs.filter(({ outputPath }) => !(writesFiles && existsSync(outputPath)));
  const texts = new Map<ShrinkJob, string>();
  const drainPendingJobs = async (worker?: ShrinkWorker): Promise<void> => {
    for (let job = pendingJobs.shift(); job !== undefined; job = pendingJobs.shift()) {
      const text = await runJob(job, policy, worker);
      if (text === undefined) continue;
      texts.set(job, text);
      if (!writesFiles) continue;
      makeFolder(dirname(job.outputPath));
      writeFileSync(job.outputPath, text);
    }
  };
  // A worker stops by itself at its time budget, unless a single run hangs.
  const pool: readonly ShrinkWorker[] | undefined =
    workers && createPool(() => ({ search: 'shrink' }), { ...workers, timeoutMs: 2 * timeBudgetMs });
  try {
    await Promise.all(pool?.map(drainPendingJobs) ?? [drainPendingJobs()]);
  } finally {
    for (const worker of pool ?? []) worker.close();
  }
  return jobs.map((job) => ({ ...job, text: texts.get(job) }));
}

type ShrinkJob = Omit<ShrunkFailure, 'text'>;

async function runJob(
  { testcase, seed, checker, outputPath }: ShrinkJob,
  { timeBudgetMs }: ShrinkPolicy,
  worker: ShrinkWorker | undefined,
): Promise<string | undefined> {
  const plan = { seed, checker, outputPath, maxRuns: MAX_RUNS, timeBudgetMs };
  if (worker === undefined) return shrinkSeed(testcase, plan);
  return worker.run({ ...plan, source: testcase.source, name: testcase.name }).catch((error) => {
    // The sweep has its verdict, so a failure that cannot be shrunk is reported as it is.
    if (!(error instanceof LostWorkerError || error instanceof UserError)) throw error;
    return undefined;
  });
}

function listShrinkable(testcase: Testcase, { groups }: TestcaseSummary): readonly ShrinkableFailure[] {
  return groups.flatMap((group, groupIndex) => {
    const [seed = 0] = group.seeds;
    const { checker } = parseFingerprint(group.failure);
    // The points count on the whole script of a classic testcase.
    return canShrink(group) && checker !== 'points' ? [{ testcase, groupIndex, seed, checker }] : [];
  });
}

/** A group cannot be shrunk if its runs only failed because an expected violation did not occur. */
function canShrink({ kind, failure }: Pick<FailureGroup, 'kind' | 'failure'>): boolean {
  // Then the reason is a passing verdict: `linearizable` for the register checker, `holds` for all others.
  return kind === 'broken' && !['holds', 'linearizable'].includes(parseFingerprint(failure).reason);
}
