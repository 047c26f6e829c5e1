import { getOrAddNumber } from '../collections.ts';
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
type ListConditions = (id: number) => readonly string[];

/** Returns the number of a named condition on the key of operation `id`. Keys share no numbers. */
type GetConditionNumber = (id: number, condition: string) => number;

/** Computes the dependencies among operations on registers or store keys. */
export function findRegisterDependencies(subHistory: SubHistory): Dependencies {
  const getConditionNumber = createConditionNumbers(subHistory);
  const dependencies = buildDependencies(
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
export function buildDependencies(
  subHistory: SubHistory,
  required: ListConditions,
  provided: ListConditions,
  getConditionNumber = createConditionNumbers(subHistory),
): Dependencies & { readonly provides: ReadonlyMap<number, number[]> } {
  const numberConditions = (list: ListConditions) =>
    new Map(Array.from(subHistory.ids, (id) => [id, list(id).map((name) => getConditionNumber(id, name))]));
  return { requires: numberConditions(required), provides: numberConditions(provided) };
}

function createConditionNumbers({ history }: SubHistory): GetConditionNumber {
  const numbers = new Map<string, number>();
  return (id, condition) => getOrAddNumber(numbers, `${history.key[id]} ${condition}`);
}

// The conditions of a key are `absent`, `present`, `holds <value number>`, and `appendable`: the key holds a
// string or is missing.
function listRequired(subHistory: SubHistory, id: number): readonly string[] {
  const { verb, observed } = subHistory.history;
  switch (verb[id]) {
    case verbCode.read:
    case verbCode.get:
      return observed[id] === ABSENT ? ['absent'] : [`holds ${observed[id]}`];
    case verbCode.cas:
      return [`holds ${observed[id]}`];
    case MISMATCH:
      return [formatMismatchCondition(id)];
    case verbCode.create:
      return ['absent'];
    case verbCode.update:
    case verbCode.delete:
      return ['present'];
    case verbCode.append:
      return ['appendable'];
    default:
      return [];
  }
}

function listProvided(subHistory: SubHistory, id: number): readonly string[] {
  const { verb, written, values } = subHistory.history;
  const ifString = typeof values.at(written[id] ?? ABSENT) === 'string' ? ['appendable'] : [];
  switch (verb[id]) {
    case verbCode.write:
    case verbCode.cas:
    case verbCode.update:
      return [`holds ${written[id]}`, ...ifString];
    case verbCode.put:
    case verbCode.create:
      return written[id] === ABSENT
        ? ['absent', 'appendable']
        : [`holds ${written[id]}`, 'present', ...ifString];
    case verbCode.append:
      return ['present'];
    case verbCode.delete:
      return ['absent', 'appendable'];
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
    const condition = getConditionNumber(reader, `holds ${observed[reader]}`);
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
    // The latest call among the writes that had returned when the compare-and-set was called. Any write that
    // returned before that call is overwritten. An append overwrites nothing.
    let overwrittenBefore = -1;
    for (const write of writes)
      if (write.returnTime < callTime && verb[write.id] !== verbCode.append)
        overwrittenBefore = Math.max(overwrittenBefore, write.callTime);
    for (const write of writes)
      if (write.callTime < returnTime && write.returnTime >= overwrittenBefore)
        provides.get(write.id)?.push(condition);
  }
}
