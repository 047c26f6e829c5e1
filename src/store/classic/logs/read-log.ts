import { removeTerminalCodes } from '../../../base/lib/terminal-codes.ts';
import { LineScanner } from './line-scanner.ts';
import type { LogRecord } from './log-record.ts';
import { parseLogLine } from './parse-log-line.ts';

/** The course program writes its very first record, ` [0] APP`, without an address. It belongs to this node. */
export const FIRST_NODE = 1;

/** The first line of each log: a constant that the course's own program writes. */
export const HEADER = '131';
/** Matches the start of a line, `7.0.0.0:0 [12] `, with any spacing. */
const ADDRESS_AND_TICK = /^([\d.]+:\d+)\s*(\[\d+\])\s*/;

/** Node 1 of the course's framework logs this late in each run, unless it has failed. */
export const TIME_MARK = '@@time=500';

const TAB = 9;
const CARRIAGE_RETURN = 13;
const SPACE = 32;

/**
 * A streaming parser for `dbg.log`, the log format of the classic (university course) testcases. Call `feed`
 * with chunks of any size, then `end`. It is lenient, since logs come from other implementations: it accepts
 * CRLF, indentation, color codes and a missing header, and counts the lines that it does not recognize.
 */
export class LogReader {
  readonly #onRecord: (record: LogRecord) => void;
  readonly #onLine: ((line: string) => void) | undefined;
  readonly #gluedLine: number | undefined;
  readonly #scanner = new LineScanner();
  #partialLine = '';
  #lineCount = 0;
  #recordCount = 0;
  #unknownLineCount = 0;
  #hasReadLine = false;
  #isCutOff = false;
  #hasHeader = false;
  #hasTimeMark = false;
  #isOfFramework = false;
  #hasBlankAfterHeader = false;

  /**
   * @param onLine called for every nonblank line except the header, with its spacing normalized
   * @param gluedLine the number of a line that has the next log's header stuck to its end, which happens when
   * logs without a trailing newline are concatenated
   */
  constructor(onRecord: (record: LogRecord) => void, onLine?: (line: string) => void, gluedLine?: number) {
    this.#onRecord = onRecord;
    this.#onLine = onLine;
    this.#gluedLine = gluedLine;
  }

  /** The number of records parsed so far. */
  get recordCount(): number {
    return this.#recordCount;
  }

  /** The number of unrecognized lines so far. */
  get unknownLineCount(): number {
    return this.#unknownLineCount;
  }

  /** The number of the line read last, counting from 1 and including blank lines. */
  get lineNumber(): number {
    return this.#lineCount;
  }

  get hasHeader(): boolean {
    return this.#hasHeader;
  }

  get hasTimeMark(): boolean {
    return this.#hasTimeMark;
  }

  /** After `end`: whether the course's framework wrote the log. It begins each record with a line break. */
  get isOfFramework(): boolean {
    return this.#isOfFramework;
  }

  feed(chunk: string): void {
    const text = removeTerminalCodes(this.#partialLine + chunk);
    let start = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
      this.#readLine(text, start, end);
      start = end + 1;
    }
    this.#partialLine = text.slice(start);
  }

  /** After `end`: whether the log seems truncated, as it ends in an unterminated line that is no record. */
  get isTruncated(): boolean {
    return this.#isCutOff;
  }

  /** Finishes the log by parsing any unterminated last line. */
  end(): void {
    const lastLine = this.#partialLine;
    this.#partialLine = '';
    const recordsBefore = this.#recordCount;
    this.#readLine(lastLine, 0, lastLine.length);
    if (lastLine.trim() === '') return;
    this.#isOfFramework ||= this.#hasBlankAfterHeader;
    this.#isCutOff = this.#recordCount === recordsBefore && !this.#isOfFramework && !this.#hasTimeMark;
  }

  /** Parses the line from `start` up to `lineEnd`, working on offsets so that `text` need not be sliced. */
  #readLine(text: string, start: number, lineEnd: number): void {
    this.#lineCount += 1;
    let end = lineEnd;
    while (end > start && isBlank(text.charCodeAt(end - 1))) end -= 1;
    if (this.#lineCount === this.#gluedLine) end -= HEADER.length;
    if (end <= start) {
      this.#hasBlankAfterHeader ||= this.#hasHeader && this.#lineCount === 2;
      return;
    }
    const isFirstLine = !this.#hasReadLine;
    this.#hasReadLine = true;
    if (isFirstLine && text.slice(start, end).trim() === HEADER) {
      this.#hasHeader = true;
      return;
    }
    this.#onLine?.(text.slice(start, end).trimStart().replace(ADDRESS_AND_TICK, '$1 $2 '));
    this.#scanner.begin(text, start, end);
    const defaultNode = this.#recordCount === 0 ? FIRST_NODE : undefined;
    const record = parseLogLine(this.#scanner, defaultNode);
    if (record === undefined) {
      if (text.endsWith(TIME_MARK, end)) this.#hasTimeMark = true;
      else this.#unknownLineCount += 1;
      return;
    }
    if (this.#recordCount === 0) this.#isOfFramework = text.slice(start, end).trimStart().startsWith('[');
    this.#recordCount += 1;
    this.#onRecord(record);
  }
}

function isBlank(code: number): boolean {
  return code === SPACE || code === CARRIAGE_RETURN || code === TAB;
}
