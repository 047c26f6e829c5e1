import type { Assignment, BatchSource } from '../backlog.ts';
import type { Batch, BatchResult } from '../batch.ts';
import { countSeeds } from '../seed-range.ts';
import type { PartialResult } from './job.ts';

/** A batch received from the queue that is not finished yet. */
interface UnfinishedBatch {
  readonly batch: Batch;
  readonly results: PartialResult[];
  /** Number of seeds without a result. */
  remainingSeeds: number;
  readonly done: Promise<readonly PartialResult[]>;
  readonly resolve: (results: readonly PartialResult[]) => void;
}

/**
 * Adapts the Redis queue, which pushes jobs by `runBatch`, to this machine's worker pool, which pulls them by
 * `take` and reports back by `recordResult` or `requeue`. Unfinished batches never overlap, so every partial
 * result belongs to exactly one.
 */
export class QueueInbox implements BatchSource {
  /** Redis can deliver another batch at any time, so the pool must not stop when it is idle. */
  readonly mayRefill = true;
  readonly #onBatch: () => void;
  readonly #unassigned: Batch[] = [];
  /** Seeds requeued after a worker crash. They run one at a time, to find the seed that caused it. */
  readonly #suspects: Batch[] = [];
  readonly #unfinished = new Set<UnfinishedBatch>();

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
    let resolve: UnfinishedBatch['resolve'] = () => {};
    const done = new Promise<readonly PartialResult[]>((resolveDone) => {
      resolve = resolveDone;
    });
    this.#unfinished.add({ batch, results: [], remainingSeeds: countSeeds(batch), done, resolve });
    this.#unassigned.push(batch);
    this.#onBatch();
    return done;
  }

  get isIdle(): boolean {
    return this.#unfinished.size === 0;
  }

  take(): Assignment | undefined {
    const suspect = this.#suspects.shift();
    if (suspect === undefined) {
      const batch = this.#unassigned.shift();
      return batch === undefined ? undefined : { batch, isolated: false };
    }
    // Hand out only the first seed of the suspect range, and put the rest back.
    const { testcase, from, to } = suspect;
    if (from < to) this.#suspects.unshift({ testcase, from: from + 1, to });
    return { batch: { testcase, from, to: from }, isolated: true };
  }

  requeue(batch: Batch): void {
    // The range is empty if the crashed worker had reported all of its seeds.
    if (batch.from <= batch.to) this.#suspects.push(batch);
  }

  recordResult(result: BatchResult, durationMs: number): void {
    const unfinished = this.#findOverlapping(result);
    if (unfinished === undefined) return;
    unfinished.results.push([result, durationMs]);
    unfinished.remainingSeeds -= countSeeds(result);
    if (unfinished.remainingSeeds > 0) return;
    this.#unfinished.delete(unfinished);
    unfinished.resolve(unfinished.results);
  }

  /** Finds an unfinished batch that shares seeds with the given one. */
  #findOverlapping({ testcase, from, to }: Batch): UnfinishedBatch | undefined {
    return [...this.#unfinished].find(
      ({ batch }) => batch.testcase === testcase && batch.from <= to && from <= batch.to,
    );
  }
}
