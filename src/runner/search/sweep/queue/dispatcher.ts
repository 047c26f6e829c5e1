import { setTimeout as sleep } from 'node:timers/promises';
import type { Job, Queue } from 'bullmq';
import type { Assignment, Backlog, Execution, OnBatchResult } from '../backlog.ts';
import type { Batch } from '../batch.ts';
import { CrashIsolation } from '../crash-isolation.ts';
import type { Broker } from './broker.ts';
import { countJobs, isWholeBatch, type PartialResult, parseProcessCount } from './job.ts';
import { type QueuedSweep, SweepRegistry } from './sweep-registry.ts';

const POLL_INTERVAL_MS = 100;
const REFRESH_INTERVAL_MS = 1_000;
/** Time limit for cleanup, since Redis may be unreachable. */
const CLEANUP_TIMEOUT_MS = 2_000;
const MAX_JOBS_PER_READ = 200;
/** Batches kept in the queue per worker process, so that workers never wait for the dispatcher. */
const BATCHES_PER_PROCESS = 2;

/**
 * The coordinator of a distributed sweep, which starts working when it is constructed: feeds batches of seeds
 * from the backlog into a Redis queue, a few at a time, and collects the results. A result is reported before
 * its job is removed. Jobs that Redis loses are requeued, and failed ones are rerun seed by seed.
 */
export class QueueDispatcher implements Execution {
  /** Resolves after cleanup, once all runs are done or `stop` was called. */
  readonly ended: Promise<void>;
  readonly #backlog: Backlog;
  readonly #onResult: OnBatchResult;
  readonly #sweep: QueuedSweep;
  readonly #registry: SweepRegistry;
  readonly #queue: Queue<Batch, readonly PartialResult[]>;
  readonly #crashIsolation: CrashIsolation;
  readonly #onWorkerCount: (processCount: number) => void;
  /** Batches submitted and not yet collected, by job ID. */
  readonly #inFlight = new Map<string, Assignment>();
  #refreshedAt = Number.NEGATIVE_INFINITY;
  #isStopped = false;
  #resolveStop: () => void = () => {};

  /** @param onWorkerCount called periodically with the number of connected worker processes */
  constructor(
    broker: Broker,
    sweep: QueuedSweep,
    backlog: Backlog,
    onResult: OnBatchResult,
    onWorkerCount: (processCount: number) => void,
  ) {
    this.#backlog = backlog;
    this.#onResult = onResult;
    this.#onWorkerCount = onWorkerCount;
    this.#sweep = sweep;
    this.#registry = new SweepRegistry(broker);
    this.#queue = broker.openQueue(sweep.id);
    this.#crashIsolation = new CrashIsolation(backlog);
    const stopRequested = new Promise<void>((resolve) => {
      this.#resolveStop = resolve;
    });
    this.ended = Promise.race([this.#run(), stopRequested]).finally(() => this.#cleanUp());
  }

  stop(): void {
    this.#resolveStop();
  }

  async #run(): Promise<void> {
    while (!this.#isStopped && (this.#backlog.remainingRuns > 0 || this.#inFlight.size > 0)) {
      if (performance.now() - this.#refreshedAt >= REFRESH_INTERVAL_MS) await this.#refresh();
      await this.#fillQueue();
      if (!(await this.#collectResults())) await sleep(POLL_INTERVAL_MS);
    }
  }

  async #fillQueue(): Promise<void> {
    const newAssignments = new Map<string, Assignment>();
    // Queue enough for one more process, so that a machine that joins finds work at once.
    const maxQueued = BATCHES_PER_PROCESS * (this.#backlog.workerCount + 1);
    while (this.#inFlight.size + newAssignments.size < maxQueued) {
      const assignment = this.#backlog.take();
      if (assignment === undefined) break;
      newAssignments.set(formatJobId(assignment.batch), assignment);
    }
    for (const [jobId, assignment] of newAssignments) this.#inFlight.set(jobId, assignment);
    await this.#enqueue(newAssignments);
  }

  /** Adds jobs to the queue. Idempotent, because BullMQ ignores job IDs that it already has. */
  async #enqueue(assignments: ReadonlyMap<string, Assignment>): Promise<void> {
    if (assignments.size === 0) return;
    const jobs = [...assignments].map(([jobId, { batch }]) => ({
      name: 'batch',
      data: batch,
      opts: { jobId },
    }));
    await this.#queue.addBulk(jobs);
  }

  /** Reports and removes finished jobs. Returns whether there were any. */
  async #collectResults(): Promise<boolean> {
    const [completed, failed] = await Promise.all([
      this.#queue.getCompleted(0, MAX_JOBS_PER_READ - 1),
      this.#queue.getFailed(0, MAX_JOBS_PER_READ - 1),
    ]);
    // The sweep may have stopped during the reads. Leave the jobs in Redis for a resumed sweep.
    if (this.#isStopped) return false;
    for (const job of completed) this.#recordJob(job, job.returnvalue);
    for (const job of failed) this.#recordJob(job, []);
    await Promise.all([...completed, ...failed].map((job) => job.remove()));
    return completed.length + failed.length > 0;
  }

  /** Reports a job's results or, if they are incomplete, treats the job as a worker crash. */
  #recordJob(
    { id = '', failedReason }: Job<Batch, readonly PartialResult[]>,
    results: readonly PartialResult[],
  ): void {
    const assignment = this.#inFlight.get(id);
    // Ignore a job that was already recorded, so that no seed is counted twice.
    if (assignment === undefined) return;
    this.#inFlight.delete(id);
    const { batch, isolated } = assignment;
    if (isWholeBatch(results, batch)) {
      for (const [result, durationMs] of results) this.#onResult(result, durationMs);
      return;
    }
    const reason = failedReason === undefined ? 'the worker left out seeds' : 'its workers were lost';
    const crashedResult = this.#crashIsolation.recordCrash(batch, isolated, reason);
    if (crashedResult !== undefined) this.#onResult(crashedResult, /* durationMs */ 0);
  }

  /** Updates the worker count, and restores the registry entry and jobs in case Redis has lost them. */
  async #refresh(): Promise<void> {
    this.#refreshedAt = performance.now();
    await this.#registry.register(this.#sweep);
    const workers = await this.#queue.getWorkers();
    const processCount = workers.reduce((sum, { rawname = '' }) => sum + parseProcessCount(rawname), 0);
    this.#backlog.workerCount = Math.max(1, processCount);
    this.#onWorkerCount(processCount);
    if ((await countJobs(this.#queue)) < this.#inFlight.size) await this.#enqueue(this.#inFlight);
  }

  async #cleanUp(): Promise<void> {
    this.#isStopped = true;
    const isFinished = this.#backlog.remainingRuns === 0 && this.#inFlight.size === 0;
    const closeQueue = async (): Promise<void> => {
      // If interrupted, keep the running jobs, so that a resumed sweep can fetch their results.
      await (isFinished ? this.#queue.obliterate({ force: true }) : this.#queue.drain());
      await this.#queue.close();
      // Do this last: workers delete their keys for the queue once the sweep is unregistered.
      await this.#registry.remove(this.#sweep.id);
    };
    await Promise.race([closeQueue(), sleep(CLEANUP_TIMEOUT_MS)]);
  }
}

function formatJobId({ testcase, from, to }: Batch): string {
  return `${testcase}.${from}-${to}`;
}
