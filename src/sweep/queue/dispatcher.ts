import { setTimeout as pause } from 'node:timers/promises';
import type { Job, Queue } from 'bullmq';
import type { Assignment, Backlog, Execution, OnBatchResult } from '../backlog.ts';
import type { Batch } from '../batch.ts';
import { CrashIsolation } from '../crash-isolation.ts';
import type { Broker } from './broker.ts';
import type { PartialResult } from './job.ts';
import { isWholeBatch, parseProcessCount } from './job.ts';
import type { QueuedSweep } from './sweep-registry.ts';
import { SweepRegistry } from './sweep-registry.ts';

const POLL_INTERVAL_MS = 100;
const REFRESH_INTERVAL_MS = 1_000;
/** Timeout for cleaning up, since Redis may be unreachable at the end. */
const CLEANUP_TIMEOUT_MS = 2_000;
const MAX_JOBS_PER_READ = 200;
/** Batches in the queue for each process of the workers, so that none of them waits for this process. */
const BATCHES_PER_PROCESS = 2;

/**
 * Runs a backlog on all machines that take batches from a queue. The queue holds only the next few batches. A result is
 * reported before it is removed from the queue, and batches that Redis has lost are queued again.
 */
export class QueueDispatcher implements Execution {
  readonly ended: Promise<void>;
  readonly #backlog: Backlog;
  readonly #onResult: OnBatchResult;
  readonly #sweep: QueuedSweep;
  readonly #registry: SweepRegistry;
  readonly #queue: Queue<Batch, readonly PartialResult[]>;
  readonly #crashIsolation: CrashIsolation;
  readonly #onWorkers: (processes: number) => void;
  /** The batches in the queue, by job id. */
  readonly #queued = new Map<string, Assignment>();
  #refreshedAt = Number.NEGATIVE_INFINITY;
  #stopped = false;
  #stop: () => void = () => {};

  /** @param onWorkers called with the number of processes that take batches */
  constructor(
    broker: Broker,
    sweep: QueuedSweep,
    backlog: Backlog,
    onResult: OnBatchResult,
    onWorkers: (processes: number) => void,
  ) {
    this.#backlog = backlog;
    this.#onResult = onResult;
    this.#onWorkers = onWorkers;
    this.#sweep = sweep;
    this.#registry = new SweepRegistry(broker);
    this.#queue = broker.openQueue(sweep.id);
    this.#crashIsolation = new CrashIsolation(backlog);
    const stopped = new Promise<void>((resolve) => {
      this.#stop = resolve;
    });
    this.ended = Promise.race([this.#run(), stopped]).finally(() => this.#cleanUp());
  }

  stop(): void {
    this.#stop();
  }

  async #run(): Promise<void> {
    while (!this.#stopped && (this.#backlog.left > 0 || this.#queued.size > 0)) {
      if (performance.now() - this.#refreshedAt >= REFRESH_INTERVAL_MS) await this.#refresh();
      await this.#fillQueue();
      if (!(await this.#collectResults())) await pause(POLL_INTERVAL_MS);
    }
  }

  async #fillQueue(): Promise<void> {
    const newAssignments = new Map<string, Assignment>();
    const maxQueued = BATCHES_PER_PROCESS * (this.#backlog.workers + 1);
    while (this.#queued.size + newAssignments.size < maxQueued) {
      const assignment = this.#backlog.take();
      if (assignment === undefined) break;
      newAssignments.set(formatJobId(assignment.batch), assignment);
    }
    for (const [jobId, assignment] of newAssignments) this.#queued.set(jobId, assignment);
    await this.#enqueue(newAssignments);
  }

  /** Adds batches to the queue, which ignores jobs that it already has. */
  async #enqueue(assignments: ReadonlyMap<string, Assignment>): Promise<void> {
    if (assignments.size === 0) return;
    await this.#queue.addBulk(
      [...assignments].map(([jobId, { batch }]) => ({
        name: 'batch',
        data: batch,
        opts: { jobId },
      })),
    );
  }

  /** Moves finished jobs out of the queue. @returns whether there were any */
  async #collectResults(): Promise<boolean> {
    const [completed, failed] = await Promise.all([
      this.#queue.getCompleted(0, MAX_JOBS_PER_READ - 1),
      this.#queue.getFailed(0, MAX_JOBS_PER_READ - 1),
    ]);
    if (this.#stopped) return false;
    for (const job of completed) this.#recordJob(job, job.returnvalue);
    for (const job of failed) this.#recordJob(job, []);
    await Promise.all([...completed, ...failed].map((job) => job.remove()));
    return completed.length + failed.length > 0;
  }

  #recordJob(
    { id = '', failedReason }: Job<Batch, readonly PartialResult[]>,
    results: readonly PartialResult[],
  ): void {
    const assignment = this.#queued.get(id);
    if (assignment === undefined) return;
    this.#queued.delete(id);
    const { batch, isolated } = assignment;
    if (isWholeBatch(results, batch)) {
      for (const [result, millis] of results) this.#onResult(result, millis);
      return;
    }
    const reason = failedReason === undefined ? 'the worker left out seeds' : 'its workers were lost';
    const crashed = this.#crashIsolation.recordCrash(batch, isolated, reason);
    if (crashed !== undefined) this.#onResult(crashed, 0);
  }

  async #refresh(): Promise<void> {
    this.#refreshedAt = performance.now();
    await this.#registry.register(this.#sweep);
    const workers = await this.#queue.getWorkers();
    const processes = workers.reduce((sum, { rawname = '' }) => sum + parseProcessCount(rawname), 0);
    this.#backlog.workers = Math.max(1, processes);
    this.#onWorkers(processes);
    const jobs = await this.#queue.getJobCountByTypes('waiting', 'active', 'completed', 'failed');
    if (jobs < this.#queued.size) await this.#enqueue(this.#queued);
  }

  async #cleanUp(): Promise<void> {
    this.#stopped = true;
    const finished = this.#backlog.left === 0 && this.#queued.size === 0;
    const closeQueue = async (): Promise<void> => {
      // Running jobs stay, since a resumed sweep fetches their results.
      await (finished ? this.#queue.obliterate({ force: true }) : this.#queue.drain());
      await this.#queue.close();
      // Last, since workers delete their keys of a queue once its sweep is no longer registered.
      await this.#registry.remove(this.#sweep.id);
    };
    await Promise.race([closeQueue(), pause(CLEANUP_TIMEOUT_MS)]);
  }
}

function formatJobId({ testcase, from, to }: Batch): string {
  return `${testcase}.${from}-${to}`;
}
