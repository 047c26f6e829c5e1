import type { Json } from '../../base/lib/json.ts';
import { isPair, isPresent } from '../json-shapes.ts';
import { type EventTable, eventCode, UNNAMED } from './event-table.ts';
import { createErrorAt } from './pair-events.ts';
import { ABSENT } from './value-table.ts';

/**
 * Tests that use `jepsen.independent` encode the key in the value, as a tuple `[key value]`. This moves each
 * tuple's key to the table's `key` column and leaves the plain value, in place. The table already stores the
 * two elements of a tuple apart, in its columns `pairFirst` and `value`.
 * @param areTuples whether values are tuples; undefined to detect that from the calls
 * @throws HistoryError if detection is ambiguous
 */
export function splitTuples(table: EventTable, areTuples: boolean | undefined): void {
  if (!(areTuples ?? detectTuples(table))) return;
  // For each process, the row of a pending call that had no tuple. It gets the key of its completion.
  const callsWithoutKey = new Map<number, number>();
  for (let row = 0; row < table.size; row++) {
    const process = table.process[row] ?? 0;
    const isCall = table.type[row] === eventCode.invoke;
    const key = getTupleKey(table, row);
    if (key === undefined) {
      // The value of an `ok` is a result for the key of its call. Others are errors such as "timed-out".
      if (table.type[row] !== eventCode.ok) table.setValue(row, undefined);
      else if (callsWithoutKey.has(process))
        throw createErrorAt(table, row, 'neither this result nor its call has a key; expected [key, value]');
      if (isCall) callsWithoutKey.set(process, row);
      else callsWithoutKey.delete(process);
      continue;
    }
    table.setValue(row, getTupleValue(table, row));
    const keyIndex = table.findOrAddKey(String(key));
    table.key[row] = keyIndex;
    const callRow = callsWithoutKey.get(process);
    if (callRow !== undefined && !isCall) table.key[callRow] = keyIndex;
    callsWithoutKey.delete(process);
  }
  assignMissingKeys(table);
}

/** Gives the first key to calls that still have none. These are reads without a result, so any will do. */
function assignMissingKeys({ size, type, key, keyNames }: EventTable): void {
  const firstKeyIndex = UNNAMED + 1;
  if (keyNames.length <= firstKeyIndex) return;
  for (let row = 0; row < size; row++)
    if (type[row] === eventCode.invoke && key[row] === UNNAMED) key[row] = firstKeyIndex;
}

/**
 * Returns true if every call has a tuple. With `jepsen.independent`, even reads do: `[key null]`.
 * @throws HistoryError for a history such as `write [1 2]`, `read null` returning `[1 2]`, in which 1 may be
 * a key or a part of the value
 */
function detectTuples(table: EventTable): boolean {
  let hasTupleCall = false;
  let ambiguousRow: number | undefined;
  const verbsCalledWithoutValue = new Set<number>();
  for (let row = 0; row < table.size; row++) {
    // Events that have a key of their own need no tuple.
    if (table.key[row] !== UNNAMED) return false;
    const verb = table.verb[row] ?? UNNAMED;
    const isCall = table.type[row] === eventCode.invoke;
    // A result matters only if the call had no value to go by.
    if (!isCall && !(table.type[row] === eventCode.ok && verbsCalledWithoutValue.has(verb))) continue;
    // The `[from to]` of a compare-and-set is not a tuple, but `[key [from to]]` is.
    const isTuple =
      getTupleKey(table, row) !== undefined &&
      (table.verbAt(row) !== 'cas' || isPair(getTupleValue(table, row)));
    if (!isTuple && isPresent(table.valueAt(row))) return false;
    if (isTuple && isCall) hasTupleCall = true;
    else if (isTuple) ambiguousRow = row;
    else if (isCall) verbsCalledWithoutValue.add(verb);
  }
  if (!hasTupleCall || ambiguousRow === undefined) return hasTupleCall && verbsCalledWithoutValue.size === 0;
  throw createErrorAt(
    table,
    ambiguousRow,
    `values are pairs such as ${JSON.stringify(table.valueAt(ambiguousRow))}; say whether the first of each is a key (--independent) or a part of the value (--no-independent)`,
  );
}

/** Returns the first element of the event's value, if that is a pair starting with a non-null scalar. */
function getTupleKey(table: EventTable, row: number): Json | undefined {
  return table.valueTable.at(table.pairFirst[row] ?? ABSENT) ?? undefined;
}

function getTupleValue(table: EventTable, row: number): Json | undefined {
  return table.valueTable.at(table.value[row] ?? ABSENT);
}
