import { must } from '../../../lib/assert.ts';
import type { Json } from '../../../lib/json.ts';
import { collectDependencies } from '../../linearizable/dependencies.ts';
import type { Budget } from '../../linearizable/round-robin.ts';
import { searchRoundRobin } from '../../linearizable/round-robin.ts';
import { shrink } from '../../linearizable/shrink.ts';
import { createSubHistory, truncateAt } from '../../linearizable/sub-history.ts';
import type { ClientOperation } from '../../operation.ts';
import { undecided } from '../../verdict.ts';
import type { ModelVerdict, ObjectHistory } from '../object-model.ts';
import { createBrokenVerdict } from '../verdicts.ts';
import { toColumns } from './columns.ts';
import type { SequentialObject } from './numbered-states.ts';
import { NumberedStates } from './numbered-states.ts';

/** The properties of an object that the search and the shrinking of its witness need besides its steps. */
export interface SearchedObject<State> extends SequentialObject<State> {
  /** Whether the operation never changes the object. If its result is unknown, it can be ignored. */
  isRead(operation: ClientOperation): boolean;
  /** Operations with the same effect return the same value, whichever process called them. */
  describeEffect(operation: ClientOperation): Json;
  /** The conditions that the operation requires, and those that it may provide: see `Dependencies`. */
  listRequired(operation: ClientOperation): readonly string[];
  listProvided(operation: ClientOperation): readonly string[];
}

/** Enough for a few seconds. Each step may create a new state, which is slower than a step between numbered states. */
const SEARCH_BUDGET: Budget = { steps: 5_000_000, words: 1 << 24 };

/** Maximum number of operations that are examined while a witness is reduced. */
const SHRINK_BUDGET = 200_000;

/** Checks whether every object is linearizable. They are searched in turns, within one budget. */
export function searchObjects<State>(
  objects: readonly ObjectHistory[],
  object: SearchedObject<State>,
  budget: Budget = SEARCH_BUDGET,
): ModelVerdict {
  const operations = objects.flat();
  const history = toColumns(operations, 'register', (operation) =>
    object.isRead(operation) ? { verb: 'read' } : { verb: 'cas', written: object.describeEffect(operation) },
  );
  let firstId = 0;
  const parts = objects.map(({ length }) => {
    const ids = Int32Array.from({ length }, (_, index) => firstId + index);
    firstId += length;
    return createSubHistory(history, ids);
  });
  const states = new NumberedStates(object, operations);
  const result = searchRoundRobin(parts, states, budget);
  if (result.kind !== 'broken') return result;
  if (states.isFull) return undecided('not decided: the object has too many states to keep');
  const part = truncateAt(must(parts[result.part], 'broken object'), result.furthest);
  const getOperation = (id: number): ClientOperation => must(operations[id], 'operation');
  const dependencies = collectDependencies(
    part,
    (id) => object.listRequired(getOperation(id)),
    (id) => object.listProvided(getOperation(id)),
  );
  const shrunk = shrink(part, states, SHRINK_BUDGET, dependencies);
  const why = 'no order of these operations explains their results';
  return createBrokenVerdict('not linearizable', why, Array.from(shrunk.ids, getOperation));
}
