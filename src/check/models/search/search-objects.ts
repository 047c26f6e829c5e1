import { must } from '../../../base/lib/assert.ts';
import type { Json } from '../../../base/lib/json.ts';
import { buildDependencies } from '../../linearizable/dependencies.ts';
import { type Budget, searchRoundRobin } from '../../linearizable/round-robin.ts';
import { shrink } from '../../linearizable/shrink.ts';
import { createSubHistory, truncateAt } from '../../linearizable/sub-history.ts';
import type { ClientOperation } from '../../operation.ts';
import { undecided } from '../../verdict.ts';
import type { ModelVerdict, ObjectHistory } from '../object-model.ts';
import { createBrokenVerdict } from '../verdicts.ts';
import { toColumns } from './columns.ts';
import { NumberedStates, type SequentialObject } from './numbered-states.ts';

/** A sequential specification, plus the hints that `searchObjects` needs for pruning and shrinking. */
export interface SearchModel<State> extends SequentialObject<State> {
  /** Returns true if the operation never changes the state. It is then ignored if its outcome is unknown. */
  isRead(operation: ClientOperation): boolean;
  /** Returns a value that is equal for interchangeable operations, whichever process called them. */
  getEffectKey(operation: ClientOperation): Json;
  /** Names what the operation depends on. Shrinking removes it with any operation that provides that. */
  listRequired(operation: ClientOperation): readonly string[];
  /** Names the conditions that the operation may establish. */
  listProvided(operation: ClientOperation): readonly string[];
}

/** A few seconds and 64 MiB. Smaller than the default budget, because each step may allocate a new state. */
const SEARCH_BUDGET: Budget = { steps: 5_000_000, words: 1 << 24 };
/** A long history gets more steps, since its length alone must not leave it undecided. */
const STEPS_PER_OPERATION = 1_000;

/** Budget for shrinking a counterexample, in operations examined. */
const SHRINK_BUDGET = 200_000;

/**
 * Checks linearizability for models with arbitrary state, by adapting them to the search in `linearizable/`.
 * @param histories one history per object; all of them share the budget
 */
export function searchObjects<State>(
  histories: readonly ObjectHistory[],
  model: SearchModel<State>,
  budget?: Budget,
): ModelVerdict {
  const operations = histories.flat();
  // The search needs only to tell reads from other operations, so encode all others as `cas`.
  const history = toColumns(operations, 'register', (operation) =>
    model.isRead(operation) ? { verb: 'read' } : { verb: 'cas', written: model.getEffectKey(operation) },
  );
  let firstId = 0;
  const subHistories = histories.map(({ length }) => {
    const ids = Int32Array.from({ length }, (_, index) => firstId + index);
    firstId += length;
    return createSubHistory(history, ids);
  });
  const states = new NumberedStates(model, operations);
  const steps = Math.max(SEARCH_BUDGET.steps, STEPS_PER_OPERATION * operations.length);
  const result = searchRoundRobin(subHistories, states, budget ?? { ...SEARCH_BUDGET, steps });
  if (result.kind !== 'broken') return result;
  // A full table rejects new states, which the search mistakes for illegal steps.
  if (states.isFull) return undecided('not decided: the object has too many states to keep');
  const part = truncateAt(must(subHistories[result.partIndex], 'broken object'), result.blockingEvent);
  const getOperation = (id: number): ClientOperation => must(operations[id], 'operation');
  const dependencies = buildDependencies(
    part,
    (id) => model.listRequired(getOperation(id)),
    (id) => model.listProvided(getOperation(id)),
  );
  const shrunk = shrink(part, states, SHRINK_BUDGET, dependencies);
  const why = 'no order of these operations explains their results';
  return createBrokenVerdict('not linearizable', why, Array.from(shrunk.ids, getOperation));
}
