import type { NodePromise } from './node-promise.ts';

interface PendingRead {
  readonly resolve: (result: IteratorResult<unknown>) => void;
  readonly reject: (reason: unknown) => void;
}

/** An async iterator that buffers pushed values. It backs `events.on` and the promise `setInterval`. */
export class AsyncQueue {
  readonly #promiseClass: typeof NodePromise;
  readonly #onClose: () => void;
  readonly #values: unknown[] = [];
  readonly #pendingReads: PendingRead[] = [];
  /** An error to throw once all buffered values have been read. */
  #failure: { readonly reason: unknown } | undefined;
  #isClosed = false;

  /** @param onClose called once, when the consumer stops iterating or the queue fails */
  constructor(promiseClass: typeof NodePromise, onClose: () => void) {
    this.#promiseClass = promiseClass;
    this.#onClose = onClose;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  push(value: unknown): void {
    const pendingRead = this.#pendingReads.shift();
    if (pendingRead === undefined) this.#values.push(value);
    else pendingRead.resolve({ value, done: false });
  }

  fail(reason: unknown): void {
    const pendingRead = this.#pendingReads.shift();
    if (pendingRead === undefined) this.#failure = { reason };
    else pendingRead.reject(reason);
    this.#close();
  }

  next(): NodePromise {
    return new this.#promiseClass((resolve, reject) => {
      if (this.#values.length > 0) return resolve({ value: this.#values.shift(), done: false });
      if (this.#failure !== undefined) {
        reject(this.#failure.reason);
        // The error is thrown only once. Later reads find the queue closed.
        this.#failure = undefined;
      } else if (this.#isClosed) resolve({ value: undefined, done: true });
      else this.#pendingReads.push({ resolve, reject });
    });
  }

  /** Called when the consumer leaves its loop early. Discards the buffered values. */
  return(): NodePromise {
    this.#values.length = 0;
    this.#close();
    return this.next();
  }

  #close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#onClose();
    for (const { resolve } of this.#pendingReads.splice(0)) resolve({ value: undefined, done: true });
  }
}
