/**
 * The entry of the linearizability checker: picks the algorithm for each key, and builds the witness of a violation.
 */
import { must } from '../../lib/assert.ts';
import type { Json } from '../../lib/json.ts';
import { canonicalText } from '../../lib/json.ts';
import type { History, Operation } from '../history/history.ts';
import { operationAt, outcomeCode } from '../history/history.ts';
import type { OperationsByKey } from '../history/partition.ts';
import { groupByKey, idsOfKey, partitionByKey, rowsOfKey } from '../history/partition.ts';
import { isReadOnly, verbCode } from '../history/verb.ts';
import { createRegister, findInitialValue } from '../specification/register.ts';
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
  /** Initial value of registers; keys of a store are missing at first. Default `null`. */
  readonly initial?: Json | undefined;
  readonly budget?: Budget | undefined;
}

/**
 * Checks whether every key is linearizable (Herlihy and Wing 1990). Keys whose values are all different are decided by
 * zones, the others by search. The verdict depends only on the history and the budget.
 */
export function checkLinearizable(
  history: History,
  options: LinearizableOptions = {},
): Verdict<HistoryWitness> {
  const initial = history.family === 'store' ? undefined : (options.initial ?? null);
  const initialNumber = findInitialValue(history, initial);
  const createSpecification = history.family === 'store' ? createStoreKey : createRegister(initial);
  const keys = groupHistory(history);
  const zones = new ZoneChecker(keys.grouped, keys.partition, initialNumber);
  const undecidedKeys: number[] = [];
  for (let key = 0; key < history.keys.length; key++) {
    const result = zones.check(key);
    if (result === 'unsupported') undecidedKeys.push(key);
    else if (result !== 'holds')
      return broken(
        createZoneWitness(history, result, zones.contradiction, createRegister(initial)(history)),
      );
  }
  return searchKeys(keys, undecidedKeys, createSpecification, options.budget ?? defaultBudget);
}

/** Checks linearizability key by key, by search alone, for any specification. */
export function searchLinearizable(
  history: History,
  createSpecification: CreateSpecification,
  budget: Budget,
): Verdict<HistoryWitness> {
  const allKeys = history.keys.map((_, key) => key);
  return searchKeys(groupHistory(history), allKeys, createSpecification, budget);
}

/** Checks linearizability with all keys as one object, for a specification such as `createWholeStore`. */
export function searchWhole(
  history: History,
  createSpecification: CreateSpecification,
  budget: Budget,
): Verdict<HistoryWitness> {
  const allIds = Int32Array.from({ length: history.size }, (_, id) => id);
  const part = removeUnreadWrites(createSubHistory(history, allIds));
  const specification = createSpecification(history);
  return toVerdict(searchRoundRobin([part], specification, budget), (result) =>
    createSearchWitness(history, part, result, specification),
  );
}

interface KeyedHistory {
  readonly history: History;
  readonly partition: OperationsByKey;
  /** The history that is searched; results refer to `history`. */
  readonly grouped: History;
}

function groupHistory(history: History): KeyedHistory {
  const partition = partitionByKey(history);
  return { history, partition, grouped: groupByKey(history, partition) };
}

function searchKeys(
  { history, partition, grouped }: KeyedHistory,
  keys: readonly number[],
  createSpecification: CreateSpecification,
  budget: Budget,
): Verdict<HistoryWitness> {
  const parts = keys.map((key) => removeUnreadWrites(createSubHistory(grouped, rowsOfKey(partition, key))));
  return toVerdict(searchRoundRobin(parts, createSpecification(grouped), budget), (result) => {
    const ids = idsOfKey(partition, must(keys[result.part], 'broken key'));
    return createSearchWitness(
      history,
      removeUnreadWrites(createSubHistory(history, ids)),
      result,
      createSpecification(history),
    );
  });
}

function toVerdict(
  result: SearchResult,
  createWitness: (result: BrokenSearch) => HistoryWitness,
): Verdict<HistoryWitness> {
  if (result.kind === 'holds') return holds;
  return result.kind === 'undecided' ? undecided(result.reason) : broken(createWitness(result));
}

type BrokenSearch = Extract<SearchResult, { kind: 'broken' }>;

/** Limit for making a witness smaller. Unit: steps of the search. */
const SHRINK_BUDGET = 1_000_000;

function createSearchWitness(
  history: History,
  part: SubHistory,
  result: BrokenSearch,
  specification: Specification,
): HistoryWitness {
  const shrunk = shrink(truncateAt(part, result.furthest), specification, SHRINK_BUDGET);
  const longest = Array.from(findLongestOrder(part, specification), (id) => operationAt(history, id));
  const [firstId = 0] = shrunk.ids;
  if (shrunk.ids.length === 1 && isReadOnly(history.verb[firstId] ?? 0)) {
    const source = part.ids.find((id) => history.written[id] === history.observed[firstId]);
    const hasAppend = part.ids.some((id) => history.verb[id] === verbCode.append);
    if (source !== undefined)
      return { ...createZoneWitness(history, 'early', [firstId, source], specification), longest };
    if (!hasAppend) return { ...createZoneWitness(history, 'fabricated', [firstId], specification), longest };
  }
  const witness = createHistoryWitness(
    history,
    'no order of these operations explains their results',
    shrunk.ids,
  );
  return { ...witness, anomaly: nameAnomaly(witness.operations), longest };
}

/** The usual name of each violation. */
const zoneAnomalies: Readonly<Record<ZoneViolation, string>> = {
  fabricated: 'unexpected value',
  early: 'read from the future',
  torn: 'not linearizable',
  stale: 'stale read',
};

/** Each violation in one sentence. */
const zoneReasons: Readonly<Record<ZoneViolation, string>> = {
  fabricated: 'a read returned a value that no write stored',
  early: 'a read returned before the write of its value was called',
  torn: 'each of two values was there before the other came and after it had gone',
  stale: 'a value was there, another one came in its place, and the first was there again',
};

function createZoneWitness(
  history: History,
  result: ZoneViolation,
  operations: readonly number[],
  specification: Specification,
): HistoryWitness {
  const subHistory = createSubHistory(history, Int32Array.from(operations));
  const ids = shrink(subHistory, specification, SHRINK_BUDGET).ids;
  const failedWrite = result === 'fabricated' ? findFailedWrite(history, ids[0] ?? 0) : undefined;
  if (failedWrite === undefined)
    return { ...createHistoryWitness(history, zoneReasons[result], ids), anomaly: zoneAnomalies[result] };
  const operationIds = [failedWrite, ...ids].sort((a, b) => a - b);
  return {
    ...createHistoryWitness(history, 'a read returned the value of a write that failed', operationIds),
    anomaly: 'aborted read',
  };
}

function findFailedWrite(history: History, read: number): number | undefined {
  const { key, written, observed, outcome } = history;
  for (let id = 0; id < history.size; id++) {
    if (outcome[id] === outcomeCode.failed && key[id] === key[read] && written[id] === observed[read])
      return id;
  }
  return undefined;
}

/**
 * The usual name of an anomaly: a stale read if the last operation read a value that was replaced before,
 * otherwise another contradiction between results.
 */
function nameAnomaly(operations: readonly Operation[]): string {
  const lastOperation = operations.at(-1);
  if (lastOperation === undefined || (lastOperation.verb !== 'read' && lastOperation.verb !== 'get'))
    return 'not linearizable';
  const writes = operations.filter(({ written }) => written !== undefined);
  const sources = writes.filter(({ written }) => isSame(written, lastOperation.observed));
  const replaced = writes.some(
    (write) =>
      !sources.includes(write) &&
      returnPosition(write) < lastOperation.call &&
      sources.every((source) => returnPosition(source) < write.call),
  );
  return replaced ? 'stale read' : 'not linearizable';
}

function isSame(a: Operation['written'], b: Operation['observed']): boolean {
  return a !== undefined && b !== undefined && canonicalText(a) === canonicalText(b);
}

function returnPosition({ return: end = Number.POSITIVE_INFINITY }: Operation): number {
  return end;
}

/**
 * Adds the longest legal order of the key's operations that a short search finds. Does nothing if the witness already has
 * one: it only lacks it if the key was decided by zones.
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
