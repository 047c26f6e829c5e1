import { ABSENT } from '../history/value-table.ts';
import { isReadOnly, MISMATCH, verbCode } from '../history/verb.ts';
import type { SubHistory } from './sub-history.ts';

/**
 * The dependencies between operations. An operation may require conditions, such as that the key has a certain
 * value, and may provide some. An operation may only be left out together with all operations that require one of its
 * conditions. Then a linearization of the whole, without these operations, is one of the part: so if the part is not
 * linearizable, neither is the whole.
 */
export interface Dependencies {
  /** By operation, the numbers of the conditions that it requires, and of those that it provides. */
  readonly requires: ReadonlyMap<number, readonly number[]>;
  readonly provides: ReadonlyMap<number, readonly number[]>;
}

/** Returns the names of the conditions that an operation requires, or provides. */
export type ListConditions = (id: number) => readonly string[];

/** Finds the dependencies between the operations on a register or on one key of a store. */
export function findDependencies(subHistory: SubHistory): Dependencies {
  const numberCondition = createConditionNumbers(subHistory);
  const dependencies = collectDependencies(
    subHistory,
    (id) => listRequired(subHistory, id),
    (id) => listProvided(subHistory, id),
    numberCondition,
  );
  provideTexts(subHistory, numberCondition, dependencies.provides);
  provideMismatches(subHistory, numberCondition, dependencies.provides);
  return dependencies;
}

/** Numbers the conditions of operations of any model. */
export function collectDependencies(
  subHistory: SubHistory,
  listRequired: ListConditions,
  listProvided: ListConditions,
  numberCondition: NumberCondition = createConditionNumbers(subHistory),
): Dependencies & { readonly provides: ReadonlyMap<number, number[]> } {
  const requires = new Map<number, readonly number[]>();
  const provides = new Map<number, number[]>();
  for (const id of subHistory.ids) {
    requires.set(
      id,
      listRequired(id).map((condition) => numberCondition(id, condition)),
    );
    provides.set(
      id,
      listProvided(id).map((condition) => numberCondition(id, condition)),
    );
  }
  return { requires, provides };
}

/** Numbers conditions, separately for each key. */
function createConditionNumbers(subHistory: SubHistory): NumberCondition {
  const numbers = new Map<string, number>();
  return (id, condition) => {
    const keyCondition = `${subHistory.history.key[id]} ${condition}`;
    const knownNumber = numbers.get(keyCondition);
    if (knownNumber !== undefined) return knownNumber;
    numbers.set(keyCondition, numbers.size);
    return numbers.size - 1;
  };
}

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
  const text = typeof values.at(written[id] ?? ABSENT) === 'string' ? ['text'] : [];
  switch (verb[id]) {
    case verbCode.write:
    case verbCode.cas:
    case verbCode.update:
      return [`${written[id]}`, ...text];
    case verbCode.put:
    case verbCode.create:
      return written[id] === ABSENT ? ['absent', 'text'] : [`${written[id]}`, 'present', ...text];
    case verbCode.append:
      return ['present'];
    case verbCode.delete:
      return ['absent', 'text'];
    default:
      return [];
  }
}

/**
 * A text that was read may be the result of appends to any of its prefixes, or to an absent key. So writes of prefixes,
 * deletions, and appends of texts that it contains all provide the condition of that read.
 */
function provideTexts(
  subHistory: SubHistory,
  numberCondition: NumberCondition,
  provides: ReadonlyMap<number, number[]>,
): void {
  const { key, verb, observed, written, values } = subHistory.history;
  const keysWithAppends = new Set<number | undefined>();
  for (const id of subHistory.ids) if (verb[id] === verbCode.append) keysWithAppends.add(key[id]);
  if (keysWithAppends.size === 0) return;
  const gets = subHistory.ids.filter((id) => verb[id] === verbCode.get && keysWithAppends.has(key[id]));
  const knownConditions = new Set<number>();
  for (const get of gets) {
    const text = values.at(observed[get] ?? ABSENT);
    const condition = numberCondition(get, `${observed[get]}`);
    if (typeof text !== 'string' || knownConditions.has(condition)) continue;
    knownConditions.add(condition);
    for (const id of subHistory.ids) {
      const writtenText = values.at(written[id] ?? ABSENT);
      const clearsKey =
        verb[id] === verbCode.delete || (verb[id] === verbCode.put && writtenText === undefined);
      const isPrefix = clearsKey || (typeof writtenText === 'string' && text.startsWith(writtenText));
      const isAppended =
        verb[id] === verbCode.append && typeof writtenText === 'string' && text.includes(writtenText);
      if (key[id] === key[get] && (isPrefix || isAppended)) provides.get(id)?.push(condition);
    }
  }
}

/** Returns the number of a condition of one operation. */
export type NumberCondition = (id: number, condition: string) => number;

/** The condition of a mismatch: that the key had another value than the expected one. */
function formatMismatchCondition(id: number): string {
  return `other value than that of ${id}`;
}

/**
 * A mismatch depends on every write whose value it may have found: those that were called before it ended, and
 * not followed by another one that ended before it was called.
 */
function provideMismatches(
  { history, ids, returns }: SubHistory,
  numberCondition: NumberCondition,
  provides: ReadonlyMap<number, number[]>,
): void {
  const { call, verb } = history;
  const mismatches = ids.filter((id) => verb[id] === MISMATCH);
  if (mismatches.length === 0) return;
  const writes = Array.from(ids, (id, position) => ({
    id,
    called: call[id] ?? 0,
    ended: returns[position] ?? 0,
  })).filter(({ id }) => !isReadOnly(verb[id] ?? 0));
  for (const mismatch of mismatches) {
    const called = call[mismatch] ?? 0;
    const ended = history.return[mismatch] ?? 0;
    const condition = numberCondition(mismatch, formatMismatchCondition(mismatch));
    let latestCall = -1;
    for (const write of writes) if (write.ended < called) latestCall = Math.max(latestCall, write.called);
    for (const write of writes)
      if (write.called < ended && write.ended >= latestCall) provides.get(write.id)?.push(condition);
  }
}
