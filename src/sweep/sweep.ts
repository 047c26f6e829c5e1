import type { Executor } from './backlog.ts';
import { Backlog } from './backlog.ts';
import type { BatchResult } from './batch.ts';
import type { Journal, StoredJournal } from './journal.ts';
import type { SeedRange } from './seed-range.ts';
import { countSeeds, findGaps, withoutOverlaps } from './seed-range.ts';
import type { TestcaseSummary } from './summary.ts';
import { TestcaseTally } from './summary.ts';

export interface SweepOptions {
  /** Number of testcases. */
  readonly testcases: number;
  /** The seeds to run each testcase with. */
  readonly seeds: SeedRange;
  /** Initial number of worker processes, used to size batches. */
  readonly workers: number;
  /** Decides where the runs execute. */
  readonly executor: Executor;
  /** Time limit for the whole sweep. */
  readonly timeMs: number | undefined;
  readonly stop: AbortSignal;
  /** Receives each result as it arrives. */
  readonly journal: Pick<Journal, 'add'>;
  /** The journal of an interrupted sweep. Seeds that it covers are skipped. */
  readonly previous: StoredJournal | undefined;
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
  /** `time` if the time limit was reached, `stopped` if the sweep was aborted. */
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
 * The core of a sweep, shared by the CLI and the library: runs every testcase once under every seed, skipping
 * runs already in the journal, and aggregates the results.
 */
export async function sweep(options: SweepOptions): Promise<SweepSummary> {
  const { testcases, seeds, workers, previous, journal, stop } = options;
  const storedResults = Array.from({ length: testcases }, (_, index) => selectResults(previous, index));
  const tallies = storedResults.map(() => new TestcaseTally());
  const planned = countSeeds(seeds) * testcases;
  const addToTally = (result: BatchResult): void => {
    tallies[result.testcase]?.add(result);
  };
  const reportProgress = (): void => options.onProgress(sumProgress(tallies, planned));
  for (const result of storedResults.flat()) addToTally(result);
  reportProgress();
  let ended: SweepSummary['ended'] = 'finished';
  const backlog = new Backlog(
    storedResults.map((results) => findGaps(seeds, results)),
    workers,
  );
  if (backlog.left > 0 && !stop.aborted) {
    const execution = options.executor(backlog, (result, millis) => {
      backlog.recordDuration(result.testcase, countSeeds(result), millis);
      journal.add(result);
      addToTally(result);
      reportProgress();
    });
    const createStopper = (reason: SweepSummary['ended']) => (): void => {
      ended = reason;
      execution.stop();
    };
    const onStop = createStopper('stopped');
    stop.addEventListener('abort', onStop);
    const timer =
      options.timeMs === undefined ? undefined : setTimeout(createStopper('time'), options.timeMs);
    try {
      await execution.ended;
    } finally {
      clearTimeout(timer);
      stop.removeEventListener('abort', onStop);
    }
  }
  const { done } = sumProgress(tallies, planned);
  return { ended, seeds, planned, left: planned - done, testcases: tallies.map((tally) => tally.summary()) };
}

/** Returns the stored results of one testcase, dropping overlaps so that no seed is counted twice. */
function selectResults(journal: StoredJournal | undefined, testcase: number): readonly BatchResult[] {
  return withoutOverlaps((journal?.results ?? []).filter((result) => result.testcase === testcase));
}

function sumProgress(tallies: readonly TestcaseTally[], planned: number): SweepProgress {
  const sum = (getCount: (tally: TestcaseTally) => number): number =>
    tallies.reduce((total, tally) => total + getCount(tally), 0);
  return { done: sum(({ runs }) => runs), planned, failed: sum(({ failed }) => failed) };
}
