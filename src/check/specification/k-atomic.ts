import { assert, must } from '../../lib/assert.ts';
import type { Json } from '../../lib/json.ts';
import type { History } from '../history/history.ts';
import { isBlindWrite, isReadOnly } from '../history/verb.ts';
import { findInitialValue } from './register.ts';
import type { CreateSpecification, Specification } from './specification.ts';
import { IMPOSSIBLE } from './specification.ts';

/**
 * Returns the sequential specification of a k-atomic register, whose reads may return any of the last k
 * values written. With k = 1 this is an ordinary register. Supports only reads and writes. Each state stands
 * for a tuple of the last k values, newest first.
 * Source: Aiyer, Alvisi, Bazzi, On the availability of non-strict quorum systems, DISC 2005.
 */
export function createKAtomicRegister(k: number, initial: Json | undefined): CreateSpecification {
  return (history) => createKAtomicFrom(history, k, findInitialValue(history, initial));
}

/** Like `createKAtomicRegister`, but for a given history, and `initial` is a number in `history.values`. */
export function createKAtomicFrom(history: History, k: number, initial: number): Specification {
  assert(Number.isInteger(k) && k > 0, 'k counts values');
  const tuples: (readonly number[])[] = [];
  const stateByTuple = new Map<string, number>();
  const findOrAddState = (tuple: readonly number[]): number => {
    const tupleKey = tuple.join(' ');
    const knownState = stateByTuple.get(tupleKey);
    if (knownState !== undefined) return knownState;
    const state = tuples.push(tuple) - 1;
    stateByTuple.set(tupleKey, state);
    return state;
  };
  return {
    initial: findOrAddState([initial]),
    writesReplaceState: false,
    stateIsValue: false,
    step(state, id) {
      const tuple = must(tuples[state], 'state of a k-atomic register');
      const verb = history.verb[id] ?? 0;
      if (isReadOnly(verb)) return tuple.includes(history.observed[id] ?? 0) ? state : IMPOSSIBLE;
      assert(isBlindWrite(verb), 'k-atomicity is only defined for reads and writes');
      return findOrAddState([history.written[id] ?? 0, ...tuple].slice(0, k));
    },
  };
}
