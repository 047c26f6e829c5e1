import type { Json } from '../../base/lib/json.ts';
import type { EventType } from '../history/event.ts';
import { type EventTable, eventTypes } from '../history/event-table.ts';
import type { EdnCursor } from './edn.ts';

// ASCII codes.
const COLON = 58;
const OPEN_BRACE = 123;
const CLOSE_BRACE = 125;
const JEPSEN_TAG = '#jepsen.history.Op';

/**
 * The fast path for Jepsen operations such as `{:type :invoke, :process 0, :f :read}`. It writes straight
 * into the event table, without allocating a map. If `:type`, `:process` or `:f` is missing or malformed, the
 * caller falls back to the general EDN parser.
 */
export class EdnEventParser {
  readonly #table: EventTable;

  constructor(table: EventTable) {
    this.#table = table;
  }

  /**
   * Adds the event at the cursor to the table.
   * @returns true if the event was parsed and the cursor advanced past it; false leaves the cursor unchanged
   * @throws UnfinishedError, EdnError
   */
  tryParse(cursor: EdnCursor, line: number): boolean {
    const start = cursor.position;
    cursor.skipText(JEPSEN_TAG);
    if (cursor.code() !== OPEN_BRACE) return this.#rewind(cursor, start);
    cursor.position++;
    let type: EventType | undefined;
    let process: Json | undefined;
    // Jepsen calls the name of the operation `:f`.
    let verb: Json | undefined;
    let key: Json | undefined;
    let value: Json | undefined;
    let time: Json | undefined;
    let isFinal = false;
    let hasOtherFields = false;
    for (cursor.skipBlanks(); cursor.code() !== CLOSE_BRACE; cursor.skipBlanks()) {
      if (cursor.code() !== COLON) return this.#rewind(cursor, start);
      if (cursor.skipText(':type ')) type = parseType(cursor.read());
      else if (cursor.skipText(':process ')) process = cursor.read();
      else if (cursor.skipText(':f ')) verb = cursor.read();
      else if (cursor.skipText(':value ')) value = cursor.read();
      else if (cursor.skipText(':time ')) time = cursor.read();
      else if (cursor.skipText(':key ')) key = cursor.read();
      else if (cursor.skipText(':final? ')) isFinal = cursor.read() === true;
      // An error may say that a read has found nothing.
      else if (cursor.skipText(':error ')) return this.#rewind(cursor, start);
      else {
        // Skip an unknown field and its value.
        hasOtherFields = cursor.read() !== 'index' || hasOtherFields;
        cursor.read();
      }
    }
    if (type === undefined || typeof process !== 'number' || typeof verb !== 'string')
      return this.#rewind(cursor, start);
    // The value may stand under another name.
    if (value === undefined && hasOtherFields) return this.#rewind(cursor, start);
    if (key !== undefined && typeof key !== 'string') return this.#rewind(cursor, start);
    if (time !== undefined && typeof time !== 'number') return this.#rewind(cursor, start);
    // Skip the closing brace.
    cursor.position++;
    const table = this.#table;
    table.add(type, table.findOrAddProcess(process), verb, key, value, time ?? Number.NaN, line);
    if (isFinal) table.markFinal();
    return true;
  }

  #rewind(cursor: EdnCursor, start: number): false {
    cursor.position = start;
    return false;
  }
}

function parseType(value: Json): EventType | undefined {
  return eventTypes.find((type) => type === value);
}
