import type { AwaitMarker } from './async-generator.ts';
import { type NodePromise, resolvePromise } from './node-promise.ts';

type Method = 'next' | 'throw' | 'return';
type AnyIterator = Readonly<Partial<Record<Method, (input?: unknown) => unknown>>>;
type MarkerClass = new (value: unknown, isFromYieldStar: boolean) => AwaitMarker;

interface AnyIterable {
  readonly [Symbol.asyncIterator]?: () => AnyIterator;
  readonly [Symbol.iterator]?: () => AnyIterator;
}

/**
 * Returns the replacement for esbuild's helper `__yieldStar`, which implements `yield*` in an async generator
 * that was compiled to a plain generator. See ECMA-262, "YieldExpression".
 *
 * The helper wraps the async iterable in a synchronous iterator that takes two calls per element. The first
 * calls the inner iterator and yields an `AwaitMarker`. The second receives the awaited result and passes it
 * on.
 */
export function defineYieldStar(promiseClass: typeof NodePromise) {
  return (markerClass: MarkerClass, iterable: AnyIterable): Iterable<unknown> => {
    const innerIterator = iterable[Symbol.asyncIterator]?.() ?? toAsyncIterator(promiseClass, iterable);
    let isAwaiting = false;
    const forward = (method: Method) => (input: unknown) => {
      isAwaiting = !isAwaiting;
      // The flag keeps the outer generator from awaiting the element a second time.
      if (isAwaiting)
        return {
          done: false,
          value: new markerClass(innerIterator[method]?.(input), /* isFromYieldStar */ true),
        };
      // The second call: `input` is the inner iterator's awaited result, or the reason why it rejected.
      if (method === 'throw') throw input;
      return input;
    };
    // If the inner iterator has no `throw`, the error is thrown in the outer generator.
    const rethrow = (error: unknown): never => {
      throw error;
    };
    const iterator = {
      next: forward('next'),
      throw: innerIterator.throw === undefined ? rethrow : forward('throw'),
      ...(innerIterator.return === undefined ? {} : { return: forward('return') }),
    };
    return { [Symbol.iterator]: () => iterator as Iterator<unknown> };
  };
}

/** Adapts a synchronous iterable by awaiting each value. See ECMA-262, "Async-from-Sync Iterator Objects". */
function toAsyncIterator(promiseClass: typeof NodePromise, iterable: AnyIterable): AnyIterator {
  const innerIterator = (iterable[Symbol.iterator] as () => Iterator<unknown>).call(iterable);
  const awaitResultOf = (method: Method) => (input: unknown) => {
    const { done, value } = (innerIterator[method] as (input: unknown) => IteratorResult<unknown>)(input);
    return resolvePromise(promiseClass, value).then((result) => ({ value: result, done }));
  };
  return {
    next: awaitResultOf('next'),
    ...(innerIterator.throw && { throw: awaitResultOf('throw') }),
    ...(innerIterator.return && { return: awaitResultOf('return') }),
  };
}
