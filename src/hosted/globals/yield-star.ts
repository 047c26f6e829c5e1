import type { Awaited } from './async-generator.ts';
import type { NodePromise } from './node-promise.ts';

type Method = 'next' | 'throw' | 'return';
type AnyIterator = Readonly<Partial<Record<Method, (input?: unknown) => unknown>>>;
type AwaitedClass = new (value: unknown, isFromYieldStar?: unknown) => Awaited;

interface AnyIterable {
  readonly [Symbol.asyncIterator]?: () => AnyIterator;
  readonly [Symbol.iterator]?: () => AnyIterator;
}

/**
 * Returns the helper that implements `yield*` in an async generator that was compiled to a plain generator.
 * See ECMA-262, "YieldExpression".
 *
 * The helper wraps the async iterable in a synchronous iterator that takes two calls per element. The first
 * calls the inner iterator and yields an `Await` marker. The second receives the awaited result and passes it
 * on.
 */
export function defineYieldStar(promiseClass: typeof NodePromise) {
  return (Await: AwaitedClass, iterable: AnyIterable): Iterable<unknown> => {
    const innerIterator = iterable[Symbol.asyncIterator]?.() ?? toAsyncIterator(promiseClass, iterable);
    let isAwaiting = false;
    const createMethod = (method: Method) => (input: unknown) => {
      isAwaiting = !isAwaiting;
      const isFromYieldStar = true;
      if (isAwaiting)
        return { done: false, value: new Await(innerIterator[method]?.(input), isFromYieldStar) };
      // The second call: `input` is the inner iterator's awaited result, or the reason why it rejected.
      if (method === 'throw') throw input;
      return input;
    };
    const next = createMethod('next');
    const iterator = {
      next,
      // If the inner iterator has no `throw`, the error is thrown in the outer generator.
      throw: innerIterator.throw === undefined ? (error: unknown) => raise(error) : createMethod('throw'),
      ...(innerIterator.return === undefined ? {} : { return: createMethod('return') }),
    };
    return { [Symbol.iterator]: () => iterator as Iterator<unknown> };
  };
}

function raise(error: unknown): never {
  throw error;
}

/**
 * Adapts a synchronous iterable by awaiting each of its values. See ECMA-262, "Async-from-Sync Iterator
 * Objects".
 */
function toAsyncIterator(promiseClass: typeof NodePromise, iterable: AnyIterable): AnyIterator {
  const innerIterator = (iterable[Symbol.iterator] as () => Iterator<unknown>).call(iterable);
  const createMethod = (method: Method) => (input: unknown) => {
    const { done, value }: IteratorResult<unknown> = Reflect.apply(
      innerIterator[method] as () => never,
      innerIterator,
      [input],
    );
    return promiseClass.from(promiseClass, value).then((result) => ({ value: result, done }));
  };
  return {
    next: createMethod('next'),
    ...(innerIterator.throw && { throw: createMethod('throw') }),
    ...(innerIterator.return && { return: createMethod('return') }),
  };
}
