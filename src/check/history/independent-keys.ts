import { isList } from '../../lib/json.ts';
import type { EventTable } from './event-table.ts';
import { eventCode, UNNAMED } from './event-table.ts';
import { createErrorAt } from './pair-events.ts';
import { ABSENT } from './value-table.ts';

/**
 * Converts tuples `[key value]`, which `jepsen.independent` uses as values, to keys.
 * @param areTuples undefined: detected from the calls, where a read of a tuple has one, too, `[key null]`
 * @throws HistoryError if values are pairs that may or may not be tuples
 */
export function splitTuples(table: EventTable, areTuples: boolean | undefined): void {
  if (!(areTuples ?? hasTupleValues(table))) return;
  const { size, value, pairFirst, key, type, process, values } = table;
  const keys = new Map<number, number>();
  /** For each process, the call whose key is unknown so far. */
  const callsWithoutKey = new Map<number, number>();
  for (let row = 0; row < size; row++) {
    const keyValue = pairFirst[row] ?? ABSENT;
    const client = process[row] ?? 0;
    if (!isTuple(table, row)) {
      if (type[row] === eventCode.invoke) callsWithoutKey.set(client, row);
      // An error instead of a value, such as "timed-out".
      table.setValue(row, undefined);
      continue;
    }
    const keyNumber = keys.get(keyValue) ?? table.findOrAddKey(String(values.at(keyValue)));
    keys.set(keyValue, keyNumber);
    key[row] = keyNumber;
    table.setValue(row, values.at(value[row] ?? ABSENT));
    const call = callsWithoutKey.get(client);
    if (call !== undefined && type[row] !== eventCode.invoke) key[call] = keyNumber;
    callsWithoutKey.delete(client);
  }
  assignMissingKeys(table);
}

/** Assigns the first key to calls whose key is unknown. These are reads without a result, which no key contradicts. */
function assignMissingKeys({ size, type, key, keys }: EventTable): void {
  for (let row = 0; row < size; row++)
    // Key 0 is `UNNAMED`, so the first key is 1, if there is any.
    if (type[row] === eventCode.invoke && key[row] === UNNAMED) key[row] = Math.min(1, keys.length - 1);
}

/** Whether all values are tuples `[key value]`. Undecidable if some operations are called without a value. */
function hasTupleValues(table: EventTable): boolean {
  const { size, type, verb, verbs, key } = table;
  let tupleCalls = 0;
  /** Operations that were called without a value. */
  const verbsWithoutValue = new Set<number>();
  let ambiguousRow = -1;
  for (let row = 0; row < size; row++) {
    if (key[row] !== UNNAMED) return false;
    const isCall = type[row] === eventCode.invoke;
    if (!isCall && !(type[row] === eventCode.ok && verbsWithoutValue.has(verb[row] ?? 0))) continue;
    if (isTuple(table, row) && !(verbs[verb[row] ?? 0] === 'cas' && !hasPairAsValue(table, row))) {
      if (isCall) tupleCalls++;
      else ambiguousRow = row;
    } else if ((table.valueAt(row) ?? null) !== null) return false;
    else if (isCall) verbsWithoutValue.add(verb[row] ?? 0);
  }
  if (tupleCalls === 0 || verbsWithoutValue.size === 0) return tupleCalls > 0;
  if (ambiguousRow < 0) return false;
  throw createErrorAt(
    table,
    ambiguousRow,
    `values are pairs such as ${JSON.stringify(table.valueAt(ambiguousRow))}; say whether the first of each is a key (--independent) or a part of the value (--no-independent)`,
  );
}

/** Whether the value is a pair whose first part can be a key. */
function isTuple({ pairFirst, values }: EventTable, row: number): boolean {
  return (values.at(pairFirst[row] ?? ABSENT) ?? null) !== null;
}

/** Whether the second part of the value is a pair, too, as in a compare-and-set with a key: `[key [from to]]`. */
function hasPairAsValue({ value, values }: EventTable, row: number): boolean {
  const secondPart = values.at(value[row] ?? ABSENT);
  return secondPart !== undefined && secondPart !== null && isList(secondPart) && secondPart.length === 2;
}
