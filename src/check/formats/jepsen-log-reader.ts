import type { Json } from '../../lib/json.ts';
import { removeTerminalCodes } from '../../lib/terminal-codes.ts';
import type { EventType } from '../history/event.ts';
import type { EventTable } from '../history/event-table.ts';
import { HistoryError, shortenText } from '../history/history-error.ts';
import { EdnCursor, EdnError, UnfinishedError } from './edn.ts';
import { EdnReader } from './edn-reader.ts';
import type { FormatReader } from './format-reader.ts';
import { LineSplitter } from './format-reader.ts';
import { JsonReader } from './json-reader.ts';

/**
 * Process, type, operation and value as `jepsen.util/op->str` prints them, after any text of the logger; old
 * histories of Knossos have brackets around them.
 */
const EVENT = /(?:^\[?|\s)(\d+)\s+:(invoke|ok|fail|info)\s+:?([^\s:"]+)(?:\s+(.*))?$/;

/** A line that ends within the type of an event, or directly after it. */
const TRUNCATED_TYPE = /(?:^\[?|\s)\d+\s+:[a-z]*$/;

/** The beginning of an EDN or JSON record: `{:` or `{"`. */
const RECORD = /\{\s*([:"])/;
/** The type of an event in such a record: `:type :invoke` or `"type": "invoke"`. */
const RECORDED_TYPE = /\btype"?\s*:?\s*[":](invoke|ok|fail|info)\b/;

/** Common formats that contain no history. */
const OTHER_FORMATS: readonly (readonly [RegExp, string])[] = [
  [/^</, 'HTML or XML'],
  [/^[[(\s]*\{\s*'/, 'a dict of Python, which json.dumps writes as JSON'],
  [/^(131$|\S+ \[\d+\] )/, 'a dbg.log, which the command grade reads'],
  [/^[[{\d"]/, 'JSON or EDN without operations'],
  [/^[\w.-]+:(\s|$)/, 'a testcase or YAML'],
];

const READ_FORMATS =
  'a JSON object a line or a list of them, maps of EDN, lines of Jepsen, or CSV with a header';

/**
 * Parses `history.txt` and logs of Jepsen: lines such as `INFO  jepsen.util - 0 :invoke :write 1`, among any
 * others.
 */
export class JepsenLogReader implements FormatReader {
  readonly #table: EventTable;
  readonly #lines: LineSplitter;
  readonly #firstLineNumber: number;
  #firstLine = '';
  /**
   * The format of the first event. Lines in other formats are ignored, because Jepsen's warnings repeat some
   * events in a different format.
   */
  #form: 'words' | 'record' | undefined;

  constructor(table: EventTable, firstLineNumber: number) {
    this.#table = table;
    this.#firstLineNumber = firstLineNumber;
    this.#lines = new LineSplitter(
      (line, number) => this.#addLine(removeTerminalCodes(line), number),
      firstLineNumber,
    );
  }

  push(chunk: string): void {
    this.#lines.push(chunk);
  }

  finish(): void {
    if (isTruncatedEvent(this.#table, removeTerminalCodes(this.#lines.rest))) {
      this.#table.isTruncated = true;
      this.#lines.drop();
    }
    this.#lines.finish();
    if (this.#form === undefined && this.#firstLine !== '')
      throw new HistoryError(
        this.#firstLineNumber,
        `${nameFormat(this.#firstLine)}; expected ${READ_FORMATS}`,
      );
  }

  /** A JSON or EDN record after the text of a logger. */
  #addEmbeddedRecord(line: string, number: number): void {
    const match = RECORD.exec(line);
    if (this.#form === 'words' || match === null || !RECORDED_TYPE.test(line)) return;
    this.#form = 'record';
    const record = line.slice(match.index, line.lastIndexOf('}') + 1);
    const reader =
      match[1] === ':' ? new EdnReader(this.#table, number) : new JsonReader(this.#table, number);
    reader.push(record);
    reader.finish();
    // Loggers truncate long lines anywhere in the file.
    this.#table.isTruncated = false;
  }

  #addLine(line: string, number: number): void {
    this.#firstLine ||= line.trim();
    const fields = EVENT.exec(line);
    if (fields === null) {
      this.#addEmbeddedRecord(line, number);
      return;
    }
    if (this.#form === 'record') return;
    this.#form = 'words';
    const [, process = '', type = '', verb = '', value = ''] = fields;
    const table = this.#table;
    table.hasValuesInFailures = true;
    table.add(
      type as EventType,
      table.findOrAddProcess(Number(process)),
      verb,
      undefined,
      type === 'invoke' || type === 'ok' ? readValue(value, number) : readRepeatedCall(value),
      Number.NaN,
      number,
    );
  }
}

/** Whether the file ends within this line: its operation is truncated, or its value is missing or incomplete. */
function isTruncatedEvent({ size, verbs }: EventTable, line: string): boolean {
  const [, , type, verb = '', value = ''] = EVENT.exec(line) ?? [];
  if (size === 0) return false;
  if (type === undefined) return TRUNCATED_TYPE.test(line);
  if (verbs.some((otherVerb) => otherVerb !== verb && otherVerb.startsWith(verb)) && !verbs.includes(verb))
    return true;
  if (type !== 'invoke' && type !== 'ok') return false;
  return value === '' ? type === 'ok' : readEdn(value) === undefined;
}

/** The probable format of a file without events. */
function nameFormat(line: string): string {
  const format = OTHER_FORMATS.find(([pattern]) => pattern.test(line));
  return `${format === undefined ? 'no known format' : format[1]} (${shortenText(line)})`;
}

/** Parses the first value of a text. What follows it is an error message of the client. */
function readValue(text: string, line: number): Json {
  const value = text === '' ? null : readEdn(text);
  if (value === undefined)
    throw new HistoryError(line, `value ${shortenText(text)}; expected a value of EDN`);
  return value;
}

/**
 * The value of a `fail` or `info` event, if it repeats the value of the call. Returns undefined in the usual case,
 * where an error such as :timed-out replaces or follows the value. Only a compare-and-set can fail without an
 * error.
 */
function readRepeatedCall(text: string): Json | undefined {
  return /^\[[^\]]+\]+$/.test(text) ? readEdn(text) : undefined;
}

function readEdn(text: string): Json | undefined {
  try {
    return new EdnCursor(`${text}\n`, 0).read();
  } catch (error) {
    if (error instanceof EdnError || error instanceof UnfinishedError) return undefined;
    throw error;
  }
}
