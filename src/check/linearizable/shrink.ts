import { must } from '../../lib/assert.ts';
import type { Specification } from '../specification/specification.ts';
import type { Dependencies } from './dependencies.ts';
import { findDependencies } from './dependencies.ts';
import { Search } from './search.ts';
import type { SubHistory } from './sub-history.ts';
import { selectOperations, truncateAt } from './sub-history.ts';

/** The steps of a search are limited by the number of operations: this many for each, and some for any search. */
const STEPS_PER_OPERATION = 64;
const BASE_STEPS = 4096;
/** Maximum size of the cache of a search: 16 MiB. */
const MAX_WORDS = 1 << 22;
/** Counted for each trial besides its operations, so that many small trials end, too. */
const TRIAL_COST = 64;

/**
 * Finds a small part of a sub-history that is not linearizable either, by delta debugging. Leaves out runs of operations,
 * from halves down to single ones, as long as the rest still fails. Unless the steps ran out, no single operation can be
 * left out of the result.
 * @param subHistory must be known not to be linearizable
 */
export function shrink(
  subHistory: SubHistory,
  specification: Specification,
  steps: number,
  dependencies: Dependencies = findDependencies(subHistory),
): SubHistory {
  let current = subHistory;
  let remainingSteps = steps;
  for (let size = Math.max(1, subHistory.ids.length >>> 1); ; ) {
    const previousLength = current.ids.length;
    for (let start = 0; start < current.ids.length && remainingSteps > 0; ) {
      const trial = removeOperations(current, dependencies, start, start + size);
      remainingSteps -= trial.ids.length + TRIAL_COST;
      const failingPart = findFailingPart(trial, specification);
      if (failingPart === undefined) start += size;
      else current = failingPart;
    }
    if (remainingSteps <= 0 || (size === 1 && current.ids.length === previousLength)) return current;
    size = Math.max(1, Math.min(size >>> 1, current.ids.length >>> 1));
  }
}

/** The part of a trial that is not linearizable; `undefined` if the search found none. */
function findFailingPart(trial: SubHistory, specification: Specification): SubHistory | undefined {
  if (trial.ids.length === 0) return undefined;
  const search = new Search(trial, specification, { maxWords: MAX_WORDS });
  const result = search.run(STEPS_PER_OPERATION * trial.ids.length + BASE_STEPS);
  return result === 'broken' ? truncateAt(trial, search.furthest) : undefined;
}

/** Leaves out the operations at positions `from` ≤ i < `to`, and all that depend on one of them. */
function removeOperations(
  subHistory: SubHistory,
  dependencies: Dependencies,
  from: number,
  to: number,
): SubHistory {
  const { ids } = subHistory;
  const removed = new Uint8Array(ids.length);
  const missingConditions = new Set<number>();
  const remove = (position: number): void => {
    removed[position] = 1;
    for (const condition of must(dependencies.provides.get(ids[position] ?? -1), 'provided conditions'))
      missingConditions.add(condition);
  };
  for (let i = from; i < to && i < ids.length; i++) remove(i);
  for (let previousSize = -1; previousSize !== missingConditions.size; ) {
    previousSize = missingConditions.size;
    for (let i = 0; i < ids.length; i++) {
      if (
        removed[i] === 0 &&
        dependencies.requires.get(ids[i] ?? -1)?.some((condition) => missingConditions.has(condition))
      )
        remove(i);
    }
  }
  return selectOperations(subHistory, (i) => removed[i] === 0);
}

/** The longest order of the operations that a short search without looking ahead finds. */
export function findLongestOrder(subHistory: SubHistory, specification: Specification): Int32Array {
  const search = new Search(subHistory, specification, { maxWords: MAX_WORDS, looksAhead: false });
  search.run(STEPS_PER_OPERATION * subHistory.ids.length + BASE_STEPS);
  return search.longest;
}
