import { statSync } from 'node:fs';
import { EventReader, looksLikeHistory } from '../../check/formats/event-reader.ts';
import { EventTable } from '../../check/history/event-table.ts';
import { HistoryError } from '../../check/history/history-error.ts';
import { readInChunks } from '../read-in-chunks.ts';
import type { UserError } from '../user-error.ts';
import { badInput } from '../user-error.ts';

/** Length of the beginning of a file that decides whether it looks like a history. */
const HEAD_LENGTH = 8192;

/** Room for more events than estimated, since unused room takes no memory. */
const RESERVE_FACTOR = 1.2;

/** A file of a history, and the number of lines in the files before it. */
interface FilePart {
  readonly path: string;
  readonly linesBefore: number;
}

/** Reads one or several files as a single history, and finds the file and line of each event. */
export class HistoryFiles {
  readonly table = new EventTable();
  readonly #parts: FilePart[] = [];
  /** The first characters of the last file. */
  #head = '';

  /** @throws UserError if the file cannot be read, HistoryError if it is not a history */
  read(path: string): void {
    const previousPart = this.#parts.at(-1);
    const linesBefore =
      previousPart === undefined
        ? 0
        : Math.max(previousPart.linesBefore, this.table.line[this.table.size - 1] ?? 0);
    this.#parts.push({ path, linesBefore });
    // Clients of different files are different, even if they have the same name.
    this.table.renewProcesses();
    const reader = new EventReader(this.table, linesBefore + 1);
    const sizeBefore = this.table.size;
    let isFirst = true;
    readInChunks(path, 'a history that can be read', (chunk) => {
      if (isFirst) this.#head = chunk.slice(0, HEAD_LENGTH);
      reader.push(chunk);
      if (isFirst)
        this.table.reserve(sizeBefore + estimateEvents(path, (this.table.size - sizeBefore) / chunk.length));
      isFirst = false;
    });
    reader.finish();
  }

  /** Whether there are events, or text that looks like a history in an unknown format. */
  get hasHistory(): boolean {
    return this.table.size > 0 || looksLikeHistory(this.#head);
  }

  placeOf(line: number): string {
    const { path = '', linesBefore = 0 } = this.#findPart(line) ?? {};
    return this.#parts.length === 1 ? `line ${line - linesBefore}` : `${path}:${line - linesBefore}`;
  }

  /** Adds file and line to an error about the history. Other errors are rethrown. */
  addPosition(error: unknown): UserError {
    if (!(error instanceof HistoryError)) throw error;
    const { path = '', linesBefore = 0 } = this.#findPart(error.line) ?? {};
    return badInput(`${path}:${error.line - linesBefore}:1: ${error.problem}`);
  }

  #findPart(line: number): FilePart | undefined {
    return this.#parts.findLast(({ linesBefore }) => linesBefore < line);
  }
}

/**
 * Estimates the number of events in a file from the density of its first chunk; 0 if its size is unknown.
 * @param eventsPerCharacter NaN for an empty file
 */
function estimateEvents(path: string, eventsPerCharacter: number): number {
  const size = path === '-' ? 0 : statSync(path).size;
  return Math.ceil(RESERVE_FACTOR * size * (eventsPerCharacter || 0));
}
