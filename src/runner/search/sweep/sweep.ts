import { Budget } from '../../../base/os/budget.ts';
import { Backlog, type Executor } from './backlog.ts';
import type { BatchResult } from './batch.ts';
import type { Journal, StoredJournal } from './journal.ts';
import { countSeeds, findGaps, type SeedRange, withoutOverlaps } from './seed-range.ts';
import { type TestcaseSummary, TestcaseTally } from './summary.ts';

export interface SweepOptions {
  readonly testcaseCount: number;
  /** Whether the summary keeps the verdict of each seed. */
  readonly listsSeeds?: boolean;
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
  /** Called at each new kind of failure, with the summary that the sweep would have if it were stopped now. */
  readonly onFinding?: (soFar: SweepSummary) => void;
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
  const tallies = storedResults.map(() => new TestcaseTally(options.listsSeeds));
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
  const summarize = (ended: SweepSummary['ended']): SweepSummary => {
    const left = planned - sumProgress(tallies, planned).done;
    return { ended, seeds, planned, left, testcases: tallies.map((tally) => tally.summary()) };
  };
  if (backlog.remainingRuns === 0) return summarize('finished');
  if (signal.aborted) return summarize('stopped');
  const execution = options.executor(backlog, (result, durationMs) => {
    const groupCount = tallies[result.testcase]?.groupCount;
    backlog.recordDuration(result.testcase, countSeeds(result), durationMs);
    journal.add(result);
    addToTally(result);
    reportProgress();
    if (tallies[result.testcase]?.groupCount !== groupCount) options.onFinding?.(summarize('stopped'));
  });
  const budget = new Budget(options.timeLimitMs, signal);
  let endReason: SweepSummary['ended'] = 'finished';
  await budget.watch(execution.ended, () => {
    endReason = budget.isStopped ? 'stopped' : 'time';
    execution.stop();
  });
  return summarize(endReason);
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
