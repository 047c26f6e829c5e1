import type { Json } from '../../lib/json.ts';
import type { History } from '../history/history.ts';
import { ABSENT } from '../history/value-table.ts';
import { isReadOnly, MISMATCH, verbCode } from '../history/verb.ts';
import type { CreateSpecification, Specification } from './specification.ts';
import { IMPOSSIBLE } from './specification.ts';

/**
 * Returns the sequential specification of a register with `read`, `write` and `cas`, for the linearizability
 * search. The state is the `ValueTable` number of the current value. `get` and `put` work as `read` and
 * `write`, so this also covers a store key that uses nothing else.
 * @param initial the initial value; undefined if the key starts out missing
 */
export function createRegister(initial: Json | undefined): CreateSpecification {
  return (history) => createRegisterFrom(history, findInitialValue(history, initial));
}

/** Returns the value that keys start with: `initial` for registers, and undefined (missing) in a store. */
export function getStartingValue({ family }: History, initial: Json): Json | undefined {
  return family === 'store' ? undefined : initial;
}

/**
 * Returns the `ValueTable` number of `initial`, or an unused number if that value never occurs in the
 * history.
 */
export function findInitialValue(history: History, initial: Json | undefined): number {
  if (initial === undefined) return ABSENT;
  const knownNumber = history.values.find(initial);
  return knownNumber === ABSENT ? history.values.size : knownNumber;
}

function createRegisterFrom(history: History, initial: number): Specification {
  const { verb, observed, written } = history;
  return {
    initial,
    writesReplaceState: true,
    stateIsValue: true,
    step(state, id) {
      const code = verb[id] ?? 0;
      // A refused `cas` is legal only if the register does not hold the value that it expected.
      if (code === MISMATCH) return observed[id] === state ? IMPOSSIBLE : state;
      if (isReadOnly(code)) return observed[id] === state ? state : IMPOSSIBLE;
      if (code === verbCode.cas && observed[id] !== state) return IMPOSSIBLE;
      return written[id] ?? IMPOSSIBLE;
    },
  };
}
