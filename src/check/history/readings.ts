/** Other readings of recorded results, which options turn on. Each changes the table in place. */
import { isList, type Json, mapValues } from '../../base/lib/json.ts';
import { isObject } from '../json-shapes.ts';
import { type EventTable, eventCode } from './event-table.ts';
import { forEachSuccess, type PairedEvents } from './pair-events.ts';
import { isReadVerb } from './verb.ts';

export interface ReadingOptions {
  /** A successful read of `null` has an unknown result, as in Knossos. */
  readonly nilIsUnknown?: boolean | undefined;
  /** A failed operation may have happened, as if it had timed out. */
  readonly failIsUnknown?: boolean | undefined;
  /** A text such as "4" is the same value as the number 4. */
  readonly textIsNumber?: boolean | undefined;
}

export function applyReadings(table: EventTable, pairs: PairedEvents, options: ReadingOptions): void {
  if (options.textIsNumber === true)
    for (let row = 0; row < table.size; row++) {
      const value = table.valueAt(row);
      if (value !== undefined) table.setValue(row, convertNumericTexts(value));
    }
  if (options.failIsUnknown === true)
    table.type = table.type.map((type) => (type === eventCode.fail ? eventCode.info : type));
  if (options.nilIsUnknown === true)
    forEachSuccess(table, pairs, (callRow, endRow) => {
      const value = table.valueAt(endRow) ?? null;
      const verb = table.verbAt(callRow);
      if (isReadVerb(verb) && value === null) {
        table.type[endRow] = eventCode.info;
        table.hasIgnoredReads = true;
      } else if (verb === 'txn' && isList(value))
        table.setValue(
          endRow,
          value.filter((step) => !isNilRead(step)),
        );
    });
}

/** Calls `work` with the readings applied, and then restores the table. */
export function withReadings<Result>(
  table: EventTable,
  pairs: PairedEvents,
  options: ReadingOptions,
  work: () => Result,
): Result {
  const { type, value, pairFirst, hasIgnoredReads } = table;
  Object.assign(table, { type: type.slice(), value: value.slice(), pairFirst: pairFirst.slice() });
  try {
    applyReadings(table, pairs, options);
    return work();
  } finally {
    Object.assign(table, { type, value, pairFirst, hasIgnoredReads });
  }
}

/** Returns true for a step of a transaction such as `["r", "x", null]`. */
export function isNilRead(step: Json): boolean {
  return isList(step) && (step[0] === 'r' || step[0] === 'read') && step[2] === null;
}

/** Returns the number that a text spells in the usual way, and any other text as it is. */
export function parseNumericText(text: string): string | number {
  return String(Number(text)) === text && Number.isFinite(Number(text)) ? Number(text) : text;
}

function convertNumericTexts(value: Json): Json {
  if (typeof value === 'string') return parseNumericText(value);
  if (isList(value)) return value.map(convertNumericTexts);
  if (!isObject(value)) return value;
  return mapValues(value, convertNumericTexts);
}
