/**
 * Entry point of the linearizability checker. Picks an algorithm for each key and, on a violation, builds a
 * witness: a few operations that contradict each other.
 */
import { must } from '../../lib/assert.ts';
import type { Json } from '../../lib/json.ts';
import { canonicalJson } from '../../lib/json.ts';
import type { History, Operation } from '../history/history.ts';
import { operationAt, outcomeCode } from '../history/history.ts';
import type { PartitionedHistory } from '../history/partition.ts';
import { groupHistory, idsOfKey, partitionByKey, rowsOfKey } from '../history/partition.ts';
import { isReadOnly, verbCode } from '../history/verb.ts';
import { createRegister, findInitialValue, getStartingValue } from '../specification/register.ts';
import type { CreateSpecification, Specification } from '../specification/specification.ts';
import { createStoreKey } from '../specification/store-key.ts';
import type { HistoryWitness, Verdict } from '../verdict.ts';
import { broken, createHistoryWitness, holds, undecided } from '../verdict.ts';
import type { Budget, SearchResult } from './round-robin.ts';
import { defaultBudget, searchRoundRobin } from './round-robin.ts';
import { findLongestOrder, shrink } from './shrink.ts';
import type { SubHistory } from './sub-history.ts';
import { createSubHistory, truncateAt } from './sub-history.ts';
import { removeUnreadWrites } from './unread-writes.ts';
import type { ZoneViolation } from './zones.ts';
import { ZoneChecker } from './zones.ts';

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
  const initial = getStartingValue(history, options.initial ?? null);
  const initialNumber = findInitialValue(history, initial);
  const createSpecification = history.family === 'store' ? createStoreKey : createRegister(initial);
  const partitioned = groupHistory(history);
  const zones = new ZoneChecker(partitioned, initialNumber);
  const keysToSearch: number[] = [];
  for (let keyIndex = 0; keyIndex < history.keys.length; keyIndex++) {
    const result = zones.check(keyIndex);
    if (result === 'unsupported') keysToSearch.push(keyIndex);
    else if (result !== 'holds')
      return broken(
        createZoneWitness(history, result, zones.contradiction, createRegister(initial)(history)),
      );
  }
  return searchKeys(partitioned, keysToSearch, createSpecification, options.budget ?? defaultBudget);
}

/** Checks each key against an arbitrary specification, using only the search. */
export function searchLinearizable(
  history: History,
  createSpecification: CreateSpecification,
  budget: Budget,
): Verdict<HistoryWitness> {
  const allKeys = history.keys.map((_, key) => key);
  return searchKeys(groupHistory(history), allKeys, createSpecification, budget);
}

function searchKeys(
  { history, partition, grouped }: PartitionedHistory,
  keys: readonly number[],
  createSpecification: CreateSpecification,
  budget: Budget,
): Verdict<HistoryWitness> {
  const parts = keys.map((key) => removeUnreadWrites(createSubHistory(grouped, rowsOfKey(partition, key))));
  const result = searchRoundRobin(parts, createSpecification(grouped), budget);
  if (result.kind !== 'broken') return result.kind === 'holds' ? holds : undecided(result.reason);
  // Rebuild the failing part on `history`, because a witness must use its IDs rather than rows of `grouped`.
  const ids = idsOfKey(partition, must(keys[result.part], 'broken key'));
  const part = removeUnreadWrites(createSubHistory(history, ids));
  return broken(createSearchWitness(history, part, result, createSpecification(history)));
}

type BrokenSearch = Extract<SearchResult, { kind: 'broken' }>;

/** Step budget for shrinking a witness. */
const SHRINK_BUDGET = 1_000_000;

/** Shrinks a key that the search rejected to a witness, and names the anomaly. */
function createSearchWitness(
  history: History,
  part: SubHistory,
  result: BrokenSearch,
  specification: Specification,
): HistoryWitness {
  const shrunk = shrink(truncateAt(part, result.furthest), specification, SHRINK_BUDGET);
  const longest = Array.from(findLongestOrder(part, specification), (id) => operationAt(history, id));
  const [firstId = 0] = shrunk.ids;
  // A lone read is a witness only if its value was written too late or never.
  if (shrunk.ids.length === 1 && isReadOnly(history.verb[firstId] ?? 0)) {
    const source = part.ids.find((id) => history.written[id] === history.observed[firstId]);
    const hasAppend = part.ids.some((id) => history.verb[id] === verbCode.append);
    if (source !== undefined)
      return { ...createZoneWitness(history, 'early', [firstId, source], specification), longest };
    // With appends, a value can be legal although no single operation wrote it.
    if (!hasAppend) return { ...createZoneWitness(history, 'fabricated', [firstId], specification), longest };
  }
  const witness = createHistoryWitness(
    history,
    'no order of these operations explains their results',
    shrunk.ids,
  );
  return { ...witness, anomaly: nameAnomaly(witness.operations), longest };
}

/** The conventional name of each violation. */
const zoneAnomalies: Readonly<Record<ZoneViolation, string>> = {
  fabricated: 'unexpected value',
  early: 'read from the future',
  torn: 'not linearizable',
  stale: 'stale read',
};

/** A one-sentence explanation of each violation. */
const zoneReasons: Readonly<Record<ZoneViolation, string>> = {
  fabricated: 'a read returned a value that no write stored',
  early: 'a read returned before the write of its value was called',
  torn: 'each of two values was there before the other came and after it had gone',
  stale: 'a value was there, another one came in its place, and the first was there again',
};

function createZoneWitness(
  history: History,
  violation: ZoneViolation,
  operations: readonly number[],
  specification: Specification,
): HistoryWitness {
  const subHistory = createSubHistory(history, Int32Array.from(operations));
  const ids = shrink(subHistory, specification, SHRINK_BUDGET).ids;
  const failedWrite = violation === 'fabricated' ? findFailedWrite(history, ids[0] ?? 0) : undefined;
  if (failedWrite === undefined)
    return {
      ...createHistoryWitness(history, zoneReasons[violation], ids),
      anomaly: zoneAnomalies[violation],
    };
  const operationIds = [failedWrite, ...ids].sort((a, b) => a - b);
  return {
    ...createHistoryWitness(history, 'a read returned the value of a write that failed', operationIds),
    anomaly: 'aborted read',
  };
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

/**
 * Returns `stale read` if the last operation read a value that had definitely been overwritten, and a generic
 * name otherwise.
 */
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

/**
 * Fills in `witness.longest` with a short search, if it is missing. Witnesses from the `ZoneChecker` lack it.
 */
export function addLongestOrder(
  history: History,
  witness: HistoryWitness,
  initial: Json = null,
): HistoryWitness {
  const [firstOperation] = witness.operations;
  if (witness.longest !== undefined || firstOperation === undefined) return witness;
  const specification =
    history.family === 'store' ? createStoreKey(history) : createRegister(initial)(history);
  const key = must(history.key[firstOperation.id], 'key of an operation');
  const subHistory = createSubHistory(history, idsOfKey(partitionByKey(history), key));
  return {
    ...witness,
    longest: Array.from(
      findLongestOrder(subHistory, specification),
      (id): Operation => operationAt(history, id),
    ),
  };
}
