import type { Simulator } from './simulator.ts';

type Method = keyof Simulator;

/** A call of the page to the simulator in a thread. */
export interface ThreadRequest {
  readonly id: number;
  readonly method: Method;
  /**
   * The arguments of the call. The field keeps its name from version 0.1, because other programs also call the
   * worker.
   */
  readonly words: readonly unknown[];
}

/** A reply to a request: its progress, its result, or why it failed. */
export interface ThreadReply {
  readonly id: number;
  /** The progress of the run, from 0 to 1. The result follows in another reply. */
  readonly progress?: number;
  /** The result of the call. */
  readonly ok?: unknown;
  /** The error message for an invalid testcase. */
  readonly mistake?: string;
  /** The stack of an internal error. */
  readonly bug?: string;
}

/** An error in a testcase. The message says what is wrong and where. */
export class InvalidTestcase extends Error {
  override readonly name = 'InvalidTestcase';
}

interface PendingRequest {
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: Error) => void;
}

/** Calls the simulator in a worker thread, and returns its results as promises. */
export class SimulatorThread {
  readonly #worker: Worker;
  readonly #pendingRequests = new Map<number, PendingRequest>();
  readonly #onProgress: (share: number) => void;
  #lastId = 0;

  constructor(worker: Worker, onProgress: (share: number) => void) {
    this.#worker = worker;
    this.#onProgress = onProgress;
    worker.addEventListener('message', ({ data }: MessageEvent<ThreadReply>) => this.#settle(data));
    worker.addEventListener('error', ({ message }) => this.#rejectAll(new Error(message)));
  }

  ask<M extends Method>(
    method: M,
    ...parameters: Parameters<Simulator[M]>
  ): Promise<ReturnType<Simulator[M]>> {
    this.#lastId += 1;
    const id = this.#lastId;
    return new Promise((resolve, reject) => {
      this.#pendingRequests.set(id, { resolve: resolve as PendingRequest['resolve'], reject });
      this.#worker.postMessage({ id, method, words: parameters } satisfies ThreadRequest);
    });
  }

  /** Whether no call is pending. */
  get isIdle(): boolean {
    return this.#pendingRequests.size === 0;
  }

  /** Terminates the thread. @param reason rejects the pending calls; without it they never settle */
  end(reason?: Error): void {
    this.#worker.terminate();
    if (reason === undefined) this.#pendingRequests.clear();
    else this.#rejectAll(reason);
  }

  #rejectAll(error: Error): void {
    for (const { reject } of this.#pendingRequests.values()) reject(error);
    this.#pendingRequests.clear();
  }

  #settle({ id, progress, ok, mistake, bug }: ThreadReply): void {
    if (progress !== undefined) return this.#onProgress(progress);
    const pending = this.#pendingRequests.get(id);
    this.#pendingRequests.delete(id);
    if (mistake !== undefined) pending?.reject(new InvalidTestcase(mistake));
    else if (bug !== undefined) pending?.reject(new Error(bug));
    else pending?.resolve(ok);
  }
}
