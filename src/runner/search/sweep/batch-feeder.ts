import type { TestcaseText } from '../../open/testcase.ts';
import { createPool, LostWorkerError, type PoolOptions } from '../pool/worker-pool.ts';
import type { Assignment, BatchSource, Execution, OnBatchResult } from './backlog.ts';
import { CrashIsolation } from './crash-isolation.ts';
import type { BatchWorker } from './run-batch.ts';

export interface SweepJob {
  readonly search: 'sweep';
  readonly testcases: readonly TestcaseText[];
  readonly checksSetUp: boolean;
}

export function createBatchWorkers(
  testcases: readonly TestcaseText[],
  options: PoolOptions,
): readonly BatchWorker[] {
  // One worker is enough to check the set-up. A lost batch is not begun again, since some of its seeds have counted.
  const getJob = (index: number): SweepJob => ({ search: 'sweep', testcases, checksSetUp: index === 0 });
  return createPool(getJob, { ...options, maxAttempts: 1 });
}

/** Hands batches to workers until the source is empty. The unreported seeds of a lost worker are rerun one at a time. */
export class BatchFeeder implements Execution {
  readonly #end = Promise.withResolvers<void>();
  readonly ended = this.#end.promise;
  readonly #source: BatchSource;
  readonly #workers: readonly BatchWorker[];
  readonly #idleWorkers: Set<BatchWorker>;
  readonly #onResult: OnBatchResult;
  readonly #crashIsolation: CrashIsolation;
  #isStopped = false;

  constructor(source: BatchSource, workers: readonly BatchWorker[], onResult: OnBatchResult) {
    this.#source = source;
    this.#workers = workers;
    this.#idleWorkers = new Set(workers);
    this.#onResult = onResult;
    this.#crashIsolation = new CrashIsolation(source);
    this.#assignIdleWorkers();
  }

  stop(): void {
    this.#isStopped = true;
    for (const worker of this.#workers) worker.close();
    this.#end.resolve();
  }

  #assignIdleWorkers(): void {
    for (const worker of this.#idleWorkers) {
      const assignment = this.#isStopped ? undefined : this.#source.take();
      if (assignment === undefined) break;
      this.#run(worker, assignment).catch((error) => {
        this.#end.reject(error);
        this.stop();
      });
    }
    if (this.#idleWorkers.size === this.#workers.length) this.stop();
  }

  async #run(worker: BatchWorker, { batch, isolated }: Assignment): Promise<void> {
    this.#idleWorkers.delete(worker);
    let { from } = batch;
    try {
      await worker.run(batch, (progress) => {
        if (progress.kind !== 'ran' || this.#isStopped) return;
        from = progress.result.to + 1;
        this.#onResult(progress.result, progress.durationMs);
      });
    } catch (error) {
      if (!(error instanceof LostWorkerError) || this.#isStopped) throw error;
      const crashed =
        from <= batch.to && this.#crashIsolation.recordCrash({ ...batch, from }, isolated, error.message);
      if (crashed) this.#onResult(crashed, /* durationMs */ 0);
    }
    this.#idleWorkers.add(worker);
    this.#assignIdleWorkers();
  }
}
