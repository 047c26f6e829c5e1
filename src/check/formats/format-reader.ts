/** Code shared by the readers of all history formats: their interface, line splitting, and truncation. */
import type { EventTable } from '../history/event-table.ts';

/** A streaming parser for one history format. Chunks may split anywhere. Throws `HistoryError`. */
export interface FormatReader {
  push(chunk: string): void;
  finish(): void;
}

/**
 * Returns true if `rest`, the unparsed end of the file, looks like one record that was cut off, as when the
 * writer is killed. If a later line of `rest` starts another record (`{` or `#jepsen.history.Op{`), the file
 * is malformed instead.
 *
 * Readers drop a truncated record. A lost completion just leaves its operation in flight. A lost call could
 * explain a value that others read, which `judgeEvents` takes into account.
 */
export function isTruncatedRecord({ size }: EventTable, rest: string): boolean {
  return size > 0 && !/\n\s*(\{|#[\w.]+\{)/.test(rest);
}

const CARRIAGE_RETURN = 13;

/** Splits streamed text into lines, stripping LF or CRLF line endings. */
export class LineSplitter {
  readonly #onLine: (line: string, lineNumber: number) => void;
  #lineNumber: number;
  #incomplete = '';

  constructor(onLine: (line: string, lineNumber: number) => void, firstLineNumber: number) {
    this.#onLine = onLine;
    this.#lineNumber = firstLineNumber;
  }

  /** The buffered text after the last newline. */
  get rest(): string {
    return this.#incomplete;
  }

  push(chunk: string): void {
    const text = this.#incomplete === '' ? chunk : this.#incomplete + chunk;
    let start = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
      const contentEnd = text.charCodeAt(end - 1) === CARRIAGE_RETURN ? end - 1 : end;
      this.#onLine(text.slice(start, contentEnd), this.#lineNumber++);
      start = end + 1;
    }
    this.#incomplete = text.slice(start);
  }

  /** Emits the last line if it has no trailing newline. */
  finish(): void {
    if (this.#incomplete !== '') this.#onLine(this.#incomplete, this.#lineNumber);
    this.drop();
  }

  /** Discards the buffered text after the last newline. */
  drop(): void {
    this.#incomplete = '';
  }
}
