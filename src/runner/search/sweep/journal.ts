import { closeSync, fsyncSync, openSync, readFileSync, renameSync, truncateSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { tryParseJson } from '../../../base/lib/json.ts';
import { maskSecrets } from '../../../base/os/secrets.ts';
import { unlessSystemError } from '../../../base/os/system-error.ts';
import type { TestcaseText } from '../../open/testcase.ts';
import type { BatchResult } from './batch.ts';
import type { SeedRange } from './seed-range.ts';

/** Identifies a sweep. It can only be resumed by the same build, with the same testcases. */
export interface JournalHeader {
  /** The format version. Also distinguishes header lines from result lines. */
  readonly journal: 1;
  /** A hash of the program's bundle. */
  readonly program: string;
  readonly testcases: readonly Pick<TestcaseText, 'file' | 'text' | 'loss' | 'set' | 'allowLostKeys'>[];
  /** As in `process.arch`. It is set only if the sweep runs real programs, whose runs depend on it. */
  readonly processor?: string;
  readonly seeds: SeedRange;
  /** The Redis queue name, if the sweep is distributed. */
  readonly queue?: string;
}

/** A journal read back from disk. */
export interface StoredJournal {
  readonly header: JournalHeader;
  readonly results: readonly BatchResult[];
  /** Length in bytes of the complete lines. Anything after that is a torn write. */
  readonly validBytes: number;
}

/** Thrown for a malformed journal. The message gives the file and line. */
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
 * The append-only results file from which an interrupted sweep resumes: a JSON header line, then one line per
 * batch result. The process can be killed at any point, because incomplete lines are ignored.
 */
export class Journal {
  readonly #fd: number;

  private constructor(fd: number) {
    this.#fd = fd;
  }

  /** Starts a new journal, keeping any existing one as `EARLIER_FILE_NAME`. */
  static create(folder: string, header: JournalHeader): Journal {
    unlessSystemError(() => renameSync(journalPath(folder), join(folder, EARLIER_FILE_NAME)), 'ENOENT');
    const journal = new Journal(openSync(journalPath(folder), 'ax'));
    journal.#write(header);
    return journal;
  }

  /** Reopens a journal for appending, without a torn last line. Adds a header if the seeds or queue changed. */
  static resume(folder: string, stored: StoredJournal, header: JournalHeader): Journal {
    truncateSync(journalPath(folder), stored.validBytes);
    const journal = new Journal(openSync(journalPath(folder), 'a'));
    const { seeds, queue } = stored.header;
    if (header.seeds.from !== seeds.from || header.seeds.to !== seeds.to || header.queue !== queue)
      journal.#write(header);
    return journal;
  }

  add(result: BatchResult): void {
    this.#write(maskSecrets(result));
  }

  close(): void {
    fsyncSync(this.#fd);
    closeSync(this.#fd);
  }

  #write(line: JournalHeader | BatchResult): void {
    let unwrittenBytes = Buffer.from(`${JSON.stringify(line)}\n`, 'utf8');
    while (unwrittenBytes.length > 0)
      unwrittenBytes = unwrittenBytes.subarray(writeSync(this.#fd, unwrittenBytes));
  }
}

/**
 * Reads a journal, using its last header. Returns `undefined` if it is missing or has no complete line.
 * @throws JournalError
 */
export function readJournal(folder: string): StoredJournal | undefined {
  const bytes = unlessSystemError(() => readFileSync(journalPath(folder)), 'ENOENT');
  if (bytes === undefined) return undefined;
  const validBytes = bytes.lastIndexOf(NEWLINE) + 1;
  // Drop the empty string after the final newline.
  const lines = bytes.subarray(0, validBytes).toString('utf8').split('\n').slice(0, -1);
  const entries = lines.map((line, index) => parseLine(line, `${journalPath(folder)}:${index + 1}`));
  const header = entries.findLast((line): line is JournalHeader => 'journal' in line);
  if (header === undefined) {
    if (entries.length === 0) return undefined;
    throw new JournalError(`${journalPath(folder)}:1: the header line is missing`);
  }
  return { header, results: entries.filter((line): line is BatchResult => !('journal' in line)), validBytes };
}

/** @param position `file:line`, for the error message */
function parseLine(line: string, position: string): JournalHeader | BatchResult {
  const parsed = tryParseJson(line);
  // Every header has a `journal` field, and every result a `sum`.
  if (typeof parsed === 'object' && parsed !== null && ('journal' in parsed || 'sum' in parsed))
    return parsed as JournalHeader | BatchResult;
  throw new JournalError(`${position}: not a line of a journal`);
}
