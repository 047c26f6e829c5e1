import { isList } from '../../lib/json.ts';
import type { EventTable } from './event-table.ts';
import { eventCode, UNNAMED } from './event-table.ts';
import { createErrorAt } from './pair-events.ts';
import { ABSENT } from './value-table.ts';

/**
 * Tests that use `jepsen.independent` encode the key in the value, as a `[key value]` tuple. This moves each
 * tuple's key to the table's `key` column and leaves the plain value, in place.
 * @param areTuples whether values are tuples; undefined to detect that from the calls
 * @throws HistoryError if detection is ambiguous
 */
export function splitTuples(table: EventTable, areTuples: boolean | undefined): void {
  if (!(areTuples ?? hasTupleValues(table))) return;
  const { size, value, pairFirst, key, type, process, values } = table;
  const keyNumberByValue = new Map<number, number>();
  // For each process, the row of a pending call that had no tuple. It gets the key of its completion.
  const callsWithoutKey = new Map<number, number>();
  for (let row = 0; row < size; row++) {
    const keyValueNumber = pairFirst[row] ?? ABSENT;
    const client = process[row] ?? 0;
    if (!isTuple(table, row)) {
      if (type[row] === eventCode.invoke) callsWithoutKey.set(client, row);
      // Not a tuple, so either no value or an error such as "timed-out".
      table.setValue(row, undefined);
      continue;
    }
    const keyNumber =
      keyNumberByValue.get(keyValueNumber) ?? table.findOrAddKey(String(values.at(keyValueNumber)));
    keyNumberByValue.set(keyValueNumber, keyNumber);
    key[row] = keyNumber;
    table.setValue(row, values.at(value[row] ?? ABSENT));
    const callRow = callsWithoutKey.get(client);
    if (callRow !== undefined && type[row] !== eventCode.invoke) key[callRow] = keyNumber;
    callsWithoutKey.delete(client);
  }
  assignMissingKeys(table);
}

/**
 * Gives the first key to calls that still have none. These are reads without a result, so any key will do.
 */
function assignMissingKeys({ size, type, key, keys }: EventTable): void {
  for (let row = 0; row < size; row++)
    // Key 0 is `UNNAMED`, so the first key is 1, if there is any.
    if (type[row] === eventCode.invoke && key[row] === UNNAMED) key[row] = Math.min(1, keys.length - 1);
}

/**
 * Detects whether values are `[key value]` tuples. With `jepsen.independent`, even reads are called with one:
 * `[key null]`. Throws if some calls have pairs and others have no value but return pairs, since these could
 * be plain values.
 */
function hasTupleValues(table: EventTable): boolean {
  const { size, type, verb, verbs, key } = table;
  let tupleCallCount = 0;
  // Verbs that were called without a value at least once.
  const verbsWithoutValue = new Set<number>();
  let ambiguousRow = -1;
  for (let row = 0; row < size; row++) {
    // Events that have a key of their own need no tuple.
    if (key[row] !== UNNAMED) return false;
    const isCall = type[row] === eventCode.invoke;
    const isResultOfBareCall = type[row] === eventCode.ok && verbsWithoutValue.has(verb[row] ?? 0);
    if (!isCall && !isResultOfBareCall) continue;
    // A plain `[from to]` of a compare-and-set is not a tuple.
    const isPlainCas = verbs[verb[row] ?? 0] === 'cas' && !hasPairAsValue(table, row);
    if (isTuple(table, row) && !isPlainCas) {
      if (isCall) tupleCallCount++;
      else ambiguousRow = row;
    } else if ((table.valueAt(row) ?? null) !== null) return false;
    else if (isCall) verbsWithoutValue.add(verb[row] ?? 0);
  }
  // Some calls have a tuple and others no value. If the latter never return a pair, the pairs are plain
  // values. If they do, both readings are possible.
  if (tupleCallCount === 0 || verbsWithoutValue.size === 0) return tupleCallCount > 0;
  if (ambiguousRow < 0) return false;
  throw createErrorAt(
    table,
    ambiguousRow,
    `values are pairs such as ${JSON.stringify(table.valueAt(ambiguousRow))}; say whether the first of each is a key (--independent) or a part of the value (--no-independent)`,
  );
}

/** Returns true if the value is a pair whose first element is a non-null scalar, and so could be a key. */
function isTuple({ pairFirst, values }: EventTable, row: number): boolean {
  return (values.at(pairFirst[row] ?? ABSENT) ?? null) !== null;
}

/** Returns true if the second element is itself a pair, as in a keyed compare-and-set: `[key [from to]]`. */
function hasPairAsValue({ value, values }: EventTable, row: number): boolean {
  const secondPart = values.at(value[row] ?? ABSENT);
  return secondPart !== undefined && secondPart !== null && isList(secondPart) && secondPart.length === 2;
}
