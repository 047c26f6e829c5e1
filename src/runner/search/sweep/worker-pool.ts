import type { ChildProcess } from 'node:child_process';
import type { TestcaseText } from '../../open/testcase.ts';
import type { BatchSource, Execution, OnBatchResult } from './backlog.ts';
import type { Batch } from './batch.ts';
import { CrashIsolation } from './crash-isolation.ts';
import type { WorkerReport, WorkerRequest } from './worker.ts';

export interface WorkerPoolOptions {
  readonly size: number;
  /** Starts a process that runs `serveRequests`, with an IPC channel. */
  readonly spawn: () => ChildProcess;
  readonly testcases: readonly TestcaseText[];
  /** A worker that reports nothing for this long is killed. */
  readonly runTimeoutMs: number;
  readonly onResult: OnBatchResult;
}

interface PoolWorker {
  readonly child: ChildProcess;
  isReady: boolean;
  batch: Batch | undefined;
  /** Whether the batch is a single seed, rerun alone because it may have crashed a worker. */
  isolated: boolean;
  /** The first seed of the batch that the worker has not reported yet. */
  nextSeed: number;
  lastReportAt: number;
  /** Whether the watchdog killed the worker for being silent too long. */
  isStuck: boolean;
}

/** The crash reason recorded for a run that exceeds its timeout. */
export const STUCK_WORKER = 'the worker was stuck';

/** The sweep fails after this many consecutive workers exit before becoming ready. */
const MAX_FAILED_STARTS = 3;
const WATCHDOG_INTERVAL_MS = 500;
/** Startup timeout of a worker. It is generous because processes start slowly on a busy machine. */
const START_TIMEOUT_MS = 60_000;

/**
 * Runs a sweep's batches of seeds in child processes until the source is empty. A worker that crashes or
 * hangs is replaced, and the seeds it had not reported are rerun one at a time.
 */
export class WorkerPool implements Execution {
  readonly #options: WorkerPoolOptions;
  readonly #source: BatchSource;
  readonly #crashIsolation: CrashIsolation;
  readonly #workers = new Set<PoolWorker>();
  readonly #notes = new Set<string>();
  /** Resolves when the pool stops, and rejects if it fails. */
  readonly ended: Promise<void>;
  #resolve: () => void = () => {};
  #reject: (error: unknown) => void = () => {};
  readonly #watchdog: NodeJS.Timeout;
  #failedStarts = 0;
  #isStopped = false;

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
    for (let count = 0; count < options.size && !this.#isStopped; count += 1) this.#spawnWorker();
  }

  stop(): void {
    if (this.#isStopped) return;
    this.#isStopped = true;
    clearInterval(this.#watchdog);
    for (const { child } of this.#workers) child.kill('SIGKILL');
    this.#resolve();
  }

  /** Hands batches to idle workers. Call this when the source has new batches. */
  assignIdleWorkers(): void {
    for (const worker of this.#workers)
      if (worker.isReady && worker.batch === undefined) this.#stopOnError(() => this.#assignBatch(worker));
  }

  #spawnWorker(): void {
    const worker: PoolWorker = {
      child: this.#options.spawn(),
      isReady: false,
      batch: undefined,
      isolated: false,
      nextSeed: 0,
      lastReportAt: performance.now(),
      isStuck: false,
    };
    this.#workers.add(worker);
    worker.child.on('message', (report) =>
      this.#stopOnError(() => this.#onReport(worker, report as WorkerReport)),
    );
    worker.child.once('exit', (code, signal) =>
      this.#stopOnError(() => this.#onExit(worker, signal ?? `status ${code}`)),
    );
    worker.child.once('error', (error) => this.#stopOnError(() => this.#onExit(worker, error.message)));
    // One worker is enough for that, since it costs a second set-up.
    const checksSetUp = this.#workers.size === 1;
    this.#send(worker, { kind: 'prepare', testcases: this.#options.testcases, checksSetUp });
  }

  #onReport(worker: PoolWorker, report: WorkerReport): void {
    // Ignore a report that arrives after its worker exited: those seeds have already been requeued.
    if (this.#isStopped || !this.#workers.has(worker)) return;
    if (report.kind === 'noted') return this.#printOnce(report.text);
    worker.lastReportAt = performance.now();
    if (report.kind === 'repeating') return;
    if (report.kind === 'ready') {
      worker.isReady = true;
      this.#failedStarts = 0;
    } else {
      const { result, durationMs } = report;
      worker.nextSeed = result.to + 1;
      this.#options.onResult(result, durationMs);
      // After a partial report, the worker is still busy with its batch.
      if (worker.batch !== undefined && worker.nextSeed <= worker.batch.to) return;
    }
    this.#assignBatch(worker);
  }

  /** Each worker has the same notes, and its standard error may be closed. */
  #printOnce(note: string): void {
    if (!this.#notes.has(note)) process.stderr.write(note);
    this.#notes.add(note);
  }

  #assignBatch(worker: PoolWorker): void {
    const assignment = this.#source.take();
    worker.batch = assignment?.batch;
    if (assignment !== undefined) {
      worker.isolated = assignment.isolated;
      worker.nextSeed = assignment.batch.from;
      this.#send(worker, { kind: 'run', ...assignment.batch });
    } else if (!this.#source.mayRefill && this.#areAllWorkersIdle()) this.stop();
  }

  #areAllWorkersIdle(): boolean {
    return [...this.#workers].every(({ batch }) => batch === undefined);
  }

  /** Sends a request to a worker. Send errors are ignored, because `#onExit` handles a dead process. */
  #send(worker: PoolWorker, request: WorkerRequest): void {
    worker.child.send(request, () => {});
  }

  #onExit(worker: PoolWorker, cause: string): void {
    // A process may emit both `error` and `exit`. Only the first one counts.
    if (this.#isStopped || !this.#workers.delete(worker)) return;
    if (!worker.isReady) {
      this.#failedStarts += 1;
      if (this.#failedStarts >= MAX_FAILED_STARTS)
        throw new Error(`workers exit before they are ready: ${cause}`);
    }
    if (worker.batch !== undefined) {
      const reason = worker.isStuck ? STUCK_WORKER : `the worker died of ${cause}`;
      const unreported = { ...worker.batch, from: worker.nextSeed };
      const crashedResult = this.#crashIsolation.recordCrash(unreported, worker.isolated, reason);
      if (crashedResult !== undefined) this.#options.onResult(crashedResult, /* durationMs */ 0);
    }
    this.#spawnWorker();
    // Let idle workers pick up the requeued seeds.
    this.assignIdleWorkers();
  }

  #killStuckWorkers(): void {
    const now = performance.now();
    const { runTimeoutMs } = this.#options;
    for (const worker of this.#workers) {
      // An idle worker has nothing to report.
      if (worker.isReady && worker.batch === undefined) continue;
      const timeoutMs = worker.isReady ? runTimeoutMs : Math.max(runTimeoutMs, START_TIMEOUT_MS);
      if (now - worker.lastReportAt < timeoutMs) continue;
      worker.isStuck = true;
      worker.child.kill('SIGKILL');
    }
  }

  /** Runs an event handler. An error fails the pool, instead of becoming an uncaught exception. */
  #stopOnError(action: () => void): void {
    try {
      action();
    } catch (error) {
      this.#reject(error);
      this.stop();
    }
  }
}
