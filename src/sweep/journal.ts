import { closeSync, fsyncSync, ftruncateSync, openSync, readFileSync, renameSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import type { BatchResult } from './batch.ts';
import type { SeedRange } from './seed-range.ts';

/** Identifies a sweep. Only the same program can resume it, with the same testcases. */
export interface JournalHeader {
  readonly journal: 1;
  /** Changes with every change of the program. */
  readonly program: string;
  readonly testcases: readonly { readonly file: string; readonly text: string }[];
  readonly seeds: SeedRange;
  /** Name of the queue in Redis, where machines share the sweep. */
  readonly queue?: string;
}

/** The content of the journal of an earlier sweep. */
export interface StoredJournal {
  readonly header: JournalHeader;
  readonly results: readonly BatchResult[];
  /** Bytes of complete lines; a line that was cut off follows them. */
  readonly length: number;
}

/** A journal that cannot be read. The message names file and line. */
export class JournalError extends Error {
  override readonly name = 'JournalError';
}

const NEWLINE = 10;
const FILE_NAME = 'journal.ndjson';
const EARLIER_FILE_NAME = 'journal.earlier.ndjson';

export function journalPath(folder: string): string {
  return join(folder, FILE_NAME);
}

/**
 * The append-only file of results from which an interrupted sweep resumes: a header, then a line for each result. The
 * process may be killed at any moment, since a line counts only if it is complete.
 */
export class Journal {
  readonly #fd: number;

  private constructor(fd: number) {
    this.#fd = fd;
  }

  /** Creates a journal; an existing one is renamed. */
  static create(folder: string, header: JournalHeader): Journal {
    try {
      renameSync(journalPath(folder), join(folder, EARLIER_FILE_NAME));
    } catch (error) {
      if (!isMissing(error)) throw error;
    }
    const journal = new Journal(openSync(journalPath(folder), 'ax'));
    journal.#write(header);
    return journal;
  }

  /** Appends to a journal. A header with other seeds or another queue than before is appended too. */
  static resume(folder: string, stored: StoredJournal, header: JournalHeader): Journal {
    const fd = openSync(journalPath(folder), 'r+');
    ftruncateSync(fd, stored.length);
    closeSync(fd);
    const journal = new Journal(openSync(journalPath(folder), 'a'));
    const { seeds, queue } = stored.header;
    if (header.seeds.from !== seeds.from || header.seeds.to !== seeds.to || header.queue !== queue)
      journal.#write(header);
    return journal;
  }

  add(result: BatchResult): void {
    this.#write(result);
  }

  close(): void {
    fsyncSync(this.#fd);
    closeSync(this.#fd);
  }

  #write(line: JournalHeader | BatchResult): void {
    let rest = Buffer.from(`${JSON.stringify(line)}\n`, 'utf8');
    while (rest.length > 0) rest = rest.subarray(writeSync(this.#fd, rest));
  }
}

/** @returns undefined where there is no journal, or none with a complete line */
export function readJournal(folder: string): StoredJournal | undefined {
  const bytes = readIfExists(journalPath(folder));
  if (bytes === undefined) return undefined;
  const length = bytes.lastIndexOf(NEWLINE) + 1;
  // The text after the last newline is empty.
  const lines = bytes.subarray(0, length).toString('utf8').split('\n').slice(0, -1);
  const parsed = lines.map((line, index) => parseLine(line, `${journalPath(folder)}:${index + 1}`));
  const header = parsed.findLast((line): line is JournalHeader => 'journal' in line);
  if (header === undefined) {
    if (parsed.length === 0) return undefined;
    throw new JournalError(`${journalPath(folder)}:1: the head is missing`);
  }
  return { header, results: parsed.filter((line): line is BatchResult => !('journal' in line)), length };
}

/** @param position file and line, for the error */
function parseLine(line: string, position: string): JournalHeader | BatchResult {
  try {
    const parsed: unknown = JSON.parse(line);
    if (typeof parsed === 'object' && parsed !== null && ('journal' in parsed || 'sum' in parsed))
      return parsed as JournalHeader | BatchResult;
  } catch {
    // Reported below, like JSON of another kind.
  }
  throw new JournalError(`${position}: not a line of a journal`);
}

function readIfExists(path: string): Buffer | undefined {
  try {
    return readFileSync(path);
  } catch (error) {
    if (isMissing(error)) return undefined;
    throw error;
  }
}

function isMissing(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ENOENT';
}
