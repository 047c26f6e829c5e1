import { CustomProtocolError, NEVER_TRUE } from '../custom-protocol-error.ts';
import type { EventLoop } from './event-loop.ts';
import { formatValue } from './format-value.ts';

const NAME_EXPECTED = 'the first argument is the name of the condition, such as "one leader"';

/**
 * Validates the arguments of `always`, and returns whether the condition holds.
 * @throws CustomProtocolError if the name is not a string, or if the condition is a function or a promise,
 * either of which would always be truthy
 */
export function evaluateAlways(name: unknown, condition: unknown): boolean {
  if (typeof name !== 'string')
    throw new CustomProtocolError(`always(${formatValue(name)}, …): ${NAME_EXPECTED}`);
  requireNotPromise(`always ${name}`, condition);
  if (typeof condition === 'function')
    throw new CustomProtocolError(
      `always ${name}: the condition is a function; allowed: its result, true or false`,
    );
  return Boolean(condition);
}

/**
 * Validates the arguments of `eventually`, and returns the predicate to poll.
 * @throws CustomProtocolError if the name is not a string or the condition is not a function
 */
export function createEventuallyPredicate(name: unknown, condition: unknown): () => boolean {
  if (typeof name !== 'string')
    throw new CustomProtocolError(`eventually(${formatValue(name)}, …): ${NAME_EXPECTED}`);
  if (typeof condition !== 'function')
    throw new CustomProtocolError(
      `eventually ${name}: the condition is ${formatValue(condition)}; allowed: a function that returns true or false`,
    );
  return () => {
    const result: unknown = condition();
    requireNotPromise(`eventually ${name}`, result);
    return Boolean(result);
  };
}

/** The name under which a promise that has settled counts as a passed assertion. */
export const SETTLES_NAME = 'a promise settles';

/**
 * Validates the argument of `settles`, and calls what `begin` returns once it has settled.
 * @throws CustomProtocolError if it is no promise, which would always pass
 */
export function watchSettling<T>(promise: T, begin: () => () => void): T {
  const { then } = (promise ?? {}) as Partial<PromiseLike<unknown>>;
  if (typeof then !== 'function')
    throw new CustomProtocolError(
      `settles(${formatValue(promise)}): allowed: a promise, as in settles(call())`,
    );
  const onSettled = begin();
  then.call(promise, onSettled, onSettled);
  return promise;
}

/** Implements `settles` as an `eventually`, for code whose run cannot be made longer. */
export function expectSettling<T>(promise: T, expect: (condition: () => boolean, error: Error) => void): T {
  return watchSettling(promise, () => {
    let hasSettled = false;
    expect(
      () => hasSettled,
      new CustomProtocolError('settles: the promise never settled', { kind: 'liveness' }),
    );
    return () => {
      hasSettled = true;
    };
  });
}

function requireNotPromise(assertion: string, result: unknown): void {
  if (typeof result === 'object' && result !== null && 'then' in result)
    throw new CustomProtocolError(
      `${assertion}: the condition is a promise; allowed: true or false, so await it first`,
    );
}

/**
 * Creates the assertions that custom protocols import from `orrery-sim`: `always` (must hold whenever it is
 * reached), `sometimes` (should be reached in some run) and `eventually` (must become true before the run
 * ends).
 */
export function defineAssertions(loop: EventLoop) {
  return {
    always: (name: string, condition: unknown): void => {
      if (!evaluateAlways(name, condition))
        throw new CustomProtocolError(`always ${name}: the condition is false`);
      loop.node.assertions.recordPassed(name);
    },
    sometimes: (name: string): void => loop.node.assertions.recordReached(name),
    settles: <T>(promise: T): T =>
      expectSettling(promise, (condition, error) => loop.node.assertions.expectEventually(condition, error)),
    eventually: (name: string, condition: () => unknown): void =>
      // The error is thrown only if the run ends first, but created now, so that its stack points to the
      // call.
      loop.node.assertions.expectEventually(
        createEventuallyPredicate(name, condition),
        new CustomProtocolError(`eventually ${name}: ${NEVER_TRUE}`, { kind: 'liveness' }),
      ),
  };
}
