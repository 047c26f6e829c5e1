import { AsyncQueue } from './async-queue.ts';
import type { AbortSignal } from './define-abort.ts';
import { formatValue, getClassName } from './format-value.ts';
import type { NodePromise } from './node-promise.ts';
import { createAbortError, failOnAbort } from './timer-promises.ts';

type Listener = (...args: unknown[]) => unknown;
type EventName = string | symbol;

/**
 * Listeners are stored outside the emitters, because legacy code mixes `EventEmitter` methods into objects
 * that its constructor never initialized.
 */
const listenersByEmitter = new WeakMap<object, Map<EventName, readonly Listener[]>>();
/** The original listener of each wrapper that `once` created. */
const originalListeners = new WeakMap<Listener, Listener>();

const DEFAULT_MAX_LISTENERS = 10;

/** A reimplementation of Node's `EventEmitter`, since simulated programs also have to run in a browser. */
class Emitter {
  on(name: EventName, listener: Listener): this {
    return addListener(this, name, listener, 'push');
  }

  prependListener(name: EventName, listener: Listener): this {
    return addListener(this, name, listener, 'unshift');
  }

  once(name: EventName, listener: Listener): this {
    return addListener(this, name, wrapOnce(this, name, listener), 'push');
  }

  prependOnceListener(name: EventName, listener: Listener): this {
    return addListener(this, name, wrapOnce(this, name, listener), 'unshift');
  }

  off(name: EventName, listener: Listener): this {
    const listeners = getListeners(this).get(name) ?? [];
    // As in Node, if a listener was added several times, the latest instance is removed.
    const index = listeners.findLastIndex(
      (existing) => existing === listener || originalListeners.get(existing) === listener,
    );
    if (index === -1) return this;
    const remaining = listeners.toSpliced(index, 1);
    if (remaining.length > 0) getListeners(this).set(name, remaining);
    else getListeners(this).delete(name);
    if (name !== 'removeListener') this.emit('removeListener', name, listener);
    return this;
  }

  /** Removes the newest first. `removeListener` listeners go last, so that they see every other removal. */
  removeAllListeners(name?: EventName): this {
    const names =
      name === undefined ? this.eventNames().filter((eventName) => eventName !== 'removeListener') : [name];
    for (const eventName of names)
      for (const listener of this.rawListeners(eventName).toReversed()) this.off(eventName, listener);
    if (name === undefined) getListeners(this).clear();
    return this;
  }

  emit(name: EventName, ...args: unknown[]): boolean {
    const listeners = getListeners(this).get(name) ?? [];
    if (listeners.length === 0 && name === 'error') throw toUnhandledError(args[0]);
    for (const listener of [...listeners]) Reflect.apply(listener, this, args);
    return listeners.length > 0;
  }

  eventNames(): readonly EventName[] {
    return [...getListeners(this).keys()];
  }

  listeners(name: EventName): readonly Listener[] {
    return this.rawListeners(name).map((listener) => originalListeners.get(listener) ?? listener);
  }

  rawListeners(name: EventName): readonly Listener[] {
    return [...(getListeners(this).get(name) ?? [])];
  }

  listenerCount(name: EventName): number {
    return this.rawListeners(name).length;
  }

  /** A no-op: in Node the limit only triggers a warning, which is not simulated. */
  setMaxListeners(): this {
    return this;
  }

  getMaxListeners(): number {
    return DEFAULT_MAX_LISTENERS;
  }
}

/** Returns what to throw for an `error` event without a listener: the value itself if it is an error. */
function toUnhandledError(value: unknown): unknown {
  return getClassName(value) === 'Error'
    ? value
    : Object.assign(new Error(`Unhandled error. (${formatValue(value)})`), {
        code: 'ERR_UNHANDLED_ERROR',
        context: value,
      });
}

function getListeners(emitter: Emitter): Map<EventName, readonly Listener[]> {
  return listenersByEmitter.getOrInsertComputed(emitter, () => new Map());
}

function addListener<T extends Emitter>(
  emitter: T,
  name: EventName,
  listener: Listener,
  method: 'push' | 'unshift',
): T {
  if (typeof listener !== 'function')
    throw new TypeError(`The "listener" argument must be of type function. Received ${typeof listener}`);
  const listenersByName = getListeners(emitter);
  if (listenersByName.has('newListener'))
    emitter.emit('newListener', name, originalListeners.get(listener) ?? listener);
  const listeners = [...(listenersByName.get(name) ?? [])];
  listeners[method](listener);
  listenersByName.set(name, listeners);
  return emitter;
}

function wrapOnce(emitter: Emitter, name: EventName, listener: Listener): Listener {
  const wrapper = (...args: unknown[]): unknown => {
    emitter.off(name, wrapper);
    return Reflect.apply(listener, emitter, args);
  };
  originalListeners.set(wrapper, listener);
  return wrapper;
}

interface SignalOption {
  readonly signal?: AbortSignal;
}

/** Adds Node's aliases to `Emitter`, and makes all its methods enumerable. */
function exposeMethods(): void {
  const { on, off } = Emitter.prototype;
  const methods = {
    ...Object.getOwnPropertyDescriptors(Emitter.prototype),
    addListener: { value: on },
    removeListener: { value: off },
  };
  // Legacy code copies the methods with `for...in`, so they have to be enumerable.
  for (const [name, { value }] of Object.entries(methods))
    if (name !== 'constructor')
      Object.defineProperty(Emitter.prototype, name, {
        value,
        enumerable: true,
        writable: true,
        configurable: true,
      });
}

/** `events.once`: resolves to the arguments of the next event, and rejects on `error` or abort. */
function waitForEvent(
  promiseClass: typeof NodePromise,
  emitter: Emitter,
  name: EventName,
  { signal }: SignalOption,
): NodePromise {
  return new promiseClass((resolve, reject) => {
    const removeListeners = (): void => {
      emitter.off(name, onEvent);
      emitter.off('error', onError);
      signal?.removeEventListener('abort', onAbort);
    };
    const onError = (error: unknown): void => {
      removeListeners();
      reject(error);
    };
    const onEvent = (...args: unknown[]): void => {
      removeListeners();
      resolve(args);
    };
    const onAbort = (): void => signal && onError(createAbortError(promiseClass.realm, signal));
    if (signal?.aborted) return onAbort();
    signal?.addEventListener('abort', onAbort);
    emitter.on(name, onEvent);
    if (name !== 'error') emitter.on('error', onError);
  });
}

/** `events.on`: iterates over the arguments of each event, and throws on `error` or abort. */
function iterateEvents(
  promiseClass: typeof NodePromise,
  emitter: Emitter,
  name: EventName,
  { signal }: SignalOption,
): AsyncQueue {
  const onEvent = (...args: unknown[]): void => events.push(args);
  const onError = (error: unknown): void => events.fail(error);
  const events = new AsyncQueue(promiseClass, () => {
    emitter.off(name, onEvent);
    emitter.off('error', onError);
  });
  emitter.on(name, onEvent);
  if (name !== 'error') emitter.on('error', onError);
  failOnAbort(promiseClass.realm, events, signal);
  return events;
}

/** Creates the `node:events` module. Its `once` and `on` functions return simulated promises. */
export function defineEvents(promiseClass: typeof NodePromise) {
  exposeMethods();
  // Legacy subclasses call `EventEmitter.call(this)`. There is nothing to initialize, so that is a no-op.
  const EventEmitter = new Proxy(Emitter, { apply: () => undefined });
  return Object.assign(EventEmitter, {
    EventEmitter,
    default: EventEmitter,
    defaultMaxListeners: DEFAULT_MAX_LISTENERS,
    getEventListeners: (emitter: Emitter, name: EventName) => emitter.listeners(name),
    listenerCount: (emitter: Emitter, name: EventName) => emitter.listenerCount(name),
    on: (emitter: Emitter, name: EventName, options: SignalOption = {}) =>
      iterateEvents(promiseClass, emitter, name, options),
    once: (emitter: Emitter, name: EventName, options: SignalOption = {}) =>
      waitForEvent(promiseClass, emitter, name, options),
    setMaxListeners: () => {},
  });
}
