import { constants, write } from 'node:fs';
import { type FileHandle, open, readdir, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { PRIVATE_FILE_MODE } from '../../../base/os/make-folder.ts';
import { DurableState } from '../../../store/node/durability/durable-state.ts';
import type { LogEntry } from '../../../store/node/log-entry.ts';
import { encodeBatch } from './batch.ts';
import type { Engine, Recovery, RecoveryTarget } from './engine.ts';
import { LengthMarker } from './length-marker.ts';
import { LogReader } from './log-reader.ts';
import { RecoveredEntries } from './recovered-entries.ts';
import { replaceFile, syncFolder } from './replace-file.ts';
import { createFormatError } from './storage-error.ts';

const LATEST_FORMAT = 2;
/**
 * Log files grow by this many zero bytes at a time. Syncing an overwrite is cheaper than syncing an append,
 * because the file size does not change.
 */
const PREALLOCATED_BYTES = 1024 * 1024;
/** A new log file is started beyond this size, which bounds the cost of rewriting the last at startup. */
const MAX_FILE_BYTES = 16 * 1024 * 1024;
/** Limits on a batch of a snapshot, in entries and value characters. Appends can run between batches. */
const SNAPSHOT_BATCH_ENTRIES = 500;
const SNAPSHOT_BATCH_CHARACTERS = 1024 * 1024;
/** Recovery writes a snapshot if more log files than this are not full. Every restart adds one. */
const MAX_SHORT_FILES = 16;
const REWRITE_BUFFER_BYTES = 1024 * 1024;
/**
 * On Linux, a write with O_DSYNC returns only once it is on disk. On macOS only F_FULLFSYNC flushes the drive's cache
 * (fsync(2)), which libuv's sync uses (src/unix/fs.c).
 */
const USES_DSYNC = process.platform === 'linux';
const WRITE_FLAGS =
  constants.O_CREAT | constants.O_TRUNC | constants.O_WRONLY | (USES_DSYNC ? constants.O_DSYNC : 0);

/** `fs.write` on a raw descriptor takes about two thirds of the time of `FileHandle.write`. */
const writeAt = promisify(write);

type FileKind = 'log' | 'snapshot';

/**
 * The default storage engine (`--storage log`): a write-ahead log in plain files. `0.log2` holds the entries
 * from index 0 on, and `500.snapshot2` replaces all entries before index 500. The trailing 2 is the format
 * version. Format 2 adds short keys, so a file of format 1 migrates by being renamed.
 *
 * Files are sequences of checksummed batches (see `batch.ts`), each appended with one durable write. A
 * snapshot starts a new log file, and the log files that it covers are deleted.
 *
 * During recovery, a torn batch at the end of the log is dropped, since it was never acknowledged. Unreadable
 * data anywhere else counts as corruption, and so does a log that ends before its `LengthMarker`.
 */
export class LogFileEngine implements Engine {
  readonly #folder: string;
  /** The log file being appended to; undefined until the first write after startup. */
  #file: FileHandle | undefined;
  /** The file offset of the next batch. */
  #position = 0;
  /** The size of the file, including the preallocated zeros. */
  #allocatedBytes = 0;
  /** Whether the next batch must start a new file. */
  #needsNewFile = false;
  /** The index of the last snapshot attempt, so that retrying it does not start yet another log file. */
  #lastSnapshotIndex = 0;
  /** The index after the last entry that is in the log files, or is being written to them. */
  #endIndex = Number.POSITIVE_INFINITY;
  /** The index after the last durable entry. */
  #durableIndex = 0;
  readonly #marker: LengthMarker;

  constructor(folder: string) {
    this.#folder = folder;
    this.#marker = new LengthMarker(folder);
  }

  async recover(target: RecoveryTarget = new DurableState()): Promise<Recovery> {
    // Delete the leftovers of interrupted snapshots.
    for (const name of await readdir(this.#folder))
      if (/^\d+\.snapshot\d+\.partial$/.test(name)) await rm(join(this.#folder, name));

    await this.#renameOldFiles();

    const recovered = new RecoveredEntries(target);
    const snapshotIndex = (await this.#findIndexes('snapshot')).at(-1) ?? 0;
    if (snapshotIndex > 0) await this.#readSnapshot(snapshotIndex, recovered);
    const logIndexes = await this.#findIndexes('log');
    const reader = new LogReader(recovered, snapshotIndex);
    for (const [fileIndex, firstIndex] of logIndexes.entries())
      await reader.readFile(this.#path('log', firstIndex), firstIndex, logIndexes[fileIndex + 1]);
    const readCount = reader.nextIndex;
    // A node without any such files starts its log again, and `FolderKind` tells whether it has lost one.
    if (snapshotIndex === 0 && logIndexes.length === 0) await this.#marker.remove();
    else reader.skipTo(await this.#marker.read());
    if (readCount < reader.nextIndex) await this.#recordLoss(reader);
    const { nextIndex, isTorn } = reader;

    const lastLogIndex = logIndexes.at(-1);
    if (lastLogIndex !== undefined) await rewriteFile(this.#path('log', lastLogIndex));
    await this.#removeObsolete(snapshotIndex);
    this.#endIndex = nextIndex;
    this.#durableIndex = nextIndex;
    // The node compacts a long log itself, but does not know its files. Best effort: the disk may be full.
    if ((await this.#countShortLogs()) > MAX_SHORT_FILES)
      await this.writeSnapshot(nextIndex, target.toSnapshot()).catch(() => {});
    return { nextIndex, tornCount: isTorn ? 1 : 0, corruptCount: recovered.lostCount };
  }

  async write(firstIndex: number, entries: readonly LogEntry[]): Promise<void> {
    this.#endIndex = firstIndex + entries.length;
    if (this.#needsNewFile) await this.close();
    this.#file ??= await this.#openFile(firstIndex);
    const batch = encodeBatch({ firstIndex, entries });
    const fits = this.#position + batch.length <= this.#allocatedBytes;
    // `Buffer.concat` pads the result with zeros. An empty batch only creates the file, and must not fill a small disk.
    const bytes =
      fits || entries.length === 0 ? batch : Buffer.concat([batch], batch.length + PREALLOCATED_BYTES);
    const { bytesWritten } = await writeAt(this.#file.fd, bytes, 0, bytes.length, this.#position);
    // A full disk can cause a short write. That is fine as long as only padding is missing.
    if (bytesWritten < batch.length) throw Object.assign(new Error('no space left'), { code: 'ENOSPC' });
    if (!USES_DSYNC) await this.#file.datasync();
    this.#durableIndex = firstIndex + entries.length;
    await this.#markBeyond(this.#position === 0 ? firstIndex : this.#lastSnapshotIndex);
    if (!fits) this.#allocatedBytes = this.#position + bytesWritten;
    this.#position += batch.length;
    if (this.#position > MAX_FILE_BYTES) this.#needsNewFile = true;
  }

  async writeSnapshot(snapshotIndex: number, entries: Iterable<LogEntry>): Promise<void> {
    if (snapshotIndex !== this.#lastSnapshotIndex) this.#needsNewFile = true;
    this.#lastSnapshotIndex = snapshotIndex;
    await this.#markBeyond(snapshotIndex);
    await replaceFile(this.#path('snapshot', snapshotIndex), encodeSnapshot(entries));
    await this.#removeObsolete(snapshotIndex);
  }

  /** A lost file that is put back is read only up to the next file, and the log must not then look whole. */
  async #recordLoss(reader: LogReader): Promise<void> {
    await this.write(reader.nextIndex, [{ kind: 'lost', key: undefined }]).finally(() => this.close());
    reader.skipTo(reader.nextIndex + 1);
  }

  /** Records that the log goes on after `index`, if it does. The other files would look complete if it ended there. */
  async #markBeyond(index: number): Promise<void> {
    if (this.#marker.length <= index && index < this.#durableIndex)
      await this.#marker.raise(this.#durableIndex);
  }

  /** The one migration of this engine. If it is interrupted, the next recovery finishes it. */
  async #renameOldFiles(): Promise<void> {
    const old = (await this.#listFiles()).filter(({ format }) => format !== LATEST_FORMAT);
    for (const { kind, index, format } of old)
      await rename(this.#path(kind, index, format), this.#path(kind, index));
    if (old.length > 0) await syncFolder(this.#folder);
  }

  /** Closes the current log file. A later write opens a new one. */
  async close(): Promise<void> {
    const file = this.#file;
    this.#file = undefined;
    this.#needsNewFile = false;
    await file?.close();
  }

  async #openFile(firstIndex: number): Promise<FileHandle> {
    const file = await open(this.#path('log', firstIndex), WRITE_FLAGS, PRIVATE_FILE_MODE);
    try {
      await syncFolder(this.#folder);
    } catch (error) {
      // A retry opens the file again, so do not leak this handle.
      await file.close();
      throw error;
    }
    this.#position = 0;
    this.#allocatedBytes = 0;
    return file;
  }

  #path(kind: FileKind, index: number, format = LATEST_FORMAT): string {
    return join(this.#folder, `${index}.${kind}${format}`);
  }

  /** Throws on an unknown format. */
  async #listFiles(): Promise<readonly { kind: FileKind; index: number; format: number }[]> {
    return (await readdir(this.#folder)).flatMap((name) => {
      const [, index, kind, format] = /^(\d+)\.(log|snapshot)(\d+)$/.exec(name) ?? [];
      if (format === undefined) return [];
      if (Number(format) !== 1 && Number(format) !== LATEST_FORMAT)
        throw createFormatError(join(this.#folder, name), format, LATEST_FORMAT);
      return [{ kind: kind as FileKind, index: Number(index), format: Number(format) }];
    });
  }

  /** Returns the indexes in the names of one kind of file, ascending. */
  async #findIndexes(kind: FileKind): Promise<readonly number[]> {
    const files = (await this.#listFiles()).filter((file) => file.kind === kind);
    return files.map(({ index }) => index).sort((a, b) => a - b);
  }

  async #countShortLogs(): Promise<number> {
    const logs = await Promise.all(
      (await this.#findIndexes('log')).map((index) => stat(this.#path('log', index))),
    );
    return logs.filter(({ size }) => size <= MAX_FILE_BYTES).length;
  }

  async #readSnapshot(snapshotIndex: number, recovered: RecoveredEntries): Promise<void> {
    // The entries of a snapshot are numbered from 0.
    const reader = new LogReader(recovered, 0);
    await reader.readFile(this.#path('snapshot', snapshotIndex), 0);
    // A snapshot only gets its final name once it is complete, so a missing end marker means corruption.
    if (!reader.hasEndMarker) recovered.addLost();
  }

  /** Deletes the files that the snapshot at `snapshotIndex` replaces. */
  async #removeObsolete(snapshotIndex: number): Promise<void> {
    const oldSnapshots = (await this.#findIndexes('snapshot')).filter((index) => index < snapshotIndex);
    const logIndexes = await this.#findIndexes('log');
    // A log file is fully covered if the next one starts at or before `snapshotIndex`, or the log ends there.
    const replacedLogs = logIndexes.filter(
      (firstIndex, fileIndex) =>
        firstIndex < snapshotIndex && (logIndexes[fileIndex + 1] ?? this.#endIndex) <= snapshotIndex,
    );
    // No write is in flight then, and a file frees its space only once it is closed.
    if (this.#endIndex <= snapshotIndex) await this.close();
    for (const index of oldSnapshots) await rm(this.#path('snapshot', index), { force: true });
    for (const firstIndex of replacedLogs) await rm(this.#path('log', firstIndex), { force: true });
  }
}

/**
 * Rewrites a file in place and syncs it. After a failed write, the page cache can hold data that never
 * reached the disk. See Rebello et al., "Can applications recover from fsync failures?", ATC 2020.
 */
async function rewriteFile(path: string): Promise<void> {
  await using file = await open(path, 'r+');
  const buffer = Buffer.alloc(REWRITE_BUFFER_BYTES);
  for (let position = 0; ;) {
    const { bytesRead } = await file.read(buffer, 0, REWRITE_BUFFER_BYTES, position);
    if (bytesRead === 0) break;
    await file.write(buffer, 0, bytesRead, position);
    position += bytesRead;
  }
  await file.sync();
}

/** Encodes a snapshot as batches. A final empty one, whose index is the entry count, marks the end. */
function* encodeSnapshot(entries: Iterable<LogEntry>): Iterable<Buffer> {
  // The current batch, its start index and its size.
  let batch: LogEntry[] = [];
  let firstIndex = 0;
  let characterCount = 0;
  for (const entry of entries) {
    batch.push(entry);
    characterCount += 'record' in entry ? (entry.record.value?.length ?? 0) : 0;
    if (batch.length < SNAPSHOT_BATCH_ENTRIES && characterCount < SNAPSHOT_BATCH_CHARACTERS) continue;
    yield encodeBatch({ firstIndex, entries: batch });
    firstIndex += batch.length;
    batch = [];
    characterCount = 0;
  }
  if (batch.length > 0) yield encodeBatch({ firstIndex, entries: batch });
  yield encodeBatch({ firstIndex: firstIndex + batch.length, entries: [] });
}
