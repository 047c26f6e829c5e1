import { statSync } from 'node:fs';
import { GzipTextDecoder } from '../../base/os/decode-gzip.ts';
import { readInChunks } from '../../base/os/read-in-chunks.ts';
import { FileError, type UserError } from '../../base/os/user-error.ts';
import { EventReader, looksLikeHistory } from '../../check/formats/event-reader.ts';
import { EventTable } from '../../check/history/event-table.ts';
import { HistoryError } from '../../check/history/history-error.ts';

/** Number of leading characters used to decide whether a file looks like a history. */
const HEAD_LENGTH = 8192;

/** Over-allocate the event table by this factor. Pages that are never touched cost no memory. */
const RESERVE_FACTOR = 1.2;
const EXPECTED_INPUT = 'a history that can be read';

/** One file of a history. `linesBefore` is the offset added to its line numbers. */
interface HistoryFile {
  readonly path: string;
  readonly linesBefore: number;
}

/**
 * Reads one or more files into a single event table. Lines are numbered consecutively across files; this
 * class maps those numbers back to a file and line for messages.
 */
export class HistoryReader {
  readonly table = new EventTable();
  readonly #files: HistoryFile[] = [];
  /** The start of the most recently read file. */
  #head = '';

  /**
   * Appends the events of a file to `table`.
   * @throws UserError if it cannot be read, HistoryError if it is not a history
   */
  read(path: string): void {
    const previousFile = this.#files.at(-1);
    // Continue after the line of the last event. The maximum covers a previous file without events.
    const linesBefore =
      previousFile === undefined
        ? 0
        : Math.max(previousFile.linesBefore, this.table.line[this.table.size - 1] ?? 0);
    this.#files.push({ path, linesBefore });
    // Clients in different files are distinct, even if they have the same name, so forget the names so far.
    this.table.forgetProcessNames();
    const reader = new EventReader(this.table, linesBefore + 1);
    const sizeBefore = this.table.size;
    let isFirstChunk = true;
    const onChunk = (chunk: string): void => {
      if (chunk === '') return;
      if (isFirstChunk) this.#head = chunk.slice(0, HEAD_LENGTH);
      reader.push(chunk);
      // Size the table once, from the first chunk, so that it need not grow repeatedly.
      if (isFirstChunk) {
        const eventsPerCharacter = (this.table.size - sizeBefore) / chunk.length;
        this.table.reserve(sizeBefore + estimateEventCount(path, eventsPerCharacter));
      }
      isFirstChunk = false;
    };
    readInChunks(path, EXPECTED_INPUT, onChunk, new GzipTextDecoder(onChunk));
    reader.finish();
  }

  /** Whether any events were read, or the text at least looks like a history in an unknown format. */
  get hasHistory(): boolean {
    return this.table.size > 0 || looksLikeHistory(this.#head);
  }

  /** Formats a line number of the table as `line N`, or as `path:N` if there are several files. */
  formatLocation(tableLine: number): string {
    const { path, line } = this.#locate(tableLine);
    return this.#files.length === 1 ? `line ${line}` : `${path}:${line}`;
  }

  /** Converts a `HistoryError` to a `UserError` with file and line. Rethrows any other error. */
  toUserError(error: unknown): UserError {
    if (!(error instanceof HistoryError)) throw error;
    return new FileError(this.#locate(error.line), error.problem);
  }

  #locate(tableLine: number): { readonly path: string; readonly line: number } {
    const { path = '', linesBefore = 0 } = this.#files.findLast((file) => file.linesBefore < tableLine) ?? {};
    return { path, line: tableLine - linesBefore };
  }
}

/**
 * Estimates the number of events in a file from the density of its first chunk. Returns 0 for stdin.
 */
function estimateEventCount(path: string, eventsPerCharacter: number): number {
  const size = path === '-' ? 0 : statSync(path).size;
  return Math.ceil(RESERVE_FACTOR * size * eventsPerCharacter);
}
