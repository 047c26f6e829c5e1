import type { Simulator } from './simulator.ts';

type Method = keyof Simulator;

/** A message from the page to the worker: a call of a `Simulator` method. */
export interface ThreadRequest {
  readonly id: number;
  readonly method: Method;
  /** The call's arguments. The field name is part of the released worker protocol. */
  readonly words: readonly unknown[];
}

/** A message from the worker to the page. It carries one of the optional fields. */
export interface ThreadReply {
  readonly id: number;
  /** The progress of the run, from 0 to 1. The result follows in a later message. */
  readonly progress?: number;
  /** The result of the call. */
  readonly ok?: unknown;
  /** The error message for an invalid testcase. */
  readonly mistake?: string;
  /** The stack trace of an internal error. */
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

/** An RPC client for the `Simulator` in one web worker. Replies are matched to calls by ID. */
export class SimulatorThread {
  readonly #worker: Worker;
  readonly #pendingRequests = new Map<number, PendingRequest>();
  readonly #onProgress: (fraction: number) => void;
  #lastId = 0;

  constructor(worker: Worker, onProgress: (fraction: number) => void) {
    this.#worker = worker;
    this.#onProgress = onProgress;
    worker.addEventListener('message', ({ data }: MessageEvent<ThreadReply>) => this.#handleReply(data));
    worker.addEventListener('error', ({ message }) => this.#rejectAll(new Error(message)));
  }

  /** Calls a method in the worker. Rejects with `InvalidTestcase` if the input is invalid. */
  call<M extends Method>(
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

  /** Terminates the worker. Pending calls reject with `reason`; without a reason they never settle. */
  end(reason?: Error): void {
    this.#worker.terminate();
    if (reason === undefined) this.#pendingRequests.clear();
    else this.#rejectAll(reason);
  }

  #rejectAll(error: Error): void {
    for (const { reject } of this.#pendingRequests.values()) reject(error);
    this.#pendingRequests.clear();
  }

  #handleReply({ id, progress, ok, mistake, bug }: ThreadReply): void {
    if (progress !== undefined) return this.#onProgress(progress);
    const pending = this.#pendingRequests.get(id);
    this.#pendingRequests.delete(id);
    if (mistake !== undefined) pending?.reject(new InvalidTestcase(mistake));
    else if (bug !== undefined) pending?.reject(new Error(bug));
    else pending?.resolve(ok);
  }
}
