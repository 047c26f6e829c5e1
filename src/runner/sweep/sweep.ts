import { Backlog, type Execution, type Executor } from './backlog.ts';
import type { BatchResult } from './batch.ts';
import type { Journal, StoredJournal } from './journal.ts';
import { countSeeds, findGaps, type SeedRange, withoutOverlaps } from './seed-range.ts';
import { type TestcaseSummary, TestcaseTally } from './summary.ts';

export interface SweepOptions {
  readonly testcaseCount: number;
  /** The seeds to run each testcase with. */
  readonly seeds: SeedRange;
  /** Initial number of worker processes, used to size batches. */
  readonly workerCount: number;
  /** Decides where the runs execute. */
  readonly executor: Executor;
  /** Time limit for the whole sweep. */
  readonly timeLimitMs: number | undefined;
  readonly signal: AbortSignal;
  /** Receives each result as it arrives. */
  readonly journal: Pick<Journal, 'add'>;
  /** The journal of an interrupted sweep. Seeds that it covers are skipped. */
  readonly resumedJournal: StoredJournal | undefined;
  readonly onProgress: (progress: SweepProgress) => void;
}

export interface SweepProgress {
  /** Number of completed runs, including those from a resumed journal. */
  readonly done: number;
  /** Total number of runs in the sweep. */
  readonly planned: number;
  readonly failed: number;
}

export interface SweepSummary {
  /** Why the sweep ended: `time` if the time limit was reached, `stopped` if it was aborted. */
  readonly ended: 'finished' | 'time' | 'stopped';
  readonly seeds: SeedRange;
  /** Total number of runs in the sweep. */
  readonly planned: number;
  /** Number of runs that were not completed. */
  readonly left: number;
  /** In the same order as the input testcases. */
  readonly testcases: readonly TestcaseSummary[];
}

/**
 * The core of a sweep: runs every testcase once under every seed, skipping runs already in the journal, and
 * aggregates the results.
 */
export async function sweep(options: SweepOptions): Promise<SweepSummary> {
  const { testcaseCount, seeds, workerCount, resumedJournal, journal, signal } = options;
  const storedResults = Array.from({ length: testcaseCount }, (_, index) =>
    selectResults(resumedJournal, index),
  );
  const tallies = storedResults.map(() => new TestcaseTally());
  const planned = countSeeds(seeds) * testcaseCount;
  const addToTally = (result: BatchResult): void => {
    tallies[result.testcase]?.add(result);
  };
  const reportProgress = (): void => options.onProgress(sumProgress(tallies, planned));
  for (const result of storedResults.flat()) addToTally(result);
  reportProgress();
  const backlog = new Backlog(
    storedResults.map((results) => findGaps(seeds, results)),
    workerCount,
  );
  let endReason: SweepSummary['ended'] = 'finished';
  if (backlog.remainingRuns > 0 && !signal.aborted) {
    const execution = options.executor(backlog, (result, durationMs) => {
      backlog.recordDuration(result.testcase, countSeeds(result), durationMs);
      journal.add(result);
      addToTally(result);
      reportProgress();
    });
    endReason = await waitForEnd(execution, options);
  }
  const { done } = sumProgress(tallies, planned);
  const testcases = tallies.map((tally) => tally.summary());
  return { ended: endReason, seeds, planned, left: planned - done, testcases };
}

/** Waits for an execution, stopping it at the time limit or on abort, and returns why it ended. */
async function waitForEnd(
  execution: Execution,
  { signal, timeLimitMs }: SweepOptions,
): Promise<SweepSummary['ended']> {
  let endReason: SweepSummary['ended'] = 'finished';
  const stopFor = (reason: SweepSummary['ended']): void => {
    endReason = reason;
    execution.stop();
  };
  const onAbort = (): void => stopFor('stopped');
  signal.addEventListener('abort', onAbort);
  const timer = timeLimitMs === undefined ? undefined : setTimeout(() => stopFor('time'), timeLimitMs);
  try {
    await execution.ended;
    return endReason;
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', onAbort);
  }
}

/** Returns the stored results of one testcase, dropping overlaps so that no seed is counted twice. */
function selectResults(journal: StoredJournal | undefined, testcaseIndex: number): readonly BatchResult[] {
  return withoutOverlaps((journal?.results ?? []).filter((result) => result.testcase === testcaseIndex));
}

function sumProgress(tallies: readonly TestcaseTally[], planned: number): SweepProgress {
  const done = tallies.reduce((sum, { runCount }) => sum + runCount, 0);
  const failed = tallies.reduce((sum, { failedCount }) => sum + failedCount, 0);
  return { done, planned, failed };
}
