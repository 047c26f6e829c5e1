import { removeTerminalCodes } from '../../lib/terminal-codes.ts';
import { LineScanner, NO_MATCH } from './line-scanner.ts';
import type { LogRecord } from './log-record.ts';
import { parseLogLine } from './parse-log-line.ts';

/** The program of the assignment writes its first record, ` [0] APP` of the first node, without an address. */
export const FIRST_NODE = 1;

/** The first line of each log. */
export const HEADER = '131';
/** The beginning of a line, address and tick, with any blanks after them: `7.0.0.0:0 [12] `. */
const ADDRESS_AND_TICK = /^([\d.]+:\d+)\s*(\[\d+\])\s*/;

/**
 * Parses a `dbg.log` of any program, in arbitrary chunks. Unknown lines are counted; blank lines and the header
 * `131`, which may be missing, are not. Any line endings, leading whitespace and colour codes are accepted.
 */
export class LogReader {
  readonly #onRecord: (record: LogRecord) => void;
  readonly #onLine: ((line: string) => void) | undefined;
  readonly #gluedLine: number | undefined;
  readonly #line = new LineScanner();
  #rest = '';
  #lineCount = 0;
  #recordCount = 0;
  #unknownLineCount = 0;
  #hasReadLine = false;
  #isCutOff = false;
  #hasHeader = false;

  /**
   * @param onLine called for every line that is not blank, record or not, as `ADDRESS [TICK] TEXT`
   * @param gluedLine number of a line that ends with the header of the next log
   */
  constructor(onRecord: (record: LogRecord) => void, onLine?: (line: string) => void, gluedLine?: number) {
    this.#onRecord = onRecord;
    this.#onLine = onLine;
    this.#gluedLine = gluedLine;
  }

  get records(): number {
    return this.#recordCount;
  }

  /** Number of lines that are not records. */
  get unknown(): number {
    return this.#unknownLineCount;
  }

  /** The number of the last line, counted from 1, including blank lines. */
  get line(): number {
    return this.#lineCount;
  }

  get hasHeader(): boolean {
    return this.#hasHeader;
  }

  feed(piece: string): void {
    const text = removeTerminalCodes(this.#rest + piece);
    let start = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
      this.#readLine(text, start, end);
      start = end + 1;
    }
    this.#rest = text.slice(start);
  }

  /**
   * Whether the log was cut off within a line. If its records begin with a newline, the last one has none and is
   * still complete.
   */
  get isCutOff(): boolean {
    return this.#isCutOff;
  }

  /** Parses a last line without a newline. */
  end(): void {
    const lastLine = this.#rest;
    this.#rest = '';
    const recordsBefore = this.#recordCount;
    this.#readLine(lastLine, 0, lastLine.length);
    this.#isCutOff = lastLine.trim() !== '' && this.#recordCount === recordsBefore;
  }

  #readLine(text: string, start: number, lineEnd: number): void {
    this.#lineCount += 1;
    let end = lineEnd;
    while (end > start && isBlank(text.charCodeAt(end - 1))) end -= 1;
    if (this.#lineCount === this.#gluedLine) end -= HEADER.length;
    if (end <= start) return;
    const isFirstLine = !this.#hasReadLine;
    this.#hasReadLine = true;
    if (isFirstLine && text.slice(start, end).trim() === HEADER) {
      this.#hasHeader = true;
      return;
    }
    this.#onLine?.(text.slice(start, end).trimStart().replace(ADDRESS_AND_TICK, '$1 $2 '));
    this.#line.begin(text, start, end);
    const record = parseLogLine(this.#line, this.#recordCount === 0 ? FIRST_NODE : NO_MATCH);
    if (record === undefined) {
      this.#unknownLineCount += 1;
      return;
    }
    this.#recordCount += 1;
    this.#onRecord(record);
  }
}

/** All records of a text, and the number of other lines. */
export function readLog(text: string): { readonly records: LogRecord[]; readonly unknown: number } {
  const records: LogRecord[] = [];
  const reader = new LogReader((record) => records.push(record));
  reader.feed(text);
  reader.end();
  return { records, unknown: reader.unknown };
}

/** Blank, tab or carriage return. */
function isBlank(code: number): boolean {
  return code === 32 || code === 13 || code === 9;
}
