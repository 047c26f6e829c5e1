/** Code shared by the readers of all history formats: their interface, buffering, and truncation. */

import { LimitError } from '../../base/lib/limits.ts';
import type { EventTable } from '../history/event-table.ts';
import { findCanonicalName } from '../history/field-names.ts';

const SAMPLE_LENGTH = 4096;

/** A streaming parser for one history format. Chunks may split anywhere. Throws `HistoryError`. */
export interface FormatReader {
  push(chunk: string): void;
  finish(): void;
}

/**
 * Returns true if `rest`, the unparsed end of the file, looks like one record that was cut off, as when the
 * writer is killed. If another record starts within `rest`, the file is malformed instead.
 *
 * Readers drop a truncated record. A lost completion just leaves its operation in flight. A lost call could
 * explain a value that others read, which `judgeEvents` takes into account.
 */
export function isTruncatedRecord({ size }: EventTable, rest: string): boolean {
  return size > 0 && !hasLaterRecord(rest);
}

/** Whether a record (`{` or `#jepsen.history.Op{`) starts on a later line, or after another on the same line. */
function hasLaterRecord(text: string): boolean {
  if (/\n[^\S\n]*(?:#[\w.]+)?\{/.test(text)) return true;
  // A value may be a list of objects too, but those have neither clients nor times.
  const start = text.search(/\}[^\w{}]*(?:#[\w.]+)?\{/);
  const names = start < 0 ? [] : (text.slice(start, start + SAMPLE_LENGTH).match(/[\w-]+/g) ?? []);
  return names.some((name) =>
    ['type', 'process', 'time', 'callTime'].includes(findCanonicalName(name) ?? ''),
  );
}

/**
 * Holds the start of a record until its end arrives. A long record is parsed again only when its length has doubled,
 * so the work is linear.
 */
export class RecordBuffer {
  readonly #parse: (text: string) => number;
  readonly #maxLength: number;
  #text = '';
  #unparsedLength = 0;

  /** @param parse takes all complete records of a text, and returns the offset of the rest */
  constructor(parse: (text: string) => number, maxLength: number) {
    this.#parse = parse;
    this.#maxLength = maxLength;
  }

  /** @throws LimitError */
  push(chunk: string, getLine: () => number): void {
    this.#text += chunk;
    // An attempt shortly before the one at the limit would be wasted.
    const isNearLimit = 8 * this.#unparsedLength > this.#maxLength;
    if (this.#text.length <= (isNearLimit ? this.#maxLength : 2 * this.#unparsedLength)) return;
    if (this.flush().length > this.#maxLength)
      throw new LimitError(`a record of more than ${this.#maxLength} characters`, getLine());
  }

  /** Parses what it can, and returns the rest. */
  flush(): string {
    this.#text = this.#text.slice(this.#parse(this.#text));
    this.#unparsedLength = this.#text.length;
    return this.#text;
  }
}
