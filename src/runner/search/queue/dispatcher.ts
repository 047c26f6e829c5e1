import type { Assignment, Backlog, Execution, OnBatchResult } from '../sweep/backlog.ts';
import type { Batch } from '../sweep/batch.ts';
import { CrashIsolation } from '../sweep/crash-isolation.ts';
import { isWholeBatch, type PartialResult } from './batch-job.ts';
import type { Broker } from './broker.ts';
import { JobQueue, type QueueListener } from './job-queue.ts';
import type { QueuedSweep } from './registry.ts';

/** Batches kept in the queue per worker process, so that workers never wait for the dispatcher. */
const BATCHES_PER_PROCESS = 2;
/** A job may stall this many times before it fails, and is rerun seed by seed. */
const MAX_STALLED_COUNT = 2;

/** Feeds batches of seeds from the backlog into the queue of a sweep, a few at a time, and reports their results. */
export class QueueDispatcher implements Execution {
  /** Resolves after cleanup, once all runs are done or `stop` was called. */
  readonly ended: Promise<void>;
  readonly #backlog: Backlog;
  readonly #onResult: OnBatchResult;
  readonly #jobs: JobQueue<Batch, readonly PartialResult[]>;
  readonly #crashIsolation: CrashIsolation;
  readonly #end = Promise.withResolvers<void>();
  #unreportedCount = 0;

  constructor(
    broker: Broker,
    sweep: QueuedSweep,
    backlog: Backlog,
    onResult: OnBatchResult,
    listener: QueueListener,
  ) {
    this.#backlog = backlog;
    this.#onResult = onResult;
    this.#crashIsolation = new CrashIsolation(backlog);
    this.#jobs = new JobQueue(broker, sweep, MAX_STALLED_COUNT, {
      ...listener,
      onProcessCount: (count) => {
        backlog.workerCount = Math.max(1, count);
        listener.onProcessCount(count);
        this.#fillQueue();
      },
    });
    // If interrupted, keep the running jobs, so that a resumed sweep can fetch their results.
    this.ended = this.#end.promise.finally(() => this.#jobs.close(this.#isFinished ? 'delete' : 'keep'));
    this.#fillQueue();
  }

  stop(): void {
    this.#end.resolve();
    this.#jobs.abort();
  }

  get #isFinished(): boolean {
    return this.#backlog.remainingRuns === 0 && this.#unreportedCount === 0;
  }

  #fillQueue(): void {
    // Queue enough for one more process, so that a machine that joins finds work at once.
    while (this.#unreportedCount < BATCHES_PER_PROCESS * (this.#backlog.workerCount + 1)) {
      const assignment = this.#backlog.take();
      if (assignment === undefined) break;
      this.#run(assignment).catch(this.#end.reject);
    }
    if (this.#isFinished) this.#end.resolve();
  }

  /** Reports a batch's results or, if they are incomplete, treats that as a worker crash. */
  async #run({ batch, isolated }: Assignment): Promise<void> {
    this.#unreportedCount += 1;
    const results = await this.#jobs.run(batch);
    this.#jobs.signal.throwIfAborted();
    if (results !== undefined && isWholeBatch(results, batch))
      for (const [result, durationMs] of results) this.#onResult(result, durationMs);
    else {
      const reason = results === undefined ? 'its workers were lost' : 'the worker left out seeds';
      const crashed = this.#crashIsolation.recordCrash(batch, isolated, reason);
      if (crashed !== undefined) this.#onResult(crashed, /* durationMs */ 0);
    }
    this.#unreportedCount -= 1;
    this.#fillQueue();
  }
}
