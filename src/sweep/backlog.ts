import type { Batch, BatchResult } from './batch.ts';
import type { SeedRange } from './seed-range.ts';
import { countSeeds } from './seed-range.ts';

/** A batch for one worker. */
export interface Assignment {
  readonly batch: Batch;
  /** Whether the batch is a single seed that may have crashed a worker before. */
  readonly isolated: boolean;
}

/** Gives workers their batches. */
export interface BatchSource {
  /** Whether an empty source may have batches again later. */
  readonly mayRefill: boolean;
  take(): Assignment | undefined;
  /** Returns seeds whose worker crashed before it reported them. They are handed out again one at a time. */
  requeue(batch: Batch): void;
}

/** Target duration of a batch: long enough to make its hand-over cheap, short enough to spread the work evenly. */
const TARGET_BATCH_MS = 500;

/** The seeds that one testcase has yet to run. */
interface TestcaseQueue {
  /** Ascending; the first is handed out first. */
  readonly gaps: SeedRange[];
  /** Ranges in which some seed may have crashed a worker; handed out one seed at a time. */
  readonly suspects: SeedRange[];
  /** Number of seeds in both lists. */
  left: number;
  /** Running time so far, summed over all workers. */
  durationMs: number;
  runs: number;
}

/**
 * The runs that a sweep has yet to do, cut into batches. Each testcase gets the same share of time, and batches shrink
 * towards the end, so that all workers finish at about the same time.
 */
export class Backlog implements BatchSource {
  readonly mayRefill = false;
  readonly #queues: readonly TestcaseQueue[];
  /** Number of worker processes; a queue corrects it during the sweep. */
  workers: number;

  /** @param gaps for each testcase, the seeds that it has yet to run */
  constructor(gaps: readonly (readonly SeedRange[])[], workers: number) {
    this.workers = workers;
    this.#queues = gaps.map((ranges) => ({
      gaps: [...ranges],
      suspects: [],
      left: ranges.reduce((sum, range) => sum + countSeeds(range), 0),
      durationMs: 0,
      runs: 0,
    }));
  }

  /** Number of runs that no worker has been given yet. */
  get left(): number {
    return this.#queues.reduce((sum, { left }) => sum + left, 0);
  }

  take(): Assignment | undefined {
    /** Index of the testcase with the shortest running time so far. */
    let testcase = -1;
    for (const [index, queue] of this.#queues.entries()) {
      if (
        queue.left > 0 &&
        queue.durationMs < (this.#queues[testcase]?.durationMs ?? Number.POSITIVE_INFINITY)
      )
        testcase = index;
    }
    const queue = this.#queues[testcase];
    if (queue === undefined) return undefined;
    const isolated = queue.suspects.length > 0;
    const range = takeSeeds(
      isolated ? queue.suspects : queue.gaps,
      isolated ? 1 : this.#computeBatchSize(queue),
    );
    queue.left -= countSeeds(range);
    return { batch: { testcase, ...range }, isolated };
  }

  requeue({ testcase, from, to }: Batch): void {
    const queue = this.#queues[testcase];
    if (queue === undefined || from > to) return;
    queue.suspects.push({ from, to });
    queue.left += countSeeds({ from, to });
  }

  /** Records how long a number of runs took, from which the size of later batches follows. */
  recordDuration(testcase: number, runs: number, millis: number): void {
    const queue = this.#queues[testcase];
    if (queue === undefined) return;
    queue.durationMs += millis;
    queue.runs += runs;
  }

  /** Computes the number of seeds for the next batch: one until the duration of a run is known. */
  #computeBatchSize({ left, durationMs, runs }: TestcaseQueue): number {
    const targetSize = runs === 0 ? 1 : Math.floor((TARGET_BATCH_MS * runs) / Math.max(durationMs, 1));
    // At the end, each worker gets about two more batches, so that none of them finishes much later.
    return Math.max(1, Math.min(targetSize, Math.ceil(left / (2 * this.workers))));
  }
}

/** Removes up to `max` seeds from the first of `ranges`, and returns them. */
function takeSeeds(ranges: SeedRange[], max: number): SeedRange {
  const range = ranges.shift();
  if (range === undefined) throw new RangeError('nothing is left to hand out');
  if (countSeeds(range) <= max) return range;
  const to = range.from + max - 1;
  ranges.unshift({ from: to + 1, to: range.to });
  return { from: range.from, to };
}

/** Receives each result once. No two results contain the same seed. @param millis time that the batch took, in milliseconds */
export type OnBatchResult = (result: BatchResult, millis: number) => void;

/** The running execution of a backlog. */
export interface Execution {
  /** Resolves when all runs are done or `stop` was called; rejects if no worker can start. */
  readonly ended: Promise<void>;
  /** Ends the execution at once. Runs without a reported result count as not done. */
  stop(): void;
}

/** Starts the runs of a backlog that is not empty: in worker processes, through a queue or in this thread. */
export type Executor = (backlog: Backlog, onResult: OnBatchResult) => Execution;
