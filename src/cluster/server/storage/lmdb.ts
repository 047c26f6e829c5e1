import { statfsSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { crc32 } from 'node:zlib';
import { type Database, type Key, open, type RangeOptions, type RootDatabase } from 'lmdb';
import { unlessThrown } from '../../../base/lib/attempt.ts';
import { PRIVATE_FILE_MODE } from '../../../base/os/make-folder.ts';
import { logEntryField } from '../../../store/format/log-entry.ts';
import { DurableState } from '../../../store/node/durability/durable-state.ts';
import type { LogEntry } from '../../../store/node/log-entry.ts';
import { CorruptDataError, Reader } from '../codec/reader.ts';
import { Writer } from '../codec/writer.ts';
import { getErrorMessage } from '../error-details.ts';
import type { Engine, Recovery, RecoveryTarget } from './engine.ts';
import { checkAndPadLmdbFile } from './lmdb-header.ts';
import { RecoveredEntries } from './recovered-entries.ts';
import { createCorruptError, StorageError } from './storage-error.ts';

// Version 0.1.0 (format 2) has one log table with 32-bit keys, which wrapped around to 0 at index 2^32.
// In format 3, entries from that index on go to a second table, and wrapped ones are moved there at startup.
// A file without any gets format 3 with its next snapshot, so that it also opens on a full disk.
const LOW_TABLE_KEY_COUNT = 2 ** 32;
const LOW_TABLE_FORMAT = 2;
const TWO_TABLE_FORMAT = 3;
const FORMATS = [LOW_TABLE_FORMAT, TWO_TABLE_FORMAT];
/** Bulk work is split into transactions of this size, so that appends can run in between. */
const ENTRIES_PER_TRANSACTION = 2_000;
const BYTES_PER_TRANSACTION = 4 * 1024 * 1024;
/** Reading is synchronous, so recovery pauses after this many bytes, for the renewal of the folder's lock. */
const BYTES_PER_TURN = 1024 * 1024;
const CHECKSUM_BYTES = 4;
/** An EIO error is treated as a full disk if less than this much space is free. */
const MIN_FREE_BYTES = 16 * 1024 * 1024;

const METADATA_KEY = 'state';

/** The engine's metadata, stored as JSON under `METADATA_KEY` in the `meta` table. */
interface Metadata {
  readonly format: number;
  /** The current snapshot replaces all log entries before this index. */
  readonly upTo: number;
  /** The number of entries in the current snapshot. */
  readonly rows: number;
}

const EMPTY_METADATA: Metadata = { format: TWO_TABLE_FORMAT, upTo: 0, rows: 0 };

/**
 * A storage engine (`--storage lmdb`) that keeps log entries in LMDB, keyed by index, along with the latest
 * snapshot. Transactions are atomic, so there are no torn writes. Each entry has a checksum to detect
 * corruption.
 */
export class LmdbEngine implements Engine {
  readonly #root: RootDatabase;
  readonly #meta: Database<Metadata, string>;
  /** Log entries with an index below `LOW_TABLE_KEY_COUNT`. */
  readonly #lowLog: Database<Buffer, number>;
  /** All later log entries. */
  readonly #highLog: Database<Buffer, number>;
  /** Snapshot entries, keyed by the snapshot's `upTo` and the entry's position in the snapshot. */
  readonly #snapshotEntries: Database<Buffer, [upTo: number, position: number]>;
  readonly #folder: string;
  #metadata = EMPTY_METADATA;

  /** @throws StorageError if the folder cannot be used */
  constructor(folder: string) {
    this.#folder = folder;
    const path = join(folder, 'log.mdb');
    const problem = checkAndPadLmdbFile(path);
    if (problem !== undefined) throw createCorruptError(path, `cannot be opened (${problem})`);
    try {
      // With `overlappingSync` off, a write resolves only once it is on disk. With `eventTurnBatching` off,
      // lmdb-js starts no batches of its own, whose unhandled rejections would crash the process.
      const syncOptions = { overlappingSync: false, eventTurnBatching: false } as const;
      // lmdb-js passes this to `mdb_env_open`, although its types omit it.
      const permissions = { permissionsMode: PRIVATE_FILE_MODE };
      this.#root = open({
        path,
        noSubdir: true,
        maxDbs: 4,
        encoding: 'binary',
        ...syncOptions,
        ...permissions,
      });
      this.#meta = this.#root.openDB({ name: 'meta', encoding: 'json' });
      this.#lowLog = this.#root.openDB({ name: 'log', encoding: 'binary', keyEncoding: 'uint32' });
      this.#highLog = this.#root.openDB({ name: 'high', encoding: 'binary' });
      this.#snapshotEntries = this.#root.openDB({ name: 'snapshot', encoding: 'binary' });
    } catch (cause) {
      throw createCorruptError(path, `cannot be opened (${getErrorMessage(cause)})`, { cause });
    }
  }

  /** Reads the snapshot and the log after it, and deletes what is obsolete. */
  async recover(target: RecoveryTarget = new DurableState()): Promise<Recovery> {
    await this.#loadMetadata();
    if (this.#metadata.format === LOW_TABLE_FORMAT) await this.#migrateWrappedEntries();

    const { upTo, rows: snapshotEntryCount } = this.#metadata;
    const recovered = new RecoveredEntries(target);
    const snapshotRows = this.#snapshotEntries
      .getRange({ start: [upTo, 0], end: [upTo, snapshotEntryCount] })
      .map(({ key: [, position], value }) => ({ key: position, value }));
    const readCount = await readRows(snapshotRows, 0, recovered);
    for (let position = readCount; position < snapshotEntryCount; position += 1) recovered.addLost();
    const nextIndex = await readRows(this.#entriesFrom(upTo), upTo, recovered);

    await this.#removeObsolete();
    return { nextIndex, tornCount: 0, corruptCount: recovered.lostCount };
  }

  async write(firstIndex: number, entries: readonly LogEntry[]): Promise<void> {
    await this.#commit(() => {
      entries.forEach((entry, offset) => {
        const index = firstIndex + offset;
        const table = index < LOW_TABLE_KEY_COUNT ? this.#lowLog : this.#highLog;
        table.put(index, encode(entry)).catch(ignoreWriteError);
      });
    });
  }

  async writeSnapshot(upTo: number, snapshot: Iterable<LogEntry>): Promise<void> {
    // A retry must not overwrite the current snapshot, since its entries may be at other positions by now.
    if (upTo !== this.#metadata.upTo || this.#metadata.rows === 0) {
      const rows = await this.#putInChunks(this.#snapshotEntries, encodeSnapshot(upTo, snapshot));
      await this.#commitMetadata({ format: TWO_TABLE_FORMAT, upTo, rows });
    }
    await this.#removeObsolete();
  }

  async close(): Promise<void> {
    await this.#root.close();
  }

  async #loadMetadata(): Promise<void> {
    const metadata = this.#meta.get(METADATA_KEY);
    if (metadata === undefined) return this.#commitMetadata(EMPTY_METADATA);
    if (!FORMATS.includes(metadata.format)) {
      const message = `${this.#folder} was written in format ${metadata.format}; this version of Orrery reads formats ${FORMATS.join(' and ')}`;
      throw new StorageError('version', message);
    }
    this.#metadata = metadata;
  }

  *#entriesFrom(index: number): Iterable<NumberedRow> {
    if (index < LOW_TABLE_KEY_COUNT) yield* this.#lowLog.getRange({ start: index });
    yield* this.#highLog.getRange({ start: index });
  }

  /** Copies wrapped entries to the second table. Safe to interrupt: the format changes in the last commit. */
  async #migrateWrappedEntries(): Promise<void> {
    const { upTo } = this.#metadata;
    const wrappedEntries = readWrappedEntries(this.#lowLog, upTo);
    if (wrappedEntries.length === 0 && upTo <= LOW_TABLE_KEY_COUNT) return;
    await this.#putInChunks(this.#highLog, wrappedEntries);
    await this.#commitMetadata({ ...this.#metadata, format: TWO_TABLE_FORMAT });
  }

  /** Commits the metadata, which is what makes a new snapshot current. */
  async #commitMetadata(metadata: Metadata): Promise<void> {
    await this.#commit(() => {
      this.#meta.put(METADATA_KEY, metadata).catch(ignoreWriteError);
    });
    this.#metadata = metadata;
  }

  /**
   * Runs `write` in one transaction. Every write must go through here, because lmdb-js only reports the cause
   * of a failure for explicit transactions. A failed transaction has no effect and can be retried.
   */
  async #commit(write: () => void): Promise<void> {
    try {
      await this.#root.batch(write);
    } catch (error) {
      throw isDiskFull(await getCommitErrno(error), this.#folder)
        ? Object.assign(new Error('no space left', { cause: error }), { code: 'ENOSPC' })
        : error;
    }
  }

  /** Deletes older snapshots, and the log entries that the current snapshot replaces. */
  async #removeObsolete(): Promise<void> {
    const { upTo } = this.#metadata;
    // An `upTo` beyond 32 bits is no valid key of this table, and makes all of its entries obsolete.
    await this.#removeInChunks(this.#lowLog, upTo < LOW_TABLE_KEY_COUNT ? { end: upTo } : {});
    await this.#removeInChunks(this.#highLog, { end: upTo });
    await this.#removeInChunks(this.#snapshotEntries, { end: [upTo, 0] });
    // Snapshots that were never completed.
    await this.#removeInChunks(this.#snapshotEntries, { start: [upTo + 1, 0] });
  }

  /** Holds only the rows of one transaction in memory. Returns how many were written. */
  async #putInChunks<RowKey extends Key>(
    table: Database<Buffer, RowKey>,
    rows: Iterable<Row<RowKey>>,
  ): Promise<number> {
    let rowCount = 0;
    for (const chunk of splitIntoChunks(rows)) {
      await this.#commit(() => {
        for (const [key, bytes] of chunk) table.put(key, bytes).catch(ignoreWriteError);
      });
      rowCount += chunk.length;
    }
    return rowCount;
  }

  async #removeInChunks<RowKey extends Key>(
    table: Database<Buffer, RowKey>,
    range: RangeOptions,
  ): Promise<void> {
    for (;;) {
      const keys = [...table.getKeys({ ...range, limit: ENTRIES_PER_TRANSACTION })];
      if (keys.length === 0) return;
      await this.#commit(() => {
        for (const key of keys) table.remove(key).catch(ignoreWriteError);
      });
    }
  }
}

type Row<RowKey> = readonly [key: RowKey, bytes: Buffer];

interface NumberedRow {
  readonly key: number;
  readonly value: Buffer;
}

/** Recovers rows that are numbered from `firstIndex`. Returns the index after the last one. */
async function readRows(
  rows: Iterable<NumberedRow>,
  firstIndex: number,
  recovered: RecoveredEntries,
): Promise<number> {
  let nextIndex = firstIndex;
  let bytesInTurn = 0;
  for (const { key: index, value } of rows) {
    // A gap in the indexes means that entries were lost.
    for (; nextIndex < index; nextIndex += 1) recovered.addLost();
    const entry = decode(value);
    if (entry === undefined) recovered.addLost();
    else recovered.add(entry);
    nextIndex = index + 1;
    bytesInTurn += value.length;
    if (bytesInTurn < BYTES_PER_TURN) continue;
    bytesInTurn = 0;
    await nextTurn();
  }
  return nextIndex;
}

function* encodeSnapshot(upTo: number, entries: Iterable<LogEntry>): Iterable<Row<[number, number]>> {
  let position = 0;
  for (const entry of entries) yield [[upTo, position++], encode(entry)];
}

function* splitIntoChunks<RowKey>(rows: Iterable<Row<RowKey>>): Iterable<readonly Row<RowKey>[]> {
  let chunk: Row<RowKey>[] = [];
  let byteCount = 0;
  for (const row of rows) {
    chunk.push(row);
    byteCount += row[1].length;
    if (chunk.length < ENTRIES_PER_TRANSACTION && byteCount < BYTES_PER_TRANSACTION) continue;
    yield chunk;
    [chunk, byteCount] = [[], 0];
  }
  if (chunk.length > 0) yield chunk;
}

/** When a transaction fails, each of its writes rejects too. Ignore those: `#commit` reports the failure. */
function ignoreWriteError(): void {}

/** Returns the errno behind a failed commit. lmdb-js delivers it through a promise in `error.commitError`. */
async function getCommitErrno(error: unknown): Promise<number | undefined> {
  const commitError = error instanceof Error && 'commitError' in error ? error.commitError : undefined;
  const cause: unknown = await Promise.resolve(commitError).catch((reason: unknown) => reason);
  return typeof cause === 'object' && cause !== null && 'code' in cause ? Number(cause.code) : undefined;
}

/** A full disk first causes a short write, which LMDB reports as EIO, so check the free space then. */
function isDiskFull(code: number | undefined, folder: string): boolean {
  if (code !== constants.errno.EIO) return code === constants.errno.ENOSPC || code === constants.errno.EFBIG;
  const { bavail, bsize } = statfsSync(folder);
  return bavail * bsize < MIN_FREE_BYTES;
}

const writer = new Writer();

/** Encodes an entry as a CRC-32 followed by its bytes. */
function encode(entry: LogEntry): Buffer {
  writer.int32(0); // Placeholder for the checksum.
  logEntryField.write(writer, entry);
  const encoded = writer.take();
  encoded.writeUInt32LE(crc32(encoded.subarray(CHECKSUM_BYTES)), 0);
  return encoded;
}

/** Decodes an entry. Returns undefined if it is corrupt. */
function decode(encoded: Buffer): LogEntry | undefined {
  if (encoded.length <= CHECKSUM_BYTES) return undefined;
  const bytes = encoded.subarray(CHECKSUM_BYTES);
  if (crc32(bytes) !== encoded.readUInt32LE(0)) return undefined;
  return unlessThrown(CorruptDataError, () => logEntryField.read(new Reader(bytes)));
}

/** Reads the entries whose keys have wrapped. `firstIndex` is the first that the snapshot does not cover. */
function readWrappedEntries(
  log: Database<Buffer, number>,
  firstIndex: number,
): readonly (readonly [index: number, entry: Buffer])[] {
  const wrapped: [number, Buffer][] = [];
  // The keys have not wrapped if the last 32-bit key was never written.
  if (firstIndex < LOW_TABLE_KEY_COUNT && log.get(LOW_TABLE_KEY_COUNT - 1) === undefined) return wrapped;
  for (let index = Math.max(firstIndex, LOW_TABLE_KEY_COUNT); ; index += 1) {
    const entry = log.get(index % LOW_TABLE_KEY_COUNT);
    if (entry === undefined) return wrapped;
    wrapped.push([index, entry]);
  }
}
