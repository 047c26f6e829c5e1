import { must } from '../../base/lib/assert.ts';
import type { OpenedRun, RunRequest, Simulator } from '../../runner/report/session/simulator.ts';
import type { HistoryReport } from '../../runner/report/terminal/history-report.ts';
import { type ArgsOf, CancelledRun, type RunMethod, type RunSource } from './run-source.ts';
import { SimulatorThread } from './simulator-thread.ts';

/** A finished run: the thread that holds its data, and its ID within that thread. */
interface FinishedRun {
  readonly thread: SimulatorThread;
  readonly localId: number;
}

/**
 * A `RunSource` that simulates each run in a separate web worker. A simulation is synchronous and can only be
 * canceled by terminating its worker, which must not destroy other runs. Later queries about a run go to the
 * worker that simulated it.
 */
export class SimulatorThreads implements RunSource {
  readonly canFork = true;
  readonly #startWorker: () => Worker;
  readonly #runs = new Map<number, FinishedRun>();
  /** A prestarted thread for the next run. It is not refilled during a simulation, to leave it the CPU. */
  #spareThread: SimulatorThread | undefined;
  /** The thread that is simulating right now. */
  #runningThread: SimulatorThread | undefined;
  #lastRunId = 0;
  /** Called with the progress of the current run, from 0 to 1. */
  onProgress: (fraction: number) => void = () => {};

  constructor(startWorker: () => Worker) {
    this.#startWorker = startWorker;
    this.#getSpareThread();
  }

  /** Simulates a run, first canceling any run that is still in progress. */
  async open(request: RunRequest): Promise<OpenedRun> {
    this.cancel();
    const thread = this.#getSpareThread();
    this.#runningThread = thread;
    this.#spareThread = undefined;
    try {
      const opened = await thread.call('open', request);
      this.#lastRunId += 1;
      this.#runs.set(this.#lastRunId, { thread, localId: opened.run });
      return { ...opened, run: this.#lastRunId };
    } catch (error) {
      thread.terminate();
      throw error;
    } finally {
      // A newer run may have replaced this one in the meantime.
      if (this.#runningThread === thread) {
        this.#runningThread = undefined;
        // Refill the spare later: the caller may first close a run, which frees a warmed-up thread.
        setTimeout(() => {
          if (this.#runningThread === undefined) this.#getSpareThread();
        });
      }
    }
  }

  /** Cancels the run in progress. */
  cancel(): void {
    this.#runningThread?.terminate(new CancelledRun('the run was cancelled'));
  }

  /** Frees a run. Pending queries about it never settle. */
  close(runId: number): void {
    const finishedRun = this.#runs.get(runId);
    if (finishedRun === undefined) return;
    this.#runs.delete(runId);
    // A busy thread cannot become the spare, and a busy spare (checking a history) must not be replaced.
    if (!finishedRun.thread.isIdle || this.#spareThread?.isIdle === false)
      return finishedRun.thread.terminate();
    // Reuse the thread as the spare: its JIT-optimized code simulates several times faster than a new worker.
    void finishedRun.thread.call('close', finishedRun.localId);
    this.#spareThread?.terminate();
    this.#spareThread = finishedRun.thread;
  }

  call<M extends RunMethod>(method: M, runId: number, ...args: ArgsOf<M>): Promise<ReturnType<Simulator[M]>> {
    const { thread, localId } = must(this.#runs.get(runId), `run ${runId}`);
    // TypeScript cannot tell that the run ID followed by `ArgsOf<M>` makes up the parameters of `M`.
    return thread.call(method, ...([localId, ...args] as unknown as Parameters<Simulator[M]>));
  }

  checkHistory(name: string, text: string): Promise<HistoryReport> {
    return this.#getSpareThread().call('checkHistory', name, text);
  }

  #getSpareThread(): SimulatorThread {
    this.#spareThread ??= new SimulatorThread(this.#startWorker(), (fraction) => this.onProgress(fraction));
    return this.#spareThread;
  }
}
