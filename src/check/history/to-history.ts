import type { Json } from '../../lib/json.ts';
import { isList } from '../../lib/json.ts';
import { findCasPair } from '../formats/field-values.ts';
import type { EventTable } from './event-table.ts';
import { eventCode, UNNAMED } from './event-table.ts';
import type { History } from './history.ts';
import { NO_RETURN, outcomeCode } from './history.ts';
import type { HistoryError } from './history-error.ts';
import type { PairedEvents } from './pair-events.ts';
import { createErrorAt, NO_END } from './pair-events.ts';
import { ABSENT } from './value-table.ts';
import type { Family } from './verb.ts';
import { isReadOnly, verbCode, verbNames } from './verb.ts';
import { getFamily, parseVerb } from './verb-names.ts';

/**
 * Converts paired events to the columnar `History` that the register and key-value checkers take.
 * @throws HistoryError if an operation is unknown or lacks its value, or if register and store operations are
 * mixed
 */
export function toHistory(table: EventTable, pairs: PairedEvents): History {
  const { size, call, end } = pairs;
  // The fallback to `read` is never used: `findCommonFamily` throws if a call has an unknown verb.
  const verbCodes = table.verbs.map((name) => verbCode[parseVerb(name) ?? 'read']);
  // The first call decides whether the history has keys. All others must agree.
  const isKeyed = size > 0 && table.key[call[0] ?? 0] !== UNNAMED;
  const verb = new Uint8Array(size);
  const process = new Int32Array(size);
  const key = new Int32Array(size);
  const observed = new Int32Array(size);
  const written = new Int32Array(size);
  const returns = new Int32Array(size);
  const outcome = new Uint8Array(size);
  const family = findCommonFamily(table, pairs);
  for (let id = 0; id < size; id++) {
    const callRow = call[id] ?? 0;
    const endRow = end[id] ?? NO_END;
    const code = verbCodes[table.verb[callRow] ?? 0] ?? 0;
    const keyNumber = table.key[callRow] ?? UNNAMED;
    if ((keyNumber !== UNNAMED) !== isKeyed) throw createKeyError(table, callRow, isKeyed);
    verb[id] = code;
    process[id] = table.process[callRow] ?? 0;
    // The table reserves key 0 for `UNNAMED` and the history does not, so shift by one.
    key[id] = isKeyed ? keyNumber - 1 : 0;
    const endType = endRow === NO_END ? eventCode.info : table.type[endRow];
    returns[id] = endType === eventCode.info ? NO_RETURN : endRow;
    outcome[id] = toOutcomeCode(endType);
    if (isReadOnly(code)) {
      if (endType === eventCode.ok) observed[id] = readObservedValue(table, endRow, code);
    } else if (code === verbCode.cas) {
      const [expected, newValue] = readCasPair(table, callRow);
      observed[id] = table.values.intern(expected);
      written[id] = table.values.intern(newValue);
    } else if (code !== verbCode.delete) written[id] = readWrittenValue(table, callRow, code);
  }
  // A history without keys has the single key `undefined`, unless it is empty.
  const implicitKeys = size === 0 ? [] : [undefined];
  return {
    family,
    size,
    eventCount: table.size,
    process,
    verb,
    key,
    observed,
    written,
    call,
    return: returns,
    outcome,
    keys: isKeyed ? table.keys.slice(1) : implicitKeys,
    processes: table.processes,
    values: table.values,
  };
}

function toOutcomeCode(endType: number | undefined): number {
  if (endType === eventCode.ok) return outcomeCode.ok;
  return endType === eventCode.fail ? outcomeCode.failed : outcomeCode.unknown;
}

/** Returns whether this is a register or a store history, and throws if it mixes both. `cas` fits either. */
function findCommonFamily(table: EventTable, { size, call }: PairedEvents): Family {
  const verbs = table.verbs.map(parseVerb);
  let family: Family | undefined;
  for (let id = 0; id < size; id++) {
    const row = call[id] ?? 0;
    const verbNumber = table.verb[row] ?? 0;
    const verb = verbs[verbNumber];
    if (verb === 'cas') continue;
    if (verb === undefined)
      throw createErrorAt(
        table,
        row,
        `unknown operation ${JSON.stringify(table.verbs[verbNumber])}; expected one of ${verbNames.join(', ')}`,
      );
    family ??= getFamily(verb);
    if (getFamily(verb) !== family)
      throw createErrorAt(
        table,
        row,
        `${verb} in a history of ${family === 'register' ? 'read, write and cas' : 'get, put, append, delete, create and update'}; expected one family of operations`,
      );
  }
  return family ?? 'register';
}

/** Returns the value number of a successful read's result. Only a `get` may have no value. */
function readObservedValue(table: EventTable, row: number, verb: number): number {
  const value = table.valueNumberAt(row);
  if (value === ABSENT && verb === verbCode.read)
    throw createErrorAt(
      table,
      row,
      'ok of read has no value; expected the value that was read, null included',
    );
  return value;
}

/**
 * Returns the value number of a write's argument. Throws if it is missing, or if an append's is not a string.
 */
function readWrittenValue(table: EventTable, row: number, verb: number): number {
  const value = table.valueNumberAt(row);
  const name = verbNames[verb] ?? '';
  if (value === ABSENT)
    throw createErrorAt(table, row, `${name} has no value; expected any JSON value, null included`);
  if (verb === verbCode.append && typeof table.values.at(value) !== 'string')
    throw createErrorAt(table, row, `append of ${JSON.stringify(table.values.at(value))}; expected a text`);
  return value;
}

function readCasPair(table: EventTable, row: number): readonly [Json, Json] {
  const value = findCasPair(table.valueAt(row));
  if (value !== undefined && isList(value) && value.length === 2) {
    const [from, to] = value;
    if (from !== undefined && to !== undefined) return [from, to];
  }
  throw createErrorAt(table, row, `cas of ${JSON.stringify(value)}; expected [from, to]`);
}

function createKeyError(table: EventTable, row: number, isKeyed: boolean): HistoryError {
  return createErrorAt(
    table,
    row,
    isKeyed ? 'missing key; the lines before have one' : 'a key; the lines before have none',
  );
}
