import type { Json } from '../../base/lib/json.ts';
import type { History } from '../history/history.ts';
import { ABSENT } from '../history/value-table.ts';
import { isReadOnly, MISMATCH, verbCode } from '../history/verb.ts';
import { type CreateSpecification, IMPOSSIBLE } from './specification.ts';

/**
 * Returns the sequential specification of a register with `read`, `write` and `cas`, for the linearizability
 * search. The state is the `ValueTable` number of the current value. `get` and `put` work as `read` and
 * `write`, so this also covers a key of a key-value store that uses nothing else.
 */
export function createRegister(initial: Json): CreateSpecification {
  return (history) => {
    const { verb, observed, written } = history;
    return {
      initial: findInitialNumber(history, initial),
      writesReplaceState: true,
      stateIsValue: true,
      step(state, operationId) {
        const code = verb[operationId] ?? 0;
        // A refused `cas` is legal only if the register does not hold the value that it expected.
        if (code === MISMATCH) return observed[operationId] === state ? IMPOSSIBLE : state;
        if (isReadOnly(code)) return observed[operationId] === state ? state : IMPOSSIBLE;
        if (code === verbCode.cas && observed[operationId] !== state) return IMPOSSIBLE;
        return written[operationId] ?? IMPOSSIBLE;
      },
    };
  };
}

/**
 * Returns the `ValueTable` number that keys start with. Keys of a key-value store start out missing, and
 * registers with `initial`, which gets an unused number if it never occurs in the history.
 */
export function findInitialNumber({ family, values }: History, initial: Json): number {
  if (family === 'store') return ABSENT;
  const knownNumber = values.find(initial);
  return knownNumber === ABSENT ? values.size : knownNumber;
}
