import type { Json } from '../../lib/json.ts';
import { isList } from '../../lib/json.ts';
import { hasLongNumber, keepLongNumbers } from '../../lib/long-numbers.ts';
import type { EventTable } from '../history/event-table.ts';
import { HistoryError, shortenText } from '../history/history-error.ts';
import { FastLineParser } from './fast-line.ts';
import type { RawRecord } from './field-names.ts';
import { canonicalizeFields } from './field-names.ts';
import type { FormatReader } from './format-reader.ts';
import { isTruncatedRecord } from './format-reader.ts';
import { addRecord } from './record.ts';

const LINE_FEED = 10;
const QUOTE = 34;
const COMMA = 44;
const BACKSLASH = 92;
const OPEN_BRACE = 123;
const CLOSE_BRACE = 125;
/** Maximum nesting depth, well below the point of a stack overflow. */
const MAX_DEPTH = 200;

/** Parses JSON objects: one per line, spread over several lines, or in an array. */
export class JsonReader implements FormatReader {
  readonly #table: EventTable;
  readonly #fastParser = new FastLineParser();
  #line: number;
  #hasLongNumbers = false;
  /** Whether each object so far had a line of its own. */
  #isByLine = true;
  /** The beginning of an incomplete object. */
  #incomplete = '';

  /** @param line the number of the first line */
  constructor(table: EventTable, line: number) {
    this.#table = table;
    this.#line = line;
  }

  push(chunk: string): void {
    const text = this.#incomplete === '' ? chunk : this.#incomplete + chunk;
    this.#hasLongNumbers = hasLongNumber(text);
    this.#incomplete = text.slice(this.#parseObjects(text));
  }

  finish(): void {
    if (this.#incomplete === '') return;
    if (this.#incomplete.charCodeAt(0) !== OPEN_BRACE) {
      this.#skipOtherLine(this.#incomplete);
      return;
    }
    if (this.#parse(this.#incomplete) === undefined && isTruncatedRecord(this.#table, this.#incomplete))
      this.#table.isTruncated = true;
    else this.#addObject(this.#incomplete);
  }

  /** Parses all complete objects. @returns the start of the incomplete rest */
  #parseObjects(text: string): number {
    let position = 0;
    while (position < text.length) {
      const code = text.charCodeAt(position);
      if (code === OPEN_BRACE) {
        const nextLine = this.#tryFastLine(text, position);
        const end = nextLine > 0 ? nextLine : this.#addNextObject(text, position);
        if (end < 0) return position;
        position = end;
        continue;
      }
      // All JSON whitespace has a character code of 32 (space) or less.
      if (code > 32 && !',[]'.includes(text.charAt(position))) {
        const end = text.indexOf('\n', position);
        if (end < 0) return position;
        this.#skipOtherLine(text.slice(position, end));
        position = end;
        continue;
      }
      if (code === LINE_FEED) this.#line++;
      position++;
    }
    return position;
  }

  /** Parses the line at `start` if it has the most frequent form. @returns the start of the next line, or -1 */
  #tryFastLine(text: string, start: number): number {
    const fast = this.#fastParser;
    const nextLine = fast.scan(text, start);
    if (nextLine < 0) return nextLine;
    const table = this.#table;
    table.add(
      fast.type,
      table.findOrAddProcess(fast.process),
      fast.verb,
      fast.key,
      fast.value,
      fast.time,
      this.#line,
    );
    this.#line++;
    return nextLine;
  }

  /** Parses the object at `start`. @returns its end, or -1 if it is incomplete */
  #addNextObject(text: string, start: number): number {
    const lineEnd = this.#isByLine ? text.indexOf('\n', start) : -1;
    if (lineEnd > 0 && text.charCodeAt(lineEnd - 1) === CLOSE_BRACE) {
      const record = this.#parse(text.slice(start, lineEnd));
      if (record !== undefined) {
        this.#addRecord(record);
        return lineEnd;
      }
    }
    const end = findObjectEnd(text, start);
    if (lineEnd > 0 || text.charCodeAt(end) === COMMA) this.#isByLine = false;
    if (end > 0) this.#addObject(text.slice(start, end));
    return end;
  }

  #addObject(text: string): void {
    const record = this.#parse(text);
    if (record === undefined) throw this.#badJson();
    this.#addRecord(record, text);
    for (let lineFeed = text.indexOf('\n'); lineFeed >= 0; lineFeed = text.indexOf('\n', lineFeed + 1))
      this.#line++;
  }

  /** @param text of the record, if it has several lines */
  #addRecord(record: RawRecord, text = ''): void {
    const history = findRecordList(record);
    if (history === undefined) {
      addRecord(this.#table, record, this.#line);
      return;
    }
    const listIndex = Object.values(record).filter(isListOfAny).indexOf(history);
    const lines = text.includes('\n') ? findRecordLines(text)[listIndex] : undefined;
    for (const [i, listedRecord] of history.entries())
      addRecord(this.#table, listedRecord, this.#line + (lines?.[i] ?? 0));
  }

  #parse(text: string): RawRecord | undefined {
    try {
      const parsed = JSON.parse(this.#hasLongNumbers ? keepLongNumbers(text) : text) as Json;
      if (isObject(parsed)) return parsed;
    } catch {
      // It is not a single object, which the caller handles.
    }
    return undefined;
  }

  #badJson(): HistoryError {
    return new HistoryError(
      this.#line,
      'bad JSON; expected one object such as {"type":"invoke","process":0,"operation":"read","key":"x"}',
    );
  }

  /** Other output of the program among its events is ignored, unless it may be a damaged event. */
  #skipOtherLine(line: string): void {
    if (this.#table.size > 0 && !line.includes('"type"')) return;
    throw new HistoryError(this.#line, `${shortenText(line.trimEnd())}; expected a JSON object`);
  }
}

/**
 * The only list of records in a document that is not itself an event, such as that of `{"seed": 1, "history":
 * […]}`.
 */
function findRecordList(record: RawRecord): readonly RawRecord[] | undefined {
  if (record.type !== undefined || record.process !== undefined) return undefined;
  const lists = Object.values(record).filter(
    (value): value is readonly RawRecord[] =>
      value !== null &&
      typeof value === 'object' &&
      isList(value) &&
      value.length > 0 &&
      value.every(isObject),
  );
  if (lists.length <= 1) return lists[0];
  const histories = lists.filter(([firstRecord = {}]) => isRecord(canonicalizeFields(firstRecord)));
  return histories.length === 1 ? histories[0] : undefined;
}

/** Whether it may be an event or an operation. */
function isRecord({
  type,
  callTime,
  time,
  process,
  operation,
}: ReturnType<typeof canonicalizeFields>): boolean {
  return (type ?? callTime ?? time) !== undefined && (process ?? operation) !== undefined;
}

function isListOfAny(value: Json): value is readonly Json[] {
  return value !== null && typeof value === 'object' && isList(value);
}

function isObject(value: Json): value is RawRecord {
  return value !== null && typeof value === 'object' && !isList(value);
}

/**
 * The position after the brace that closes the object at `start`; -1 if it is not in the text. Lists count too: `[` and `{`
 * differ only in bit 32, as `]` and `}` do.
 */
function findObjectEnd(text: string, start: number): number {
  let depth = 0;
  for (let p = start; p < text.length; p++) {
    const code = text.charCodeAt(p);
    if (code === QUOTE) {
      p = findTextEnd(text, p);
      if (p < 0) return -1;
    } else if ((code | 32) === OPEN_BRACE) {
      if (++depth > MAX_DEPTH) return p;
    } else if ((code | 32) === CLOSE_BRACE && --depth === 0) return p + 1;
  }
  return -1;
}

/** The position of the closing quote, or of a line feed, which no JSON string may contain. */
function findTextEnd(text: string, start: number): number {
  for (let p = start + 1; p < text.length; p++) {
    const code = text.charCodeAt(p);
    if (code === QUOTE || code === LINE_FEED) return p;
    if (code === BACKSLASH) p++;
  }
  return -1;
}

/** A string, a bracket or a line feed of JSON. Strings match as a whole, so that brackets in them are skipped. */
const TOKEN = /"(?:[^"\\]|\\.)*"|[[\]{}\n]/g;

/** For each list in a JSON document, the number of line feeds before each of its objects. */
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
      if (depth === 2) {
        list = token === '[' ? [] : undefined;
        if (list !== undefined) lists.push(list);
      } else if (depth === 3 && token === '{') list?.push(line);
    }
  }
  return lists;
}
