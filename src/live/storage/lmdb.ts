import { statfsSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import type { Database, RootDatabase } from 'lmdb';
import { open } from 'lmdb';
import type { LogEntry } from '../../core/log-entry.ts';
import { logEntryField } from '../../trace/log-entry.ts';
import { CorruptDataError, Reader } from '../codec/reader.ts';
import { Writer } from '../codec/writer.ts';
import type { Engine, Recovery } from './engine.ts';
import { checkLmdbFile } from './lmdb-header.ts';
import { RecoveredEntries } from './recovered-entries.ts';
import { StorageError } from './storage-error.ts';

/** Number of keys in the first table of the log, whose keys have 32 bits. */
const LOW_TABLE_KEY_COUNT = 2 ** 32;

/** Format 2 has no entry from index `LOW_TABLE_KEY_COUNT` on, so version 0.1.0 can read it. */
const FORMATS = [2, 3];
/** Entries of a snapshot in one transaction. Appended entries are written between two of them. */
const ENTRIES_PER_TRANSACTION = 2_000;
const CHECKSUM_BYTES = 4;
/** If a write fails with less free space than this, the disk counts as full. */
const MIN_FREE_BYTES = 16 * 1024 * 1024;

/** The value of `state` in the table `meta`. */
interface State {
  readonly format: number;
  /** The snapshot replaces all entries before this index. It is also the first part of the keys of its rows. */
  readonly upTo: number;
  readonly rows: number;
}

const EMPTY_STATE: State = { format: 2, upTo: 0, rows: 0 };

/**
 * Stores the log in LMDB: entries by index, and the latest snapshot in rows, each with a checksum. Transactions
 * are atomic, so there are no incomplete writes; an entry with a wrong checksum is corrupt.
 */
export class LmdbEngine implements Engine {
  readonly #root: RootDatabase;
  readonly #meta: Database<State, string>;
  /** Entries with indexes below `LOW_TABLE_KEY_COUNT`. */
  readonly #low: Database<Buffer, number>;
  /** All other entries. */
  readonly #high: Database<Buffer, number>;
  readonly #rows: Database<Buffer, [upTo: number, row: number]>;
  readonly #folder: string;
  #state = EMPTY_STATE;

  /** @throws StorageError if the folder cannot be used */
  constructor(folder: string) {
    this.#folder = folder;
    const path = join(folder, 'log.mdb');
    const problem = checkLmdbFile(path);
    if (problem !== undefined) throw createCorruptError(path, problem);
    try {
      // Without overlapping syncs, a write resolves only when it is on the disk. Without event turn batching,
      // the library starts no batches of its own, whose rejected promises would crash the process if a write
      // fails.
      const syncOptions = { overlappingSync: false, eventTurnBatching: false } as const;
      this.#root = open({ path, noSubdir: true, maxDbs: 4, encoding: 'binary', ...syncOptions });
      this.#meta = this.#root.openDB({ name: 'meta', encoding: 'json' });
      this.#low = this.#root.openDB({ name: 'log', encoding: 'binary', keyEncoding: 'uint32' });
      this.#high = this.#root.openDB({ name: 'high', encoding: 'binary' });
      this.#rows = this.#root.openDB<Buffer, [number, number]>({ name: 'snapshot', encoding: 'binary' });
    } catch (cause) {
      throw createCorruptError(path, cause instanceof Error ? cause.message : String(cause), { cause });
    }
  }

  async recover(): Promise<Recovery> {
    const storedState = this.#meta.get('state');
    if (storedState === undefined) await this.#commitState(EMPTY_STATE);
    else if (!FORMATS.includes(storedState.format))
      throw new StorageError(
        'version',
        `${this.#folder} was written in format ${storedState.format}; this version of Orrery reads formats ${FORMATS.join(' and ')}`,
      );
    else this.#state = storedState;
    if (this.#state.format === 2) await this.#moveWrapped();
    const { upTo, rows } = this.#state;
    const entries = new RecoveredEntries();
    let corrupt = 0;
    const addEntry = (bytes: Buffer | undefined): void => {
      const entry = bytes === undefined ? undefined : decode(bytes);
      if (entry === undefined) corrupt += 1;
      entries.add(entry ?? { kind: 'lost', key: undefined });
    };
    for (let row = 0; row < rows; row += 1) addEntry(this.#rows.get([upTo, row]));
    let nextIndex = upTo;
    for (const { key, value } of this.#entriesFrom(upTo)) {
      for (; nextIndex < key; nextIndex += 1) addEntry(undefined);
      addEntry(value);
      nextIndex = key + 1;
    }
    await this.#removeObsolete();
    // Without a snapshot, the log would grow by as many entries again. On a full disk it stays as it is.
    if (entries.isLong) await this.writeSnapshot(nextIndex, entries.all()).catch(() => {});
    return { entries: entries.all(), nextIndex, torn: 0, corrupt };
  }

  async write(first: number, entries: readonly LogEntry[]): Promise<void> {
    if (first + entries.length > LOW_TABLE_KEY_COUNT && this.#state.format === 2)
      await this.#commitState({ ...this.#state, format: 3 });
    await this.#commit(() => {
      entries.forEach((entry, offset) => {
        const index = first + offset;
        (index < LOW_TABLE_KEY_COUNT ? this.#low : this.#high)
          .put(index, encode(entry))
          .catch(ignoreWriteError);
      });
    });
  }

  async writeSnapshot(upTo: number, entries: readonly LogEntry[]): Promise<void> {
    for (let from = 0; from < entries.length; from += ENTRIES_PER_TRANSACTION) {
      await this.#commit(() => {
        entries.slice(from, from + ENTRIES_PER_TRANSACTION).forEach((entry, offset) => {
          this.#rows.put([upTo, from + offset], encode(entry)).catch(ignoreWriteError);
        });
      });
    }
    const format = upTo > LOW_TABLE_KEY_COUNT ? 3 : this.#state.format;
    await this.#commitState({ format, upTo, rows: entries.length });
    await this.#removeObsolete();
  }

  async close(): Promise<void> {
    await this.#root.close();
  }

  *#entriesFrom(index: number): Iterable<{ readonly key: number; readonly value: Buffer }> {
    if (index < LOW_TABLE_KEY_COUNT) yield* this.#low.getRange({ start: index });
    yield* this.#high.getRange({ start: index });
  }

  /**
   * Moves wrapped entries of 0.1.0 to the second table. It can be repeated, since the folder stays valid until
   * the last commit.
   */
  async #moveWrapped(): Promise<void> {
    const { upTo } = this.#state;
    const wrapped = readWrapped(this.#low, upTo);
    if (wrapped.length === 0 && upTo <= LOW_TABLE_KEY_COUNT) return;
    for (let from = 0; from < wrapped.length; from += ENTRIES_PER_TRANSACTION) {
      await this.#commit(() => {
        for (const [index, entry] of wrapped.slice(from, from + ENTRIES_PER_TRANSACTION))
          this.#high.put(index, entry).catch(ignoreWriteError);
      });
    }
    await this.#commitState({ ...this.#state, format: 3 });
  }

  /**
   * Writes the state, which makes a new snapshot valid. `#state` changes before the commit, so that a state that is committed
   * meanwhile builds on this one.
   */
  async #commitState(state: State): Promise<void> {
    const previousState = this.#state;
    this.#state = state;
    try {
      await this.#commit(() => {
        this.#meta.put('state', state).catch(ignoreWriteError);
      });
    } catch (error) {
      if (this.#state === state) this.#state = previousState;
      throw error;
    }
  }

  /**
   * Runs one transaction. All writes need one: only then does the library report the cause of a failure. A
   * failed transaction has no effect and can be repeated.
   */
  async #commit(write: () => void): Promise<void> {
    try {
      await this.#root.batch(write);
    } catch (error) {
      throw isDiskFull(await findCause(error), this.#folder)
        ? Object.assign(new Error('no space left', { cause: error }), { code: 'ENOSPC' })
        : error;
    }
  }

  /** Removes entries that the snapshot replaces, and older snapshots. */
  async #removeObsolete(): Promise<void> {
    const { upTo } = this.#state;
    await this.#remove(this.#low, [...this.#low.getKeys(upTo < LOW_TABLE_KEY_COUNT ? { end: upTo } : {})]);
    await this.#remove(this.#high, [...this.#high.getKeys({ end: upTo })]);
    await this.#remove(
      this.#rows,
      [...this.#rows.getKeys()].filter(([snapshotIndex]) => snapshotIndex !== upTo),
    );
  }

  async #remove<Key extends number | [number, number]>(
    table: Database<Buffer, Key>,
    keys: readonly Key[],
  ): Promise<void> {
    for (let from = 0; from < keys.length; from += ENTRIES_PER_TRANSACTION) {
      await this.#commit(() => {
        for (const key of keys.slice(from, from + ENTRIES_PER_TRANSACTION))
          table.remove(key).catch(ignoreWriteError);
      });
    }
  }
}

/** Ignores the error of a single write: if a transaction fails, each of its writes rejects, too, and `#commit` reports it. */
function ignoreWriteError(): void {}

/** The library reports the cause of a failed commit in a promise. @returns the errno of the system */
async function findCause(error: unknown): Promise<number | undefined> {
  const pending = error instanceof Error && 'commitError' in error ? error.commitError : undefined;
  const cause: unknown = await Promise.resolve(pending).catch((reason: unknown) => reason);
  return typeof cause === 'object' && cause !== null && 'code' in cause ? Number(cause.code) : undefined;
}

/** On a full disk, the first write is a short one, which LMDB reports as EIO. */
function isDiskFull(code: number | undefined, folder: string): boolean {
  if (code !== constants.errno.EIO) return code === constants.errno.ENOSPC || code === constants.errno.EFBIG;
  const { bavail, bsize } = statfsSync(folder);
  return bavail * bsize < MIN_FREE_BYTES;
}

function createCorruptError(path: string, why: string, options?: ErrorOptions): StorageError {
  return new StorageError(
    'corrupt',
    `${path} cannot be opened (${why}): restore it, or move the folder away and let the others fill an empty one`,
    options,
  );
}

const writer = new Writer();

function encode(entry: LogEntry): Buffer {
  writer.int32(0);
  logEntryField.write(writer, entry);
  const encoded = writer.take();
  encoded.writeUInt32LE(crc32(encoded.subarray(CHECKSUM_BYTES)), 0);
  return encoded;
}

/** @returns undefined if the entry is corrupt */
function decode(encoded: Buffer): LogEntry | undefined {
  if (encoded.length <= CHECKSUM_BYTES) return undefined;
  const bytes = encoded.subarray(CHECKSUM_BYTES);
  if (crc32(bytes) !== encoded.readUInt32LE(0)) return undefined;
  try {
    return logEntryField.read(new Reader(bytes));
  } catch (error) {
    if (error instanceof CorruptDataError) return undefined;
    throw error;
  }
}

/**
 * Reads entries with indexes from `LOW_TABLE_KEY_COUNT` on, as version 0.1.0 wrote them: its keys wrapped around to 0.
 * @param firstIndex index at which reading starts, since the snapshot replaces all entries before it
 */
function readWrapped(
  log: Database<Buffer, number>,
  firstIndex: number,
): readonly (readonly [index: number, entry: Buffer])[] {
  const wrapped: [number, Buffer][] = [];
  if (firstIndex < LOW_TABLE_KEY_COUNT && log.get(LOW_TABLE_KEY_COUNT - 1) === undefined) return wrapped;
  for (let index = Math.max(firstIndex, LOW_TABLE_KEY_COUNT); ; index += 1) {
    const entry = log.get(index % LOW_TABLE_KEY_COUNT);
    if (entry === undefined) return wrapped;
    wrapped.push([index, entry]);
  }
}
