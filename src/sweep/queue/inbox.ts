import type { Assignment, BatchSource } from '../backlog.ts';
import type { Batch, BatchResult } from '../batch.ts';
import { countSeeds } from '../seed-range.ts';
import type { PartialResult } from './job.ts';

/** A batch from the queue whose seeds are not all done yet. */
interface PendingBatch {
  readonly batch: Batch;
  readonly results: PartialResult[];
  /** Number of seeds without a result. */
  left: number;
  readonly done: Promise<readonly PartialResult[]>;
  readonly resolve: (results: readonly PartialResult[]) => void;
}

/**
 * Passes batches from a queue to the workers of this machine, and collects their results. Pending batches never
 * overlap, so each result belongs to the one batch that holds its seeds.
 */
export class QueueInbox implements BatchSource {
  readonly mayRefill = true;
  readonly #onBatch: () => void;
  readonly #waiting: Batch[] = [];
  readonly #suspects: Batch[] = [];
  readonly #pending = new Set<PendingBatch>();

  /** @param onBatch called when `take` has a batch again */
  constructor(onBatch: () => void) {
    this.#onBatch = onBatch;
  }

  /** Gives a batch to the workers. Resolves once the results of all its seeds are known. */
  async runBatch(batch: Batch): Promise<readonly PartialResult[]> {
    // A queue that took this worker for lost assigns the same seeds again, possibly to this worker.
    let overlapping = this.#findOverlapping(batch);
    while (overlapping !== undefined) {
      await overlapping.done;
      overlapping = this.#findOverlapping(batch);
    }
    let resolve: PendingBatch['resolve'] = () => {};
    const done = new Promise<readonly PartialResult[]>((resolveDone) => {
      resolve = resolveDone;
    });
    this.#pending.add({ batch, results: [], left: countSeeds(batch), done, resolve });
    this.#waiting.push(batch);
    this.#onBatch();
    return done;
  }

  get isIdle(): boolean {
    return this.#pending.size === 0;
  }

  take(): Assignment | undefined {
    const suspect = this.#suspects.shift();
    if (suspect === undefined) {
      const batch = this.#waiting.shift();
      return batch === undefined ? undefined : { batch, isolated: false };
    }
    const { testcase, from, to } = suspect;
    if (from < to) this.#suspects.unshift({ testcase, from: from + 1, to });
    return { batch: { testcase, from, to: from }, isolated: true };
  }

  requeue(batch: Batch): void {
    if (batch.from <= batch.to) this.#suspects.push(batch);
  }

  recordResult(result: BatchResult, millis: number): void {
    const pending = this.#findOverlapping(result);
    if (pending === undefined) return;
    pending.results.push([result, millis]);
    pending.left -= countSeeds(result);
    if (pending.left > 0) return;
    this.#pending.delete(pending);
    pending.resolve(pending.results);
  }

  /** Finds the pending batch that shares seeds with this one. */
  #findOverlapping({ testcase, from, to }: Batch): PendingBatch | undefined {
    for (const pending of this.#pending) {
      const { batch } = pending;
      if (batch.testcase === testcase && batch.from <= to && from <= batch.to) return pending;
    }
    return undefined;
  }
}
