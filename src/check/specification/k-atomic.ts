import { assert, must } from '../../base/lib/assert.ts';
import { getOrAddNumber } from '../collections.ts';
import type { History } from '../history/history.ts';
import { isBlindWrite, isReadOnly } from '../history/verb.ts';
import { IMPOSSIBLE, type Specification } from './specification.ts';

/**
 * Returns the sequential specification of a k-atomic register, whose reads may return any of the last k
 * values written. With k = 1 this is an ordinary register. Supports only reads and writes. Each state stands
 * for a tuple of the last k values, newest first, as numbers in `history.values`.
 * Source: Aiyer, Alvisi, Bazzi, On the availability of non-strict quorum systems, DISC 2005.
 */
export function createKAtomicRegister(history: History, k: number, initialNumber: number): Specification {
  assert(Number.isInteger(k) && k > 0, 'k must be a positive integer');
  const tuples: (readonly number[])[] = [];
  const stateByTuple = new Map<string, number>();
  const findOrAddState = (tuple: readonly number[]): number => {
    const state = getOrAddNumber(stateByTuple, tuple.join(' '));
    tuples[state] ??= tuple;
    return state;
  };
  return {
    initial: findOrAddState([initialNumber]),
    writesReplaceState: false,
    stateIsValue: false,
    step(state, operationId) {
      const tuple = must(tuples[state], 'state of a k-atomic register');
      const verb = history.verb[operationId] ?? 0;
      if (isReadOnly(verb)) return tuple.includes(history.observed[operationId] ?? 0) ? state : IMPOSSIBLE;
      assert(isBlindWrite(verb), 'k-atomicity is only defined for reads and writes');
      return findOrAddState([history.written[operationId] ?? 0, ...tuple].slice(0, k));
    },
  };
}
