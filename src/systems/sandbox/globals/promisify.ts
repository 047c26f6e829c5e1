import type { EventLoop } from './event-loop.ts';
import { type NodePromise, resolvePromise } from './node-promise.ts';

/** `util.promisify.custom`: the property under which a function can provide its own promisified version. */
export const PROMISIFIED = Symbol.for('nodejs.util.promisify.custom');

type Callback = (error: unknown, value?: unknown) => void;
type AnyFunction = (...args: unknown[]) => unknown;

/** Creates `util.promisify` for simulated programs. The wrapped functions return simulated promises. */
export function definePromisify(promiseClass: typeof NodePromise) {
  const promisify = (original: AnyFunction & { readonly [PROMISIFIED]?: unknown }): unknown =>
    original[PROMISIFIED] ??
    function (this: unknown, ...args: unknown[]) {
      return new promiseClass((resolve, reject) => {
        const callback: Callback = (error, value) => (error ? reject(error) : resolve(value));
        Reflect.apply(original, this, [...args, callback]);
      });
    };
  return Object.assign(promisify, { custom: PROMISIFIED });
}

/** Creates `util.callbackify`. As in Node, the callback runs through `process.nextTick`. */
export function defineCallbackify(loop: EventLoop, promiseClass: typeof NodePromise) {
  return (original: AnyFunction) =>
    function (this: unknown, ...args: unknown[]): void {
      const callback = args.pop() as Callback;
      resolvePromise(promiseClass, Reflect.apply(original, this, args)).then(
        (value) => loop.queueNextTick(() => callback(null, value)),
        (reason) => loop.queueNextTick(() => callback(reason)),
      );
    };
}
