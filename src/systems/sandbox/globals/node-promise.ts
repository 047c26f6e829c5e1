import type { EventLoop } from './event-loop.ts';
import type { Realm } from './realm.ts';

type Handler = ((value: unknown) => unknown) | null | undefined;
type Settle = (value?: unknown) => void;
type Executor = (resolve: Settle, reject: Settle) => void;

/** The callbacks of one `then` call, and the promise that the call returned. */
interface Reaction {
  readonly onFulfilled: Handler;
  readonly onRejected: Handler;
  readonly result: NodePromise;
}

const NO_REACTIONS: readonly Reaction[] = [];
/** A sentinel that skips creating `resolve` and `reject`, for promises that this class settles directly. */
const NO_EXECUTOR: Executor = () => {};

/**
 * The `Promise` of simulated nodes. It follows ECMA-262, "Promise Objects", but queues its jobs in the
 * simulated event loop, so that the simulator controls when they run. Async functions use it too, because
 * protocols are compiled to generators.
 */
export class NodePromise {
  /** The program's event loop and built-in constructors. `definePromise` sets them on a subclass. */
  static readonly loop: EventLoop;
  static readonly realm: Realm;
  #state: 'pending' | 'fulfilled' | 'rejected' = 'pending';
  #value: unknown;
  /** Pending `then` callbacks. The shared empty array saves an allocation for each promise. */
  #reactions: readonly Reaction[] = NO_REACTIONS;
  /** Whether `then` was ever called. Until then, a rejection counts as unhandled. */
  #isHandled = false;

  constructor(executor: Executor) {
    if (executor === NO_EXECUTOR) return;
    if (typeof executor !== 'function')
      throw new this.#class.realm.TypeError(`Promise resolver ${String(executor)} is not a function`);
    this.#runExecutor(executor);
  }

  get [Symbol.toStringTag](): string {
    return 'Promise';
  }

  /** Makes this promise a `Rejection`, so that the event loop can report it as unhandled. */
  get reason(): unknown {
    return this.#value;
  }

  // biome-ignore lint/suspicious/noThenProperty: it is a promise.
  then(onFulfilled?: Handler, onRejected?: Handler): NodePromise {
    // As in the spec, a subclass can choose the class of derived promises through `Symbol.species`.
    const { [Symbol.species]: promiseClass = this.#class } = this.#class as {
      readonly [Symbol.species]?: typeof NodePromise;
    };
    const result = new promiseClass(NO_EXECUTOR);
    const reaction = { onFulfilled, onRejected, result };
    if (this.#state === 'pending')
      this.#reactions = this.#reactions === NO_REACTIONS ? [reaction] : [...this.#reactions, reaction];
    else this.#scheduleReaction(reaction);
    if (this.#state === 'rejected' && !this.#isHandled) this.#class.loop.removeRejection(this);
    this.#isHandled = true;
    return result;
  }

  catch(onRejected?: Handler): NodePromise {
    return this.then(undefined, onRejected);
  }

  finally(callback?: (() => unknown) | null): NodePromise {
    if (typeof callback !== 'function') return this.then(callback, callback);
    // The original value or reason is passed on once the callback's own result has fulfilled.
    const runCallback = (passOn: () => unknown) => NodePromise.from(this.#class, callback()).then(passOn);
    return this.then(
      (value) => runCallback(() => value),
      (reason) =>
        runCallback(() => {
          throw reason;
        }),
    );
  }

  /** Implements `Promise.resolve`. Returns `value` itself if it is already a promise of `promiseClass`. */
  static from(promiseClass: typeof NodePromise, value: unknown): NodePromise {
    if (value instanceof NodePromise && value.constructor === promiseClass) return value;
    const result = new promiseClass(NO_EXECUTOR);
    result.#resolve(value);
    return result;
  }

  get #class(): typeof NodePromise {
    return this.constructor as typeof NodePromise;
  }

  /** Calls the executor with `resolve` and `reject` functions, of which only the first call has an effect. */
  #runExecutor(executor: Executor): void {
    let isResolved = false;
    const reject = (reason: unknown): void => {
      if (!isResolved) this.#settle('rejected', reason);
      isResolved = true;
    };
    const resolve = (value: unknown): void => {
      if (isResolved) return;
      isResolved = true;
      this.#resolve(value);
    };
    try {
      executor(resolve, reject);
    } catch (error) {
      reject(error);
    }
  }

  /** Fulfills the promise with `value`, or adopts the state of `value` if it is a thenable. */
  #resolve(value: unknown): void {
    const { loop, realm } = this.#class;
    if (value === this)
      return this.#settle('rejected', new realm.TypeError('Chaining cycle detected for promise #<Promise>'));
    if ((typeof value !== 'object' || value === null) && typeof value !== 'function')
      return this.#settle('fulfilled', value);
    try {
      const { then } = value as { readonly then?: unknown };
      if (typeof then !== 'function') return this.#settle('fulfilled', value);
      // The spec calls a thenable's `then` in a job of its own. Programs can observe that order.
      loop.queueMicrotask(() =>
        this.#runExecutor((resolve, reject) => Reflect.apply(then, value, [resolve, reject])),
      );
    } catch (error) {
      this.#settle('rejected', error);
    }
  }

  #settle(state: 'fulfilled' | 'rejected', value: unknown): void {
    this.#state = state;
    this.#value = value;
    if (state === 'rejected' && !this.#isHandled) this.#class.loop.addRejection(this);
    const reactions = this.#reactions;
    this.#reactions = NO_REACTIONS;
    for (const reaction of reactions) this.#scheduleReaction(reaction);
  }

  #scheduleReaction({ onFulfilled, onRejected, result }: Reaction): void {
    const [state, value] = [this.#state, this.#value];
    const handler = state === 'fulfilled' ? onFulfilled : onRejected;
    this.#class.loop.queueMicrotask(() => {
      // Without a handler, the outcome passes through to the derived promise.
      if (typeof handler !== 'function')
        return state === 'fulfilled' ? result.#resolve(value) : result.#settle('rejected', value);
      try {
        result.#resolve(handler(value));
      } catch (error) {
        result.#settle('rejected', error);
      }
    });
  }
}

/** Wraps a value in a promise of `promiseClass`, as `await` does. */
export const resolvePromise = NodePromise.from;
