import type { Json } from '../../base/lib/json.ts';
import { isPair } from '../json-shapes.ts';
import { type EventTable, UNNAMED } from './event-table.ts';
import { findCasPair } from './field-values.ts';
import { createColumns, type History, NO_RETURN, outcomeCode } from './history.ts';
import type { HistoryError } from './history-error.ts';
import { createErrorAt, NO_END, type PairedEvents } from './pair-events.ts';
import { ABSENT } from './value-table.ts';
import { type Family, isReadOnly, verbCode, verbNames } from './verb.ts';
import { getFamily, parseVerb } from './verb-names.ts';

/**
 * Converts paired events to the columnar `History` that the register and key-value checkers take. Each
 * `?? 0` only satisfies the compiler: all indexes are in range.
 * @throws HistoryError if a verb is unknown, a value is missing, or register and store verbs are mixed
 */
export function toHistory(table: EventTable, pairs: PairedEvents): History {
  const { size, callRows, endRows } = pairs;
  // The first call decides whether the history has keys. All others must agree.
  const isKeyed = size > 0 && table.key[callRows[0] ?? 0] !== UNNAMED;
  // A history without keys has the single key `undefined`, unless it is empty.
  const implicitKeys = size === 0 ? [] : [undefined];
  const history: History = {
    family: findCommonFamily(table, pairs),
    size,
    ...createColumns(size),
    call: callRows,
    keys: isKeyed ? table.keyNames.slice(1) : implicitKeys,
    processes: table.processNames,
    values: table.valueTable,
  };
  // The fallback to `read` is never used: `findCommonFamily` throws if a call has an unknown verb.
  const codeByVerbIndex = table.verbNames.map((name) => verbCode[parseVerb(name) ?? 'read']);
  for (let id = 0; id < size; id++) {
    const callRow = callRows[id] ?? 0;
    const endRow = endRows[id] ?? NO_END;
    const keyIndex = table.key[callRow] ?? UNNAMED;
    if ((keyIndex !== UNNAMED) !== isKeyed) throw createKeyError(table, callRow, isKeyed);
    const code = codeByVerbIndex[table.verb[callRow] ?? 0] ?? 0;
    const outcome = table.outcomeAt(endRow);
    history.verb[id] = code;
    history.process[id] = table.process[callRow] ?? 0;
    // The table reserves key 0 for `UNNAMED` and the history does not, so shift by one.
    history.key[id] = isKeyed ? keyIndex - 1 : 0;
    history.return[id] = outcome === 'unknown' ? NO_RETURN : endRow;
    history.outcome[id] = outcomeCode[outcome];
    if (isReadOnly(code)) {
      if (outcome === 'ok') history.observed[id] = readObservedValue(table, endRow, code);
    } else if (code === verbCode.cas) {
      // A successful `cas` observes the value that it expected.
      const [expected, newValue] = readCasPair(table, callRow);
      history.observed[id] = table.valueTable.intern(expected);
      history.written[id] = table.valueTable.intern(newValue);
    } else if (code !== verbCode.delete) history.written[id] = readWrittenValue(table, callRow, code);
  }
  return history;
}

/** Returns whether the verbs are those of registers (read, write) or of a store (get, put, and so on). */
function findCommonFamily(table: EventTable, { size, callRows }: PairedEvents): Family {
  const verbByIndex = table.verbNames.map(parseVerb);
  let family: Family | undefined;
  for (let id = 0; id < size; id++) {
    const row = callRows[id] ?? 0;
    const verb = verbByIndex[table.verb[row] ?? 0];
    if (verb === 'cas') continue;
    if (verb === undefined) {
      const problem = `unknown operation ${JSON.stringify(table.verbAt(row))}; expected one of ${verbNames.join(', ')}`;
      throw createErrorAt(table, row, problem);
    }
    family ??= getFamily(verb);
    if (getFamily(verb) === family) continue;
    const verbs =
      family === 'register' ? 'read, write and cas' : 'get, put, append, delete, create and update';
    throw createErrorAt(table, row, `${verb} in a history of ${verbs}; expected one family of operations`);
  }
  return family ?? 'register';
}

/** Returns the value number of a successful read's result. Only a `get` may have no value. */
function readObservedValue(table: EventTable, row: number, code: number): number {
  const value = table.valueNumberAt(row);
  if (value !== ABSENT || code !== verbCode.read) return value;
  throw createErrorAt(table, row, 'a successful read has no value; expected the value read, even if null');
}

/** Returns the value number of a write's argument. Throws if it is missing, or no string in an append. */
function readWrittenValue(table: EventTable, row: number, code: number): number {
  const value = table.valueNumberAt(row);
  const name = verbNames[code] ?? '';
  if (value === ABSENT)
    throw createErrorAt(table, row, `${name} has no value; expected any JSON value, null included`);
  if (code === verbCode.append && typeof table.valueTable.at(value) !== 'string')
    throw createErrorAt(
      table,
      row,
      `append of ${JSON.stringify(table.valueTable.at(value))}; expected a text`,
    );
  return value;
}

function readCasPair(table: EventTable, row: number): readonly [Json, Json] {
  const value = findCasPair(table.valueAt(row));
  if (isPair(value)) return value;
  throw createErrorAt(table, row, `cas of ${JSON.stringify(value)}; expected [from, to]`);
}

function createKeyError(table: EventTable, row: number, isKeyed: boolean): HistoryError {
  const problem = isKeyed
    ? 'missing key; the lines before have one'
    : 'unexpected key; earlier lines have none';
  return createErrorAt(table, row, problem);
}
