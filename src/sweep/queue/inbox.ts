import type { Assignment, BatchSource } from '../backlog.ts';
import type { Batch, BatchResult } from '../batch.ts';
import { countSeeds } from '../seed-range.ts';
import type { PartialResult } from './job.ts';

/** A batch received from the queue that is not finished yet. */
interface PendingBatch {
  readonly batch: Batch;
  readonly results: PartialResult[];
  /** Number of seeds without a result. */
  remainingSeeds: number;
  readonly done: Promise<readonly PartialResult[]>;
  readonly resolve: (results: readonly PartialResult[]) => void;
}

/**
 * Adapts the Redis queue, which pushes jobs, to this machine's worker pool, which pulls batches of seeds. It
 * also gathers the partial results of each batch. Pending batches never overlap, so every result belongs to
 * exactly one.
 */
export class QueueInbox implements BatchSource {
  readonly mayRefill = true;
  readonly #onBatch: () => void;
  readonly #waiting: Batch[] = [];
  /** Seeds requeued after a worker crash, to be handed out one at a time. */
  readonly #suspects: Batch[] = [];
  readonly #pending = new Set<PendingBatch>();

  /** @param onBatch called when a new batch is available to `take` */
  constructor(onBatch: () => void) {
    this.#onBatch = onBatch;
  }

  /** Hands a batch to the pool, and resolves once all of its seeds have results. */
  async runBatch(batch: Batch): Promise<readonly PartialResult[]> {
    // If this machine was presumed dead, the queue may redeliver seeds that are still running here.
    let overlapping = this.#findOverlapping(batch);
    while (overlapping !== undefined) {
      await overlapping.done;
      overlapping = this.#findOverlapping(batch);
    }
    let resolve: PendingBatch['resolve'] = () => {};
    const done = new Promise<readonly PartialResult[]>((resolveDone) => {
      resolve = resolveDone;
    });
    this.#pending.add({ batch, results: [], remainingSeeds: countSeeds(batch), done, resolve });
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

  recordResult(result: BatchResult, durationMs: number): void {
    const pending = this.#findOverlapping(result);
    if (pending === undefined) return;
    pending.results.push([result, durationMs]);
    pending.remainingSeeds -= countSeeds(result);
    if (pending.remainingSeeds > 0) return;
    this.#pending.delete(pending);
    pending.resolve(pending.results);
  }

  /** Finds a pending batch that shares seeds with the given one. */
  #findOverlapping({ testcase, from, to }: Batch): PendingBatch | undefined {
    for (const pending of this.#pending) {
      const { batch } = pending;
      if (batch.testcase === testcase && batch.from <= to && from <= batch.to) return pending;
    }
    return undefined;
  }
}
