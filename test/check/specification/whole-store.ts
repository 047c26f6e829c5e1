import { must } from '../../../src/base/lib/assert.ts';
import type { History } from '../../../src/check/history/history.ts';
import type { SearchResult } from '../../../src/check/linearizable/round-robin.ts';
import { defaultBudget, searchRoundRobin } from '../../../src/check/linearizable/round-robin.ts';
import { createSubHistory } from '../../../src/check/linearizable/sub-history.ts';
import { removeUnreadOpenWrites } from '../../../src/check/linearizable/unread-writes.ts';
import type { CreateSpecification, Specification } from '../../../src/check/specification/specification.ts';
import { IMPOSSIBLE } from '../../../src/check/specification/specification.ts';

/**
 * Searches for a linearization of all keys as one object. Linearizability is local (Herlihy and Wing 1990,
 * theorem 1), so the result must agree with the cheaper check of each key on its own.
 * @param createKey creates the specification of a single key
 */
export function searchWholeStore(history: History, createKey: CreateSpecification): SearchResult {
  const allIds = Int32Array.from({ length: history.size }, (_, id) => id);
  const part = removeUnreadOpenWrites(createSubHistory(history, allIds));
  return searchRoundRobin([part], combineKeys(history, createKey(history)), defaultBudget);
}

function combineKeys(history: History, keySpecification: Specification): Specification {
  const states: (readonly number[])[] = [];
  const numbers = new Map<string, number>();
  const steps = new Map<number, number>();
  const findOrAddState = (parts: readonly number[]): number => {
    const name = parts.join(' ');
    const knownResult = numbers.get(name);
    if (knownResult !== undefined) return knownResult;
    const number = states.push(parts) - 1;
    numbers.set(name, number);
    return number;
  };
  const initial = findOrAddState(history.keys.map(() => keySpecification.initial));
  return {
    initial,
    writesReplaceState: false,
    stateIsValue: false,
    step(state, id) {
      const pair = state * history.size + id;
      const knownResult = steps.get(pair);
      if (knownResult !== undefined) return knownResult;
      const parts = must(states[state], 'state of the store');
      const key = must(history.key[id], 'key of an operation');
      const next = keySpecification.step(must(parts[key], 'state of a key'), id);
      const nextStore = next === IMPOSSIBLE ? IMPOSSIBLE : findOrAddState(parts.with(key, next));
      steps.set(pair, nextStore);
      return nextStore;
    },
  };
}
