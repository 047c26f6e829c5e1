import { isList, type Json, tryParseJson } from '../../base/lib/json.ts';
import { LIMITS, requireDepth, requireShallow } from '../../base/lib/limits.ts';
import { hasLongNumber, quoteLongNumbers } from '../../base/lib/long-numbers.ts';
import type { EventTable } from '../history/event-table.ts';
import {
  type CanonicalFields,
  canonicalizeFields,
  findCanonicalName,
  type RawRecord,
} from '../history/field-names.ts';
import { HistoryError, shortenText } from '../history/history-error.ts';
import { isObject } from '../json-shapes.ts';
import { type FormatReader, isTruncatedRecord, RecordBuffer } from './format-reader.ts';
import { addRecord } from './record.ts';

const LINE_FEED = 10;
const SPACE = 32;
const QUOTE = 34;
const COMMA = 44;
const BACKSLASH = 92;
const OPEN_BRACKET = 91;
const CLOSE_BRACKET = 93;
const OPEN_BRACE = 123;
const CLOSE_BRACE = 125;
/** Returned in place of an offset if the text ends too early, so that the next chunk is needed. */
const INCOMPLETE = -1;
const BAD_JSON =
  'bad JSON; expected one object such as {"type":"invoke","process":0,"operation":"read","key":"x"}';

/**
 * Streams a JSON history into an `EventTable`. Accepts one object per line, pretty-printed objects, an array
 * of objects, or a document that contains such an array. It parses the whole line, and failing that, the text
 * up to the matching brace.
 */
export class JsonReader implements FormatReader {
  readonly #table: EventTable;
  #lineNumber: number;
  /** True if the current chunk has numbers that `JSON.parse` would round. */
  #hasLongNumbers = false;
  /** True as long as every object has been on a line by itself. */
  #isOneObjectPerLine = true;
  readonly #buffer = new RecordBuffer((text) => this.#parseObjects(text), LIMITS.jsonObject);

  constructor(table: EventTable, firstLineNumber: number) {
    this.#table = table;
    this.#lineNumber = firstLineNumber;
  }

  push(chunk: string): void {
    this.#buffer.push(chunk, () => this.#lineNumber);
  }

  finish(): void {
    const rest = this.#buffer.flush();
    if (rest === '') return;
    if (rest.charCodeAt(0) !== OPEN_BRACE) {
      this.#skipStrayLine(rest);
      return;
    }
    // The rest starts an object. Unless it is cut off, `#addObjectOrThrow` reports the error.
    if (isTruncatedRecord(this.#table, rest)) this.#table.isTruncated = true;
    else this.#addObjectOrThrow(rest);
  }

  /** Parses all complete objects in `text`. Returns the offset where the unparsed remainder starts. */
  #parseObjects(text: string): number {
    this.#hasLongNumbers = hasLongNumber(text);
    let position = 0;
    while (position < text.length) {
      const code = text.charCodeAt(position);
      if (code === OPEN_BRACE) {
        const end = this.#addObjectAt(text, position);
        if (end === INCOMPLETE) return position;
        position = end;
        continue;
      }
      const isSeparator = code <= SPACE || ',[]'.includes(text.charAt(position));
      if (!isSeparator) {
        const lineEnd = text.indexOf('\n', position);
        if (lineEnd < 0) return position;
        this.#skipStrayLine(text.slice(position, lineEnd));
        position = lineEnd;
        continue;
      }
      if (code === LINE_FEED) this.#lineNumber++;
      position++;
    }
    return position;
  }

  /** Parses and adds the object at `start`. Returns the offset after it, or `INCOMPLETE`. */
  #addObjectAt(text: string, start: number): number {
    // Try the rest of the line first, which saves looking for the matching brace.
    const lineEnd = this.#isOneObjectPerLine ? text.indexOf('\n', start) : INCOMPLETE;
    const hasWholeLine = lineEnd !== INCOMPLETE;
    if (hasWholeLine && lineEnd - start <= LIMITS.record && text.charCodeAt(lineEnd - 1) === CLOSE_BRACE) {
      const record = this.#tryParseObject(text.slice(start, lineEnd));
      if (record !== undefined) {
        this.#addRecords(record);
        return lineEnd;
      }
    }
    const end = findObjectEnd(text, start, this.#lineNumber);
    // The line was not one object, or the object is an array element. Stop trying whole lines.
    if (hasWholeLine || text.charCodeAt(end) === COMMA) this.#isOneObjectPerLine = false;
    if (end !== INCOMPLETE) this.#addObjectOrThrow(text.slice(start, end));
    return end;
  }

  /** Parses and adds the object that is all of `text`, and counts its lines. */
  #addObjectOrThrow(text: string): void {
    const record = this.#tryParseObject(text);
    if (record === undefined) throw new HistoryError(this.#lineNumber, BAD_JSON);
    this.#addRecords(record, text);
    for (let lineFeed = text.indexOf('\n'); lineFeed >= 0; lineFeed = text.indexOf('\n', lineFeed + 1))
      this.#lineNumber++;
  }

  /**
   * Adds a record, or each record of the list that it wraps.
   * @param text the record's source text, used to compute line numbers within a wrapped list
   */
  #addRecords(record: RawRecord, text = ''): void {
    const records = findRecordList(record);
    if (records === undefined) {
      addRecord(this.#table, record, this.#lineNumber);
      return;
    }
    // `findRecordLines` numbers the document's arrays in the same order.
    const listIndex = Object.values(record).filter(isList).indexOf(records);
    const lineOffsets = text.includes('\n') ? findRecordLines(text)[listIndex] : undefined;
    for (const [i, listedRecord] of records.entries())
      addRecord(this.#table, listedRecord, this.#lineNumber + (lineOffsets?.[i] ?? 0));
  }

  #tryParseObject(text: string): RawRecord | undefined {
    const parsed = tryParseJson(this.#hasLongNumbers ? quoteLongNumbers(text) : text) as Json | undefined;
    if (text.length > 2 * LIMITS.depth) requireShallow(parsed, this.#lineNumber);
    return isObject(parsed) ? parsed : undefined;
  }

  /** Skips stray program output between events. Throws before the first event, and for a corrupt event. */
  #skipStrayLine(line: string): void {
    this.#table.unread.add('text', line, this.#lineNumber);
    if (this.#table.size === 0 || isDamagedRecord(line))
      throw new HistoryError(this.#lineNumber, `${shortenText(line.trimEnd())}; expected a JSON object`);
  }
}

/** A line of a log may have a time and a process too, but it has no operation beside them. */
function isDamagedRecord(line: string): boolean {
  if (line.includes('"type"')) return true;
  if (!/^[^\w{]*\{\s*"/.test(line)) return false;
  const names = Array.from(line.matchAll(/"([\w-]+)"\s*:/g), ([, name = '']) => findCanonicalName(name));
  return names.includes('operation') && names.some((name) => name !== undefined && name !== 'operation');
}

/**
 * If `record` is a wrapper document such as `{"seed": 1, "history": [...]}`, returns its list of records.
 * Returns undefined if it is an event itself, or if it does not have exactly one such list.
 */
function findRecordList(record: RawRecord): readonly RawRecord[] | undefined {
  // Only events and operations have these fields.
  if (record.type !== undefined || record.process !== undefined) return undefined;
  const lists = Object.values(record).filter(
    (value): value is readonly RawRecord[] => isList(value) && value.length > 0 && value.every(isObject),
  );
  if (lists.length <= 1) return lists[0];
  const histories = lists.filter(([firstRecord = {}]) =>
    looksLikeHistoryRecord(canonicalizeFields(firstRecord)),
  );
  return histories.length === 1 ? histories[0] : undefined;
}

/** Returns true if these fields look like an event or an operation. */
function looksLikeHistoryRecord({ type, callTime, time, process, operation }: CanonicalFields): boolean {
  return (type ?? callTime ?? time) !== undefined && (process ?? operation) !== undefined;
}

/**
 * Returns the offset after the brace that closes the object at `start`, or `INCOMPLETE`.
 * @throws LimitError
 */
function findObjectEnd(text: string, start: number, line: number): number {
  let depth = 0;
  for (let position = start; position < text.length; position++) {
    const code = text.charCodeAt(position);
    if (code === QUOTE) {
      position = findStringEnd(text, position);
      if (position === INCOMPLETE) return INCOMPLETE;
    } else if (code === OPEN_BRACE || code === OPEN_BRACKET) {
      requireDepth(++depth, line);
    } else if ((code === CLOSE_BRACE || code === CLOSE_BRACKET) && --depth === 0) return position + 1;
  }
  return INCOMPLETE;
}

/** Returns the offset of the closing quote, or of a newline (illegal in a JSON string), or `INCOMPLETE`. */
function findStringEnd(text: string, start: number): number {
  for (let position = start + 1; position < text.length; position++) {
    const code = text.charCodeAt(position);
    if (code === QUOTE || code === LINE_FEED) return position;
    if (code === BACKSLASH) position++;
  }
  return INCOMPLETE;
}

/** Matches a JSON string, bracket or newline. Strings match whole, to skip the brackets inside them. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{}\n]/g;

/** For each top-level array in a JSON document, returns the 0-based line on which each object starts. */
function findRecordLines(document: string): readonly (readonly number[])[] {
  const lists: number[][] = [];
  let line = 0;
  let depth = 0;
  let list: number[] | undefined;
  for (const [token] of document.matchAll(TOKEN)) {
    if (token === '\n') line++;
    else if (token === ']' || token === '}') depth--;
    else if (token === '[' || token === '{') {
      depth++;
      // Depth 1 is the document, depth 2 its members, and depth 3 their elements.
      if (depth === 2) {
        list = token === '[' ? [] : undefined;
        if (list !== undefined) lists.push(list);
      } else if (depth === 3 && token === '{') list?.push(line);
    }
  }
  return lists;
}
