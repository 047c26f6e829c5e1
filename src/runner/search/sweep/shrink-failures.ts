/** Shrinks the failures of a sweep: the first seed of each group of runs that failed in the same way. */
import { existsSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { must } from '../../../base/lib/assert.ts';
import { makeFolder } from '../../../base/os/make-folder.ts';
import type { Testcase } from '../../open/testcase.ts';
import { parseFingerprint } from '../../run/fingerprint.ts';
import { type ShrinkResult, shrinkInWorker, shrinkSeed } from './shrink-in-worker.ts';
import type { SpawnOptions } from './spawn-worker.ts';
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
  readonly workers: ShrinkWorkers | undefined;
}

interface ShrinkWorkers extends SpawnOptions {
  /** Maximum number of processes at a time. */
  readonly count: number;
  /** A worker stops by itself at its time budget, unless a single run hangs. After this time, it is killed. */
  readonly timeoutMs: number;
}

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
  const { select, pathFor, writesFiles, workers } = policy;
  const failures = testcases.flatMap((testcase, index) =>
    listShrinkable(testcase, must(summaries[index], 'summary', index)),
  );
  const jobs = select(failures).map((failure): ShrinkJob => ({ ...failure, outputPath: pathFor(failure) }));
  const pendingJobs = jobs.filter(({ outputPath }) => !(writesFiles && existsSync(outputPath)));
  const texts = new Map<ShrinkJob, string>();
  const drainPendingJobs = async (): Promise<void> => {
    for (let job = pendingJobs.shift(); job !== undefined; job = pendingJobs.shift()) {
      const shrunk = await runJob(job, policy);
      if (shrunk === undefined) continue;
      texts.set(job, shrunk.text);
      if (!writesFiles) continue;
      makeFolder(dirname(job.outputPath));
      writeFileSync(job.outputPath, shrunk.text);
    }
  };
  // Each of these loops runs one job at a time, and they share the list of jobs.
  await Promise.all(Array.from({ length: workers?.count ?? 1 }, drainPendingJobs));
  return jobs.map((job) => ({ ...job, text: texts.get(job) }));
}

type ShrinkJob = Omit<ShrunkFailure, 'text'>;

async function runJob(
  { testcase, seed, checker, outputPath }: ShrinkJob,
  { timeBudgetMs, workers }: ShrinkPolicy,
): Promise<ShrinkResult | undefined> {
  const plan = { seed, checker, outputPath, maxRuns: MAX_RUNS, timeBudgetMs };
  if (workers === undefined) return shrinkSeed(testcase, plan);
  const { source, name } = testcase;
  return shrinkInWorker({ ...plan, kind: 'shrink', testcase: source, name }, workers.timeoutMs, workers);
}

function listShrinkable(testcase: Testcase, { groups }: TestcaseSummary): readonly ShrinkableFailure[] {
  // Classic testcases fail by missing points, which cannot be shrunk.
  if (testcase.kind === 'classic') return [];
  return groups.flatMap((group, groupIndex) => {
    const [seed = 0] = group.seeds;
    const { checker } = parseFingerprint(group.failure);
    return canShrink(group) ? [{ testcase, groupIndex, seed, checker }] : [];
  });
}

/** A group cannot be shrunk if its runs only failed because an expected violation did not occur. */
function canShrink({ kind, failure }: Pick<FailureGroup, 'kind' | 'failure'>): boolean {
  // Then the reason is a passing verdict: `linearizable` for the register checker, `holds` for all others.
  return kind === 'broken' && !['holds', 'linearizable'].includes(parseFingerprint(failure).reason);
}
