import type { EventLoop } from './event-loop.ts';
import { NodePromise } from './node-promise.ts';
import type { Realm } from './realm.ts';

type PromiseClass = typeof NodePromise;
type Values = Iterable<unknown>;
type AnyFunction = (...args: unknown[]) => unknown;

/** Creates one program's `Promise`: a `NodePromise` on its event loop, with the standard static methods. */
export function definePromise(loop: EventLoop, realm: Realm): PromiseClass {
  const SimulatedPromise = class extends NodePromise {
    static override readonly loop = loop;
    static override readonly realm = realm;
    static override readonly name = 'Promise';
  };
  // These methods use `this`, so that they also work on the program's own subclasses.
  return Object.assign(SimulatedPromise, {
    resolve(this: PromiseClass, value?: unknown) {
      return NodePromise.from(this, value);
    },
    reject(this: PromiseClass, reason?: unknown) {
      return new this((_, reject) => reject(reason));
    },
    try(this: PromiseClass, callback: AnyFunction, ...args: unknown[]) {
      return new this((resolve) => resolve(callback(...args)));
    },
    withResolvers(this: PromiseClass) {
      let resolvers = {};
      const promise = new this((resolve, reject) => {
        resolvers = { resolve, reject };
      });
      return { promise, ...resolvers };
    },
    race(this: PromiseClass, values: Values) {
      return new this((resolve, reject) => {
        for (const value of values) NodePromise.from(this, value).then(resolve, reject);
      });
    },
    all(this: PromiseClass, values: Values) {
      return new this((resolve, reject) =>
        collect(this, values, resolve, (promise, setResult) => promise.then(setResult, reject)),
      );
    },
    allSettled(this: PromiseClass, values: Values) {
      return new this((resolve) =>
        collect(this, values, resolve, (promise, setResult) =>
          promise.then(
            (value) => setResult({ status: 'fulfilled', value }),
            (reason) => setResult({ status: 'rejected', reason }),
          ),
        ),
      );
    },
    // The mirror image of `all`: it collects rejections, and the first fulfillment wins.
    any(this: PromiseClass, values: Values) {
      return new this((resolve, reject) => {
        const rejectWithAll = (reasons: unknown[]): void =>
          reject(new realm.AggregateError(reasons, 'All promises were rejected'));
        collect(this, values, rejectWithAll, (promise, setResult) => promise.then(resolve, setResult));
      });
    },
  });
}

/**
 * The shared part of `all`, `allSettled` and `any`. Calls `subscribe` for each value, and calls `onComplete`
 * with the results in input order once every `setResult` has been called.
 */
function collect(
  promiseClass: PromiseClass,
  values: Values,
  onComplete: (results: unknown[]) => void,
  subscribe: (promise: NodePromise, setResult: (result: unknown) => void) => void,
): void {
  const results = new promiseClass.realm.Array<unknown>();
  // Starts at 1, so that `onComplete` cannot fire before the loop has finished.
  let pendingCount = 1;
  let inputCount = 0;
  const finishOne = (): void => {
    pendingCount -= 1;
    if (pendingCount === 0) onComplete(results);
  };
  for (const value of values) {
    const index = inputCount;
    inputCount += 1;
    pendingCount += 1;
    subscribe(NodePromise.from(promiseClass, value), (result) => {
      results[index] = result;
      finishOne();
    });
  }
  finishOne();
}
