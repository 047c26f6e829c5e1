import type { Batch, BatchResult } from './batch.ts';
import { countSeeds, type SeedRange } from './seed-range.ts';

/** A batch (a range of seeds of one testcase) handed to a worker. */
export interface Assignment {
  readonly batch: Batch;
  /** True if the batch is a single seed, run alone because it may have crashed a worker. */
  readonly isolated: boolean;
}

/** Where a worker pool gets its batches. */
export interface BatchSource {
  take(): Assignment | undefined;
  /** Puts back the seeds that a crashed worker had not reported. They are handed out again one at a time. */
  requeue(batch: Batch): void;
}

/** Target duration of a batch: long enough to amortize the messaging, short enough to balance the load. */
const TARGET_BATCH_MS = 500;

/** The remaining seeds of one testcase. */
interface TestcaseQueue {
  /** Seeds that have not been handed out yet, in ascending order. */
  readonly pendingRanges: SeedRange[];
  /** Requeued ranges in which some seed may have crashed a worker. */
  readonly suspects: SeedRange[];
  /** Total number of seeds in `pendingRanges` and `suspects`. */
  remainingRuns: number;
  /** Total duration of the completed runs, across all workers. */
  durationMs: number;
  completedRuns: number;
}

/**
 * Tracks the runs that a sweep still has to do, and cuts them into batches. Each testcase gets an equal share
 * of time, and batches get smaller toward the end so that all workers finish at about the same time.
 */
export class Backlog implements BatchSource {
  readonly #queues: readonly TestcaseQueue[];
  /** Number of worker processes. With a Redis queue, it is updated as machines come and go. */
  workerCount: number;

  /** @param rangesByTestcase for each testcase, the seeds left to run */
  constructor(rangesByTestcase: readonly (readonly SeedRange[])[], workerCount: number) {
    this.workerCount = workerCount;
    this.#queues = rangesByTestcase.map((ranges) => ({
      pendingRanges: [...ranges],
      suspects: [],
      remainingRuns: ranges.reduce((sum, range) => sum + countSeeds(range), 0),
      durationMs: 0,
      completedRuns: 0,
    }));
  }

  /** Number of runs that have not been handed out yet. */
  get remainingRuns(): number {
    return this.#queues.reduce((sum, { remainingRuns }) => sum + remainingRuns, 0);
  }

  take(): Assignment | undefined {
    const testcaseIndex = this.#findLeastServedTestcase();
    const queue = this.#queues[testcaseIndex];
    if (queue === undefined) return undefined;
    const isolated = queue.suspects.length > 0;
    const range = isolated
      ? takeSeeds(queue.suspects, 1)
      : takeSeeds(queue.pendingRanges, this.#computeBatchSize(queue));
    queue.remainingRuns -= countSeeds(range);
    return { batch: { testcase: testcaseIndex, ...range }, isolated };
  }

  requeue({ testcase, from, to }: Batch): void {
    const queue = this.#queues[testcase];
    // The range is empty if the worker had reported all of its seeds.
    if (queue === undefined || from > to) return;
    queue.suspects.push({ from, to });
    queue.remainingRuns += countSeeds({ from, to });
  }

  /** Records how long some runs took, which determines the size of later batches. */
  recordDuration(testcaseIndex: number, runs: number, durationMs: number): void {
    const queue = this.#queues[testcaseIndex];
    if (queue === undefined) return;
    queue.durationMs += durationMs;
    queue.completedRuns += runs;
  }

  /** Returns the index of the unfinished testcase that has had the least running time, or -1 if all are finished. */
  #findLeastServedTestcase(): number {
    let bestIndex = -1;
    let shortestMs = Number.POSITIVE_INFINITY;
    for (const [index, { remainingRuns, durationMs }] of this.#queues.entries()) {
      if (remainingRuns === 0 || durationMs >= shortestMs) continue;
      bestIndex = index;
      shortestMs = durationMs;
    }
    return bestIndex;
  }

  /** Returns the number of seeds for the next batch. This is 1 until the duration of a run is known. */
  #computeBatchSize({ remainingRuns, durationMs, completedRuns }: TestcaseQueue): number {
    const targetSize =
      completedRuns === 0 ? 1 : Math.floor((TARGET_BATCH_MS * completedRuns) / Math.max(durationMs, 1));
    // Leave about two more batches per worker, so that none finishes much later than the others.
    return Math.max(1, Math.min(targetSize, Math.ceil(remainingRuns / (2 * this.workerCount))));
  }
}

/** Removes up to `maxSeeds` seeds from the first range, and returns them. */
function takeSeeds(ranges: SeedRange[], maxSeeds: number): SeedRange {
  const range = ranges.shift();
  if (range === undefined) throw new RangeError('nothing is left to hand out');
  if (countSeeds(range) <= maxSeeds) return range;
  const to = range.from + maxSeeds - 1;
  ranges.unshift({ from: to + 1, to: range.to });
  return { from: range.from, to };
}

/** Called once per result, with its duration in milliseconds. No seed appears in two results. */
export type OnBatchResult = (result: BatchResult, durationMs: number) => void;

/** A handle on a backlog that is being executed. */
export interface Execution {
  /** Resolves when all runs are done or `stop` is called. Rejects if no worker can start. */
  readonly ended: Promise<void>;
  /** Stops immediately. Runs that have not been reported count as not done. */
  stop(): void;
}

/** Starts executing a non-empty backlog: in worker processes, through a Redis queue, or on this thread. */
export type Executor = (backlog: Backlog, onResult: OnBatchResult) => Execution;
