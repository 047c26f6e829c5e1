import { ABSENT } from '../history/value-table.ts';
import { isReadOnly, MISMATCH, verbCode } from '../history/verb.ts';
import type { SubHistory } from './sub-history.ts';

/**
 * Tells `shrink` which operations must be removed together. Each operation requires some conditions (such as
 * "the key holds 5") and provides others. Removing an operation also removes every operation that requires a
 * condition it provides. This keeps shrinking sound: removing a write cannot create a violation by orphaning
 * a read.
 */
export interface Dependencies {
  /** Maps an operation ID to the numbers of the conditions it requires. */
  readonly requires: ReadonlyMap<number, readonly number[]>;
  /** Maps an operation ID to the numbers of the conditions it provides. */
  readonly provides: ReadonlyMap<number, readonly number[]>;
}

/** Returns the names of the conditions that operation `id` requires or provides. */
export type ListConditions = (id: number) => readonly string[];

/** Computes the dependencies among operations on registers or store keys. */
export function findDependencies(subHistory: SubHistory): Dependencies {
  const getConditionNumber = createConditionNumbers(subHistory);
  const dependencies = collectDependencies(
    subHistory,
    (id) => listRequired(subHistory, id),
    (id) => listProvided(subHistory, id),
    getConditionNumber,
  );
  addAppendDependencies(subHistory, getConditionNumber, dependencies.provides);
  addMismatchDependencies(subHistory, getConditionNumber, dependencies.provides);
  return dependencies;
}

/** Builds `Dependencies` for any model from callbacks that name each operation's conditions. */
export function collectDependencies(
  subHistory: SubHistory,
  listRequired: ListConditions,
  listProvided: ListConditions,
  getConditionNumber: GetConditionNumber = createConditionNumbers(subHistory),
): Dependencies & { readonly provides: ReadonlyMap<number, number[]> } {
  const requires = new Map<number, readonly number[]>();
  const provides = new Map<number, number[]>();
  for (const id of subHistory.ids) {
    requires.set(
      id,
      listRequired(id).map((condition) => getConditionNumber(id, condition)),
    );
    provides.set(
      id,
      listProvided(id).map((condition) => getConditionNumber(id, condition)),
    );
  }
  return { requires, provides };
}

/**
 * Returns a function that interns condition names. The same name gets different numbers on different keys.
 */
function createConditionNumbers(subHistory: SubHistory): GetConditionNumber {
  const numbers = new Map<string, number>();
  return (id, condition) => {
    const keyCondition = `${subHistory.history.key[id]} ${condition}`;
    const knownNumber = numbers.get(keyCondition);
    if (knownNumber !== undefined) return knownNumber;
    numbers.set(keyCondition, numbers.size);
    return numbers.size - 1;
  };
}

/**
 * A condition is a value number (the key holds that value), `absent`, `present`, or `text` (an append is
 * legal).
 */
function listRequired(subHistory: SubHistory, id: number): readonly string[] {
  const { verb, observed } = subHistory.history;
  switch (verb[id]) {
    case verbCode.read:
    case verbCode.get:
      return observed[id] === ABSENT ? ['absent'] : [`${observed[id]}`];
    case verbCode.cas:
      return [`${observed[id]}`];
    case MISMATCH:
      return [formatMismatchCondition(id)];
    case verbCode.create:
      return ['absent'];
    case verbCode.update:
    case verbCode.delete:
      return ['present'];
    case verbCode.append:
      return ['text'];
    default:
      return [];
  }
}

function listProvided(subHistory: SubHistory, id: number): readonly string[] {
  const { verb, written, values } = subHistory.history;
  const textConditions = typeof values.at(written[id] ?? ABSENT) === 'string' ? ['text'] : [];
  switch (verb[id]) {
    case verbCode.write:
    case verbCode.cas:
    case verbCode.update:
      return [`${written[id]}`, ...textConditions];
    case verbCode.put:
    case verbCode.create:
      return written[id] === ABSENT ? ['absent', 'text'] : [`${written[id]}`, 'present', ...textConditions];
    case verbCode.append:
      return ['present'];
    case verbCode.delete:
      return ['absent', 'text'];
    default:
      return [];
  }
}

/**
 * Adds the dependencies of gets and compare-and-sets on keys with appends. A string that was read may have
 * been built from a write of one of its prefixes, a delete, and appends of its substrings, so all of those
 * provide the read's condition.
 */
function addAppendDependencies(
  subHistory: SubHistory,
  getConditionNumber: GetConditionNumber,
  provides: ReadonlyMap<number, number[]>,
): void {
  const { key, verb, observed, written, values } = subHistory.history;
  const keysWithAppends = new Set<number | undefined>();
  for (const id of subHistory.ids) if (verb[id] === verbCode.append) keysWithAppends.add(key[id]);
  if (keysWithAppends.size === 0) return;
  const readers = subHistory.ids.filter(
    (id) => (verb[id] === verbCode.get || verb[id] === verbCode.cas) && keysWithAppends.has(key[id]),
  );
  const knownConditions = new Set<number>();
  for (const reader of readers) {
    const text = values.at(observed[reader] ?? ABSENT);
    const condition = getConditionNumber(reader, `${observed[reader]}`);
    if (typeof text !== 'string' || knownConditions.has(condition)) continue;
    knownConditions.add(condition);
    for (const id of subHistory.ids) {
      const writtenText = values.at(written[id] ?? ABSENT);
      const clearsKey =
        verb[id] === verbCode.delete || (verb[id] === verbCode.put && writtenText === undefined);
      const isPrefix = clearsKey || (typeof writtenText === 'string' && text.startsWith(writtenText));
      const isAppended =
        verb[id] === verbCode.append && typeof writtenText === 'string' && text.includes(writtenText);
      if (key[id] === key[reader] && (isPrefix || isAppended)) provides.get(id)?.push(condition);
    }
  }
}

/** Returns the number of a named condition on the key of operation `id`. */
export type GetConditionNumber = (id: number, condition: string) => number;

/** Names the condition of a refused compare-and-set (`MISMATCH`): the key did not hold the expected value. */
function formatMismatchCondition(id: number): string {
  return `other value than that of ${id}`;
}

/**
 * Makes each refused compare-and-set depend on every write whose value it could have seen: any write that was
 * called before the compare-and-set returned and was not definitely overwritten before the compare-and-set
 * was called.
 */
function addMismatchDependencies(
  { history, ids, returns }: SubHistory,
  getConditionNumber: GetConditionNumber,
  provides: ReadonlyMap<number, number[]>,
): void {
  const { call, verb } = history;
  const mismatches = ids.filter((id) => verb[id] === MISMATCH);
  if (mismatches.length === 0) return;
  const writes = Array.from(ids, (id, position) => ({
    id,
    callTime: call[id] ?? 0,
    returnTime: returns[position] ?? 0,
  })).filter(({ id }) => !isReadOnly(verb[id] ?? 0));
  for (const mismatch of mismatches) {
    const callTime = call[mismatch] ?? 0;
    const returnTime = history.return[mismatch] ?? 0;
    const condition = getConditionNumber(mismatch, formatMismatchCondition(mismatch));
    // A write that returned before this call time had been overwritten when the compare-and-set was called.
    // An append overwrites nothing.
    let latestCall = -1;
    for (const write of writes)
      if (write.returnTime < callTime && verb[write.id] !== verbCode.append)
        latestCall = Math.max(latestCall, write.callTime);
    for (const write of writes)
      if (write.callTime < returnTime && write.returnTime >= latestCall)
        provides.get(write.id)?.push(condition);
  }
}
