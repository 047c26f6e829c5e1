import { type NodePromise, resolvePromise } from './node-promise.ts';

type RequestKind = 'next' | 'throw' | 'return';

/** What esbuild's compiled code yields for an `await` in an async generator. See its internal/runtime. */
export interface AwaitMarker {
  /** The awaited value. */
  readonly 0: unknown;
  /** Truthy if the value is a result of the inner iterator of a `yield*`. */
  readonly 1?: unknown;
}

/** A pending call to `next`, `throw` or `return`. */
interface GeneratorRequest {
  readonly kind: RequestKind;
  readonly value: unknown;
  readonly resolve: (result: IteratorResult<unknown>) => void;
  readonly reject: (reason: unknown) => void;
}

/**
 * Runs a custom protocol's async generator, which esbuild compiled to a plain generator, on simulated
 * promises.
 *
 * This replaces esbuild's own helper, which does not queue requests, and which ends the generator at the
 * first `await` in a `finally` block reached by `break`. See ECMA-262, "AsyncGenerator Abstract Operations".
 */
class AsyncGenerator {
  readonly #promiseClass: typeof NodePromise;
  readonly #markerClass: new () => AwaitMarker;
  readonly #body: Generator;
  readonly #requests: GeneratorRequest[] = [];
  #state: 'new' | 'begun' | 'done' = 'new';
  /** Whether the next yielded value comes from a `yield*`, and so has already been awaited. */
  #isDelegating = false;
  /** The awaited value of a `return` request. */
  #returnedValue: unknown;

  constructor(promiseClass: typeof NodePromise, markerClass: new () => AwaitMarker, body: Generator) {
    this.#promiseClass = promiseClass;
    this.#markerClass = markerClass;
    this.#body = body;
  }

  get [Symbol.toStringTag](): string {
    return 'AsyncGenerator';
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  next(value?: unknown): NodePromise {
    return this.#request('next', value);
  }

  throw(reason?: unknown): NodePromise {
    return this.#request('throw', reason);
  }

  return(value?: unknown): NodePromise {
    return this.#request('return', value);
  }

  #request(kind: RequestKind, value: unknown): NodePromise {
    return new this.#promiseClass((resolve, reject) => {
      this.#requests.push({ kind, value, resolve, reject });
      // Requests are served one at a time. If others are queued, the previous one starts this one.
      if (this.#requests.length === 1) this.#processNextRequest();
    });
  }

  /** Starts on the oldest request. Settling it starts the next one. */
  #processNextRequest(): void {
    const [request] = this.#requests;
    if (request === undefined) return;
    const { kind, value } = request;
    // As in the spec, `throw` or `return` before the first `next` ends the generator without running it.
    if (this.#state === 'new') this.#state = kind === 'next' ? 'begun' : 'done';
    if (this.#state === 'done') return this.#processAfterCompletion(kind, value);
    if (kind !== 'return') return this.#resume(kind, value);
    // The value of a `return` request is awaited before the body sees it.
    this.#await(
      value,
      (result) => this.#resume('return', result),
      (reason) => this.#resume('throw', reason),
    );
  }

  #processAfterCompletion(kind: RequestKind, value: unknown): void {
    if (kind === 'next') this.#resolveRequest(undefined, true);
    else if (kind === 'throw') this.#rejectRequest(value);
    else this.#awaitAndComplete(value);
  }

  /** Runs the body up to its next `await` or `yield`, or to its end. */
  #resume(kind: RequestKind, input: unknown): void {
    if (kind === 'return') this.#returnedValue = input;
    try {
      const { done = false, value } = this.#body[kind](input);
      if (done) this.#handleReturn(value);
      else if (value instanceof this.#markerClass) this.#handleAwait(value, kind);
      else this.#handleYield(value);
    } catch (error) {
      this.#state = 'done';
      this.#rejectRequest(error);
    }
  }

  #handleReturn(value: unknown): void {
    this.#state = 'done';
    // `return x` awaits x. A bare `return` does not, and the value of a `return` request was awaited already.
    if (value === undefined || value === this.#returnedValue) this.#resolveRequest(value, true);
    else this.#awaitAndComplete(value);
  }

  /** `yield x` awaits x before it is passed to the consumer, and throws in the body if x rejects. */
  #handleYield(value: unknown): void {
    if (this.#isDelegating) return this.#resolveRequest(value, false);
    this.#await(
      value,
      (result) => this.#resolveRequest(result, false),
      (reason) => this.#resume('throw', reason),
    );
  }

  /** Awaits a value and resumes the body. A `yield*` that was forwarding `return` gets `return` again. */
  #handleAwait({ 0: awaited, 1: isFromYieldStar }: AwaitMarker, kind: RequestKind): void {
    const nextKind = isFromYieldStar && kind === 'return' ? 'return' : 'next';
    this.#await(
      awaited,
      (result) => {
        this.#isDelegating = Boolean(isFromYieldStar) && !(result as IteratorResult<unknown>).done;
        this.#resume(nextKind, result);
      },
      (reason) => this.#resume('throw', reason),
    );
  }

  #awaitAndComplete(value: unknown): void {
    this.#await(
      value,
      (result) => this.#resolveRequest(result, true),
      (reason) => this.#rejectRequest(reason),
    );
  }

  #await(value: unknown, onFulfilled: (value: unknown) => void, onRejected: (reason: unknown) => void): void {
    resolvePromise(this.#promiseClass, value).then(onFulfilled, onRejected);
  }

  #resolveRequest(value: unknown, done: boolean): void {
    this.#isDelegating = false;
    this.#requests.shift()?.resolve({ value, done });
    this.#processNextRequest();
  }

  #rejectRequest(reason: unknown): void {
    this.#requests.shift()?.reject(reason);
    this.#processNextRequest();
  }
}

/** Returns the replacement for esbuild's helper `__asyncGenerator`, which compiled code calls. */
export function defineAsyncGenerators(promiseClass: typeof NodePromise) {
  return (
    markerClass: new () => AwaitMarker,
    thisArg: unknown,
    args: ArrayLike<unknown> | null,
    body: () => Generator,
  ) => new AsyncGenerator(promiseClass, markerClass, Reflect.apply(body, thisArg, args ?? []));
}
