/**
 * Shared by the readers of all history formats: the interface, line splitting, and detection of a truncated file.
 */
import type { EventTable } from '../history/event-table.ts';

/** Parses the events of one format from text in arbitrary chunks. Both functions throw `HistoryError`. */
export interface FormatReader {
  push(chunk: string): void;
  finish(): void;
}

/**
 * Whether the file is truncated within its last record, as when its writer was killed. It is not if another record
 * starts in `rest`, on a line of its own: `\n{"type": …` or `\n#jepsen.history.Op{…`. Then the record before it is
 * malformed.
 *
 * The truncated event can be left out: without its end, an operation is open. But other clients may have read what a
 * missing call stored, which `judgeEvents` allows for.
 */
export function isTruncatedRecord({ size }: EventTable, rest: string): boolean {
  return size > 0 && !/\n\s*(\{|#[\w.]+\{)/.test(rest);
}

const CARRIAGE_RETURN = 13;

/** Splits text that arrives in chunks into lines, without their ends. */
export class LineSplitter {
  readonly #onLine: (line: string, number: number) => void;
  #number: number;
  #incomplete = '';

  /** @param onLine called with each line and its number, counted from `first` */
  constructor(onLine: (line: string, number: number) => void, first: number) {
    this.#onLine = onLine;
    this.#number = first;
  }

  /** The incomplete last line. */
  get rest(): string {
    return this.#incomplete;
  }

  push(chunk: string): void {
    const text = this.#incomplete === '' ? chunk : this.#incomplete + chunk;
    let start = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
      this.#onLine(
        text.slice(start, text.charCodeAt(end - 1) === CARRIAGE_RETURN ? end - 1 : end),
        this.#number++,
      );
      start = end + 1;
    }
    this.#incomplete = text.slice(start);
  }

  /** Emits the last line if it has no trailing newline. */
  finish(): void {
    if (this.#incomplete !== '') this.#onLine(this.#incomplete, this.#number);
    this.drop();
  }

  /** Drops the incomplete last line. */
  drop(): void {
    this.#incomplete = '';
  }
}
