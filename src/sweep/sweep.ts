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
  /** The seeds under which each testcase runs. */
  readonly seeds: SeedRange;
  /** Number of worker processes at the start. */
  readonly workers: number;
  readonly executor: Executor;
  /** Time limit of the whole sweep. */
  readonly timeMs: number | undefined;
  readonly stop: AbortSignal;
  readonly journal: Pick<Journal, 'add'>;
  /** The journal of an interrupted sweep, whose results are not computed again. */
  readonly previous: StoredJournal | undefined;
  readonly onProgress: (progress: SweepProgress) => void;
}

export interface SweepProgress {
  /** Number of runs that are done, including those of the journal. */
  readonly done: number;
  /** Number of runs of the whole sweep. */
  readonly planned: number;
  readonly failed: number;
}

export interface SweepSummary {
  /** `time`: the time limit was reached. `stopped`: the abort signal ended the sweep. */
  readonly ended: 'finished' | 'time' | 'stopped';
  readonly seeds: SeedRange;
  /** Number of runs of the whole sweep, and of those that were not done. */
  readonly planned: number;
  readonly left: number;
  /** In the order of the testcases. */
  readonly testcases: readonly TestcaseSummary[];
}

/** Runs every testcase under every seed once, except for runs that an earlier sweep has done. */
export async function sweep(options: SweepOptions): Promise<SweepSummary> {
  const { testcases, seeds, workers, previous, journal, stop } = options;
  const storedResults = Array.from({ length: testcases }, (_, index) => selectResults(previous, index));
  const tallies = storedResults.map(() => new TestcaseTally());
  const planned = countSeeds(seeds) * testcases;
  const countResult = (result: BatchResult): void => {
    tallies[result.testcase]?.add(result);
  };
  const reportProgress = (): void => options.onProgress(sumProgress(tallies, planned));
  for (const result of storedResults.flat()) countResult(result);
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
      countResult(result);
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

/** Selects the stored results of one testcase. A seed that two sweeps ran counts once. */
function selectResults(journal: StoredJournal | undefined, testcase: number): readonly BatchResult[] {
  return withoutOverlaps((journal?.results ?? []).filter((result) => result.testcase === testcase));
}

function sumProgress(tallies: readonly TestcaseTally[], planned: number): SweepProgress {
  const sum = (getCount: (tally: TestcaseTally) => number): number =>
    tallies.reduce((total, tally) => total + getCount(tally), 0);
  return { done: sum(({ runs }) => runs), planned, failed: sum(({ failed }) => failed) };
}
