import type { ChildProcess } from 'node:child_process';
import type { BatchSource, Execution, OnBatchResult } from './backlog.ts';
import type { Batch } from './batch.ts';
import { CrashIsolation } from './crash-isolation.ts';
import type { TestcaseText, WorkerReport, WorkerRequest } from './worker.ts';

export interface WorkerPoolOptions {
  readonly size: number;
  /** Starts a process that runs `serveRequests`, with a channel to it. */
  readonly spawn: () => ChildProcess;
  readonly testcases: readonly TestcaseText[];
  /** Time after which a worker that reports nothing is killed. */
  readonly runTimeoutMs: number;
  readonly onResult: OnBatchResult;
}

interface PoolWorker {
  readonly child: ChildProcess;
  ready: boolean;
  batch: Batch | undefined;
  /** Whether its batch is a single seed that may have crashed a worker before. */
  isolated: boolean;
  /** The first seed of the batch that the worker has not reported yet. */
  nextSeed: number;
  lastReportAt: number;
  /** Whether it was killed since it reported nothing for too long. */
  stuck: boolean;
}

/** The reason that is recorded for a run that exceeds its timeout. */
export const STUCK_WORKER = 'the worker was stuck';

/** Number of workers in a row that exit before they are ready, after which the sweep ends with an error. */
const MAX_FAILED_STARTS = 3;
const WATCHDOG_INTERVAL_MS = 500;
/** Timeout for the start of a worker, generous since a busy machine starts processes slowly. */
const START_TIMEOUT_MS = 60_000;

/**
 * Keeps worker processes busy until the source of batches is empty. A worker that crashes is replaced, and the seeds that
 * it had not reported are run again one at a time.
 */
export class WorkerPool implements Execution {
  readonly #options: WorkerPoolOptions;
  readonly #source: BatchSource;
  readonly #crashIsolation: CrashIsolation;
  readonly #workers = new Set<PoolWorker>();
  readonly ended: Promise<void>;
  #resolve: () => void = () => {};
  #reject: (error: unknown) => void = () => {};
  readonly #watchdog: NodeJS.Timeout;
  #failedStarts = 0;
  #stopped = false;

  constructor(source: BatchSource, options: WorkerPoolOptions) {
    this.#source = source;
    this.#crashIsolation = new CrashIsolation(source);
    this.#options = options;
    this.ended = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    this.#watchdog = setInterval(
      () => this.#killStuckWorkers(),
      Math.min(WATCHDOG_INTERVAL_MS, options.runTimeoutMs),
    );
    for (let count = 0; count < options.size && !this.#stopped; count += 1) this.#spawnWorker();
  }

  stop(): void {
    if (this.#stopped) return;
    this.#stopped = true;
    clearInterval(this.#watchdog);
    for (const { child } of this.#workers) child.kill('SIGKILL');
    this.#resolve();
  }

  /** Gives batches to idle workers. Call it when the source has batches again. */
  assignIdleWorkers(): void {
    for (const worker of this.#workers)
      if (worker.ready && worker.batch === undefined) this.#stopOnError(() => this.#assignBatch(worker));
  }

  #spawnWorker(): void {
    const worker: PoolWorker = {
      child: this.#options.spawn(),
      ready: false,
      batch: undefined,
      isolated: false,
      nextSeed: 0,
      lastReportAt: performance.now(),
      stuck: false,
    };
    this.#workers.add(worker);
    worker.child.on('message', (report) =>
      this.#stopOnError(() => this.#onReport(worker, report as WorkerReport)),
    );
    worker.child.once('exit', (code, signal) =>
      this.#stopOnError(() => this.#onExit(worker, signal ?? `status ${code}`)),
    );
    worker.child.once('error', (error) => this.#stopOnError(() => this.#onExit(worker, error.message)));
    this.#send(worker, { kind: 'prepare', testcases: this.#options.testcases });
  }

  #onReport(worker: PoolWorker, report: WorkerReport): void {
    // The seeds of a report that arrives after the exit of its worker were requeued already.
    if (this.#stopped || !this.#workers.has(worker)) return;
    worker.lastReportAt = performance.now();
    if (report.kind === 'ready') {
      worker.ready = true;
      this.#failedStarts = 0;
    } else {
      const { result, millis } = report;
      worker.nextSeed = result.to + 1;
      this.#options.onResult(result, millis);
      if (worker.batch !== undefined && worker.nextSeed <= worker.batch.to) return;
    }
    this.#assignBatch(worker);
  }

  #assignBatch(worker: PoolWorker): void {
    const assignment = this.#source.take();
    worker.batch = assignment?.batch;
    if (assignment !== undefined) {
      worker.isolated = assignment.isolated;
      worker.nextSeed = assignment.batch.from;
      this.#send(worker, { kind: 'run', ...assignment.batch });
    } else if (!this.#source.mayRefill && [...this.#workers].every(({ batch }) => batch === undefined))
      this.stop();
  }

  /** Sends a request to a worker. A closed channel is ignored, since `#onExit` handles the end of the process. */
  #send(worker: PoolWorker, request: WorkerRequest): void {
    worker.child.send(request, () => {});
  }

  #onExit(worker: PoolWorker, cause: string): void {
    if (this.#stopped || !this.#workers.delete(worker)) return;
    if (!worker.ready) {
      this.#failedStarts += 1;
      if (this.#failedStarts >= MAX_FAILED_STARTS)
        throw new Error(`workers exit before they are ready: ${cause}`);
    }
    if (worker.batch !== undefined) {
      const reason = worker.stuck ? STUCK_WORKER : `the worker died of ${cause}`;
      const unreported = { ...worker.batch, from: worker.nextSeed };
      const crashed = this.#crashIsolation.recordCrash(unreported, worker.isolated, reason);
      if (crashed !== undefined) this.#options.onResult(crashed, 0);
    }
    this.#spawnWorker();
    // Idle workers share the seeds that were requeued.
    this.assignIdleWorkers();
  }

  #killStuckWorkers(): void {
    const now = performance.now();
    const { runTimeoutMs } = this.#options;
    for (const worker of this.#workers) {
      if (worker.ready && worker.batch === undefined) continue;
      const timeoutMs = worker.ready ? runTimeoutMs : Math.max(runTimeoutMs, START_TIMEOUT_MS);
      if (now - worker.lastReportAt < timeoutMs) continue;
      worker.stuck = true;
      worker.child.kill('SIGKILL');
    }
  }

  #stopOnError(act: () => void): void {
    try {
      act();
    } catch (error) {
      this.#reject(error);
      this.stop();
    }
  }
}
