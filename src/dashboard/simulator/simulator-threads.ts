import { must } from '../../lib/assert.ts';
import type { HistoryReport } from '../../report/terminal/history-report.ts';
import type { RestOf, RunMethod, RunSource } from './run-source.ts';
import type { OpenedRun, RunRequest, Simulator } from './simulator.ts';
import { SimulatorThread } from './simulator-thread.ts';

/** The run was cancelled, by the user or because another one was requested. */
export class CancelledRun extends Error {
  override readonly name = 'CancelledRun';
}

/** A finished run, with the thread that simulated it and its number in that thread. */
interface FinishedRun {
  readonly thread: SimulatorThread;
  readonly number: number;
}

/**
 * Simulates each run in a thread of its own, so that one run can be cancelled without the others. Later calls about a run
 * go to its thread.
 */
export class SimulatorThreads implements RunSource {
  readonly canRunTestcases = true;
  readonly #startWorker: () => Worker;
  readonly #runs = new Map<number, FinishedRun>();
  /** A spare thread for the next run. It is never started during a run, to avoid competing for the CPU. */
  #spareThread: SimulatorThread | undefined;
  #current: SimulatorThread | undefined;
  #lastNumber = 0;
  /** Called with the progress of the current run, from 0 to 1. */
  onProgress: (share: number) => void = () => {};

  constructor(startWorker: () => Worker) {
    this.#startWorker = startWorker;
    this.#getSpareThread();
  }

  /** Simulates a run. A run that is still in progress is cancelled. */
  async open(request: RunRequest): Promise<OpenedRun> {
    this.cancel();
    const thread = this.#getSpareThread();
    this.#current = thread;
    this.#spareThread = undefined;
    try {
      const opened = await thread.ask('open', request);
      this.#lastNumber += 1;
      this.#runs.set(this.#lastNumber, { thread, number: opened.run });
      return { ...opened, run: this.#lastNumber };
    } catch (error) {
      thread.end();
      throw error;
    } finally {
      if (this.#current === thread) {
        this.#current = undefined;
        // Deferred, because the caller may close a run first and free a thread that is already warmed up.
        setTimeout(() => this.#current ?? this.#getSpareThread());
      }
    }
  }

  /** Cancels the run in progress. */
  cancel(): void {
    this.#current?.end(new CancelledRun('the run was cancelled'));
  }

  /** Frees a run. Pending calls about it never settle. */
  close(run: number): void {
    const finished = this.#runs.get(run);
    if (finished === undefined) return;
    this.#runs.delete(run);
    if (!finished.thread.isIdle || this.#spareThread?.isIdle === false) return finished.thread.end();
    // V8 has optimized the code of this thread, so it simulates the next run several times as fast as a new one.
    void finished.thread.ask('close', finished.number);
    this.#spareThread?.end();
    this.#spareThread = finished.thread;
  }

  ask<M extends RunMethod>(method: M, run: number, ...rest: RestOf<M>): Promise<ReturnType<Simulator[M]>> {
    const { thread, number } = must(this.#runs.get(run), `run ${run}`);
    return thread.ask(method, ...([number, ...rest] as unknown as Parameters<Simulator[M]>));
  }

  readHistory(name: string, text: string): Promise<HistoryReport> {
    return this.#getSpareThread().ask('readHistory', name, text);
  }

  #getSpareThread(): SimulatorThread {
    this.#spareThread ??= new SimulatorThread(this.#startWorker(), (share) => this.onProgress(share));
    return this.#spareThread;
  }
}
