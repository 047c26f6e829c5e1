import type { Json } from '../../base/lib/json.ts';
import { LineSplitter } from '../../base/lib/line-splitter.ts';
import { removeTerminalCodes } from '../../base/lib/terminal-codes.ts';
import type { EventType } from '../history/event.ts';
import type { EventTable } from '../history/event-table.ts';
import { HistoryError, shortenText } from '../history/history-error.ts';
import { EdnCursor, EdnError, UnfinishedError } from './edn.ts';
import { EdnReader } from './edn-reader.ts';
import type { FormatReader } from './format-reader.ts';
import { JsonReader } from './json-reader.ts';

/**
 * Matches an event as `jepsen.util/op->str` prints it, after any logger prefix. Captures process, type,
 * operation and value. Old Knossos histories wrap the line in brackets.
 */
const EVENT_PATTERN = /(?:^\[?|\s)(\d+)\s+:(invoke|ok|fail|info)\s+:?([^\s:"]+)(?:\s+(.*))?$/s;

/** Jepsen's nemesis injects faults, and is no client. */
const NEMESIS_PATTERN = /:nemesis\s+:(?:invoke|info)\s/;

/** Matches a line that is cut off in or right after the event type. */
const TRUNCATED_TYPE_PATTERN = /(?:^\[?|\s)\d+\s+:[a-z]*$/;

/** Matches the start of an embedded EDN or JSON record: `{:` or `{"`. */
const RECORD_PATTERN = /\{\s*([:"])/;
/** Matches the event type in such a record: `:type :invoke` or `"type": "invoke"`. */
const RECORD_TYPE_PATTERN = /\btype"?\s*(?::\s*)?[":](invoke|ok|fail|info)\b/;

/** Patterns for the first line of files commonly passed by mistake, with a description for the error. */
const OTHER_FORMATS: readonly (readonly [RegExp, string])[] = [
  [/^</, 'HTML or XML'],
  [/^[[(\s]*\{\s*'/, 'a Python dict, which json.dumps can write as JSON'],
  // A `dbg.log` starts with the magic number 131, or with a node address and a tick.
  [/^(131$|\S+ \[\d+\] )/, 'a dbg.log, which is for orrery grade'],
  [/^[[{\d"]/, 'JSON or EDN without operations'],
  [/^[\w.-]+:(\s|$)/, 'a testcase or YAML'],
];

const SUPPORTED_FORMATS = 'JSON Lines, a JSON array, EDN maps, a Jepsen log, or CSV with a header';

/**
 * Reads events from Jepsen's `history.txt` and log files, such as `INFO jepsen.util - 0 :invoke :write 1`,
 * and notes all other lines. This is also the fallback reader, so it reports the error for unknown formats.
 */
export class JepsenLogReader implements FormatReader {
  readonly #table: EventTable;
  readonly #lines: LineSplitter;
  readonly #firstLineNumber: number;
  #firstLine = '';
  /**
   * The style of the first event: plain text or an embedded EDN/JSON record. Events in the other style are
   * ignored, because Jepsen's warnings repeat some events that way.
   */
  #eventStyle: 'text' | 'record' | undefined;

  constructor(table: EventTable, firstLineNumber: number) {
    this.#table = table;
    this.#firstLineNumber = firstLineNumber;
    this.#lines = new LineSplitter((line, lineNumber) => {
      for (const part of removeTerminalCodes(line).split('\r')) {
        const { size } = table;
        this.#addLine(part, lineNumber);
        if (table.size === size && part.trim() !== '' && !NEMESIS_PATTERN.test(part))
          table.unread.add('text', part, lineNumber);
      }
    }, firstLineNumber);
  }

  push(chunk: string): void {
    this.#lines.push(chunk);
  }

  finish(): void {
    if (isTruncatedEvent(this.#table, removeTerminalCodes(this.#lines.rest))) {
      this.#table.isTruncated = true;
    } else this.#lines.finish();
    if (this.#eventStyle === undefined && this.#firstLine !== '')
      throw new HistoryError(
        this.#firstLineNumber,
        `${describeFormat(this.#firstLine)}; expected ${SUPPORTED_FORMATS}`,
      );
  }

  /** Adds the JSON or EDN record that follows a logger prefix, if the line has one. */
  #addEmbeddedRecord(line: string, lineNumber: number): void {
    const match = RECORD_PATTERN.exec(line);
    if (this.#eventStyle === 'text' || match === null || !RECORD_TYPE_PATTERN.test(line)) return;
    this.#eventStyle = 'record';
    const record = line.slice(match.index, line.lastIndexOf('}') + 1);
    const reader =
      match[1] === ':' ? new EdnReader(this.#table, lineNumber) : new JsonReader(this.#table, lineNumber);
    reader.push(record);
    reader.finish();
    const around = line.slice(0, match.index) + line.slice(match.index + record.length);
    if (this.#table.isTruncated || RECORD_TYPE_PATTERN.test(around))
      this.#table.unread.add('text', line, lineNumber);
    // A cut-off record here means that the logger shortened the line, not that the file is truncated.
    this.#table.isTruncated = false;
  }

  #addLine(line: string, lineNumber: number): void {
    this.#firstLine ||= line.trim();
    const fields = EVENT_PATTERN.exec(line);
    if (fields === null) {
      this.#addEmbeddedRecord(line, lineNumber);
      return;
    }
    if (this.#eventStyle === 'record') return;
    this.#eventStyle = 'text';
    const [, process = '', type = '', name = '', value = ''] = fields;
    // Elle's own histories give transactions no verb.
    const verb = name === 'nil' ? 'txn' : name;
    const table = this.#table;
    // Jepsen echoes the arguments of a refused `cas`, which tells it from one that ended in an error.
    table.hasValuesInFailures = true;
    table.add(
      // `EVENT_PATTERN` matches only the four event types.
      type as EventType,
      table.findOrAddProcess(Number(process)),
      verb,
      undefined, // key
      type === 'invoke' || type === 'ok' ? parseValueOrThrow(value, lineNumber) : readEchoedArgument(value),
      Number.NaN, // time
      lineNumber,
    );
  }
}

/** Returns true if the unterminated last line is an event that was cut off in its type, verb or value. */
function isTruncatedEvent({ size, verbNames }: EventTable, line: string): boolean {
  const [, , type, verb = '', value = ''] = EVENT_PATTERN.exec(line) ?? [];
  if (size === 0) return false;
  if (type === undefined) return TRUNCATED_TYPE_PATTERN.test(line);
  const isPartialVerb =
    !verbNames.includes(verb) && verbNames.some((knownVerb) => knownVerb.startsWith(verb));
  if (isPartialVerb) return true;
  if (type !== 'invoke' && type !== 'ok') return false;
  // A call may lack a value, but an `ok` must have one.
  return value === '' ? type === 'ok' : tryParseEdn(value) === undefined;
}

/** Guesses from its first line what a file without events is, for the error message. */
function describeFormat(line: string): string {
  const format = OTHER_FORMATS.find(([pattern]) => pattern.test(line));
  return `${format === undefined ? 'no known format' : format[1]} (${shortenText(line)})`;
}

/** Parses the first EDN value in `text`. Anything after it is a client error message and is ignored. */
function parseValueOrThrow(text: string, lineNumber: number): Json {
  const value = text === '' ? null : tryParseEdn(text);
  if (value === undefined)
    throw new HistoryError(lineNumber, `value ${shortenText(text)}; expected an EDN value`);
  return value;
}

/**
 * Returns the value of a `fail` or `info` event if it is just the echoed `[from to]` of a refused
 * compare-and-set. Returns undefined in the usual case, where an error such as `:timed-out` replaces or
 * follows the value.
 */
function readEchoedArgument(text: string): Json | undefined {
  return /^\[[^\]]+\]+$/.test(text) ? tryParseEdn(text) : undefined;
}

function tryParseEdn(text: string): Json | undefined {
  try {
    return new EdnCursor(`${text}\n`, 0).read();
  } catch (error) {
    if (error instanceof EdnError || error instanceof UnfinishedError) return undefined;
    throw error;
  }
}
