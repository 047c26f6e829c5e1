/**
 * Entry point of the linearizability checker. Picks an algorithm for each key and, on a violation, builds a
 * witness: a few operations that contradict each other.
 */
import { must } from '../../base/lib/assert.ts';
import { canonicalJson, type Json } from '../../base/lib/json.ts';
import { type History, type Operation, outcomeCode } from '../history/history.ts';
import type { PartitionedHistory } from '../history/partition.ts';
import { idsOfKey, partitionByKey, partitionHistory, rowsOfKey } from '../history/partition.ts';
import { isReadOnly, verbCode } from '../history/verb.ts';
import { createRegister } from '../specification/register.ts';
import type { CreateSpecification, Specification } from '../specification/specification.ts';
import { createKeySpecification } from '../specification/store-key.ts';
import { broken, createHistoryWitness, type HistoryWitness, type Verdict } from '../verdict.ts';
import { type Budget, defaultBudget, searchRoundRobin } from './round-robin.ts';
import { findLongestOrder, shrink } from './shrink.ts';
import { createSubHistory, type SubHistory, truncateAt } from './sub-history.ts';
import { removeUnreadOpenWrites } from './unread-writes.ts';
import { type RegisterViolation, ZoneChecker } from './zones.ts';

export interface LinearizableOptions {
  /** Initial value of registers. Defaults to `null`. Store keys always start out missing. */
  readonly initial?: Json | undefined;
  readonly budget?: Budget | undefined;
}

/**
 * Checks that every key is linearizable (Herlihy and Wing 1990). Keys whose written values are unique go to
 * the O(n log n) `ZoneChecker`; the rest go to the backtracking `Search`. The verdict depends only on the
 * history and the budget.
 */
export function checkLinearizable(
  history: History,
  options: LinearizableOptions = {},
): Verdict<HistoryWitness> {
  const { initial = null, budget = defaultBudget } = options;
  const partitioned = partitionHistory(history);
  const zones = new ZoneChecker(partitioned, initial);
  const keyIndexesToSearch: number[] = [];
  for (let keyIndex = 0; keyIndex < history.keys.length; keyIndex++) {
    const result = zones.check(keyIndex);
    if (result === 'unsupported') keyIndexesToSearch.push(keyIndex);
    else if (result !== 'holds')
      return broken(explainViolation(history, result, createRegister(initial)(history)));
  }
  return searchKeys(partitioned, keyIndexesToSearch, chooseSpecification(history, initial), budget);
}

function chooseSpecification({ family }: History, initial: Json): CreateSpecification {
  return family === 'store' ? createKeySpecification : createRegister(initial);
}

/** Checks each key against an arbitrary specification, using only the search. */
export function searchLinearizable(
  history: History,
  createSpecification: CreateSpecification,
  budget: Budget,
): Verdict<HistoryWitness> {
  return searchKeys(partitionHistory(history), [...history.keys.keys()], createSpecification, budget);
}

function searchKeys(
  { history, partition, grouped }: PartitionedHistory,
  keyIndexes: readonly number[],
  createSpecification: CreateSpecification,
  budget: Budget,
): Verdict<HistoryWitness> {
  const subHistories = keyIndexes.map((keyIndex) =>
    removeUnreadOpenWrites(createSubHistory(grouped, rowsOfKey(partition, keyIndex))),
  );
  const result = searchRoundRobin(subHistories, createSpecification(grouped), budget);
  if (result.kind !== 'broken') return result;
  // Rebuild the failing key on `history`, because a witness must use its IDs rather than rows of `grouped`.
  const ids = idsOfKey(partition, must(keyIndexes[result.partIndex], 'broken key'));
  const subHistory = removeUnreadOpenWrites(createSubHistory(history, ids));
  const specification = createSpecification(history);
  const witness = createSearchWitness(subHistory, result.blockingEvent, specification);
  return broken({ ...witness, longest: findLongestOrder(subHistory, specification) });
}

/** Budget for shrinking a witness, in operations examined. */
const SHRINK_BUDGET = 1_000_000;

/** Shrinks a key that the search rejected at `blockingEvent` to a witness, and names the anomaly. */
function createSearchWitness(
  subHistory: SubHistory,
  blockingEvent: number,
  specification: Specification,
): HistoryWitness {
  const { history, ids } = subHistory;
  const shrunk = shrink(truncateAt(subHistory, blockingEvent), specification, SHRINK_BUDGET);
  const [firstId = 0] = shrunk.ids;
  // A lone read is a witness only if its value was written too late or never.
  if (shrunk.ids.length === 1 && isReadOnly(history.verb[firstId] ?? 0)) {
    const writeId = ids.find((id) => history.written[id] === history.observed[firstId]);
    if (writeId !== undefined)
      return explainViolation(history, { kind: 'read-before-write', ids: [firstId, writeId] }, specification);
    // With appends, a value can be legal although no single operation wrote it.
    if (!ids.some((id) => history.verb[id] === verbCode.append))
      return explainViolation(history, { kind: 'never-written', ids: [firstId] }, specification);
  }
  const why = 'no order of these operations explains their results';
  const witness = createHistoryWitness(history, why, shrunk.ids);
  return { ...witness, anomaly: nameAnomaly(witness.operations) };
}

/** For each kind of violation: its conventional name, and a one-sentence explanation. */
const DESCRIPTIONS: Readonly<Record<RegisterViolation['kind'], readonly [anomaly: string, why: string]>> = {
  'never-written': ['unexpected value', 'a read returned a value that no write stored'],
  'read-before-write': ['read from the future', 'a read returned before the write of its value was called'],
  'overlapping-values': ['not linearizable', 'the register would have had to hold two values at once'],
  'overwritten-value': ['stale read', 'a value was read after another write had replaced it'],
};

function explainViolation(
  history: History,
  violation: RegisterViolation,
  specification: Specification,
): HistoryWitness {
  const subHistory = createSubHistory(history, Int32Array.from(violation.ids));
  const { ids } = shrink(subHistory, specification, SHRINK_BUDGET);
  const failedWrite = violation.kind === 'never-written' ? findFailedWrite(history, ids[0] ?? 0) : undefined;
  if (failedWrite === undefined) {
    const [anomaly, why] = DESCRIPTIONS[violation.kind];
    return { ...createHistoryWitness(history, why, ids), anomaly };
  }
  const why = 'a read returned the value of a write that failed';
  const operationIds = [failedWrite, ...ids].sort((a, b) => a - b);
  return { ...createHistoryWitness(history, why, operationIds), anomaly: 'aborted read' };
}

/** Returns the ID of a failed write of the value that `read` returned, if there is one. */
function findFailedWrite(history: History, read: number): number | undefined {
  const { key, written, observed, outcome } = history;
  for (let id = 0; id < history.size; id++) {
    if (outcome[id] === outcomeCode.failed && key[id] === key[read] && written[id] === observed[read])
      return id;
  }
  return undefined;
}

/** Returns `stale read` if the last operation read a definitely overwritten value, else a generic name. */
function nameAnomaly(operations: readonly Operation[]): string {
  const lastOperation = operations.at(-1);
  if (lastOperation === undefined || (lastOperation.verb !== 'read' && lastOperation.verb !== 'get'))
    return 'not linearizable';
  const writes = operations.filter(({ written }) => written !== undefined);
  const sources = writes.filter(({ written }) => isSameValue(written, lastOperation.observed));
  const wasOverwritten = writes.some(
    (write) =>
      !sources.includes(write) &&
      returnPosition(write) < lastOperation.call &&
      sources.every((source) => returnPosition(source) < write.call),
  );
  return wasOverwritten ? 'stale read' : 'not linearizable';
}

function isSameValue(a: Operation['written'], b: Operation['observed']): boolean {
  return a !== undefined && b !== undefined && canonicalJson(a) === canonicalJson(b);
}

function returnPosition({ return: end = Number.POSITIVE_INFINITY }: Operation): number {
  return end;
}

/** Fills in `witness.longest` with a short search. Witnesses from the `ZoneChecker` lack it. */
export function addLongestOrder(history: History, witness: HistoryWitness, initial: Json): HistoryWitness {
  const [firstOperation] = witness.operations;
  if (witness.longest !== undefined || firstOperation === undefined) return witness;
  const keyIndex = must(history.key[firstOperation.id], 'key of an operation');
  const subHistory = createSubHistory(history, idsOfKey(partitionByKey(history), keyIndex));
  return {
    ...witness,
    longest: findLongestOrder(subHistory, chooseSpecification(history, initial)(history)),
  };
}
