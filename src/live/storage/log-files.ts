import { constants, write } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { open, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { LogEntry } from '../../core/log-entry.ts';
import { encodeBatch, readBatches } from './batch.ts';
import type { Engine, Recovery } from './engine.ts';
import { RecoveredEntries } from './recovered-entries.ts';
import { replaceFile, syncFolder } from './replace-file.ts';
import { StorageError } from './storage-error.ts';

const FORMAT_VERSION = 1;
/**
 * Log files grow by this many zero bytes at a time. Syncing an overwrite is cheaper than syncing an append,
 * because the file size does not change.
 */
const PREALLOCATED_BYTES = 1024 * 1024;
/**
 * A new log file is started beyond this size. This bounds the cost of rewriting the last file at each
 * startup.
 */
const MAX_FILE_BYTES = 16 * 1024 * 1024;
/**
 * Limits on one batch of a snapshot, in entries and in value characters. Appends can run between two batches.
 */
const CHUNK_ENTRIES = 500;
const CHUNK_CHARACTERS = 1024 * 1024;
/** Recovery writes a snapshot if there are more log files than this. Every restart adds one. */
const MAX_FILES = 16;
const REWRITE_BUFFER_BYTES = 1024 * 1024;
/** With O_DSYNC, a write returns only once it is on disk. */
const DURABLE_WRITE_FLAGS = constants.O_CREAT | constants.O_TRUNC | constants.O_WRONLY | constants.O_DSYNC;

/** `fs.write` on a raw descriptor takes about two thirds of the time of `FileHandle.write`. */
const writeAt = promisify(write);

type FileKind = 'log' | 'snapshot';

/** The result of reading a snapshot file or a sequence of log files. */
interface ReadSummary extends Omit<Recovery, 'entries'> {
  /** Whether the last batch was empty, which marks the end of a complete snapshot. */
  readonly hasEndMarker: boolean;
}

interface LogFile {
  readonly path: string;
  /** The log index of the file's first entry. */
  readonly firstIndex: number;
}

/** Stands in for an unreadable entry, so that the node knows that it has lost data. */
const LOST_ENTRY: LogEntry = { kind: 'lost', key: undefined };

/**
 * The default storage engine (`--storage log`): a write-ahead log in plain files. `0.log1` holds the entries
 * from index 0 on, and `500.snapshot1` replaces all entries before index 500. The trailing 1 is the format
 * version.
 *
 * Files are sequences of checksummed batches (see `batch.ts`), each appended with one O_DSYNC write. A
 * snapshot starts a new log file, and the log files that it covers are deleted.
 *
 * During recovery, a torn batch at the end of the log is dropped, since it was never acknowledged. Unreadable
 * data anywhere else counts as corruption.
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
  /** The `upTo` of the last snapshot attempt, so that retrying it does not start yet another log file. */
  #snapshotIndex = 0;

  constructor(folder: string) {
    this.#folder = folder;
  }

  async recover(): Promise<Recovery> {
    // Delete the leftovers of interrupted snapshots.
    for (const name of await readdir(this.#folder))
      if (/^\d+\.snapshot\d+\.partial$/.test(name)) await rm(join(this.#folder, name));
    const upTo = (await this.#findIndexes('snapshot')).at(-1) ?? 0;
    const entries = new RecoveredEntries();
    const corruptInSnapshot = upTo === 0 ? 0 : await this.#readSnapshot(upTo, entries);
    const logIndexes = await this.#findIndexes('log');
    const logFiles = logIndexes.map((firstIndex) => ({ path: this.#path('log', firstIndex), firstIndex }));
    const log = await this.#readFiles(logFiles, upTo, entries);
    const lastLogFile = logFiles.at(-1);
    if (lastLogFile !== undefined) await rewriteFile(lastLogFile.path);
    await this.#removeObsolete(upTo);
    // The node sees only the compacted entries and cannot tell how long the log is, so snapshot here. This is
    // best effort: the disk may be full.
    if (entries.isLong || logFiles.length > MAX_FILES)
      await this.writeSnapshot(log.nextIndex, entries.compacted()).catch(() => {});
    return {
      entries: entries.all(),
      nextIndex: log.nextIndex,
      tornCount: log.tornCount,
      corruptCount: corruptInSnapshot + log.corruptCount,
    };
  }

  async write(firstIndex: number, entries: readonly LogEntry[]): Promise<void> {
    if (this.#needsNewFile) await this.#closeFile();
    this.#file ??= await this.#openFile(firstIndex);
    const batch = encodeBatch({ firstIndex, entries });
    const fits = this.#position + batch.length <= this.#allocatedBytes;
    // `Buffer.concat` pads the result with zeros.
    const bytes = fits ? batch : Buffer.concat([batch], batch.length + PREALLOCATED_BYTES);
    const { bytesWritten } = await writeAt(this.#file.fd, bytes, 0, bytes.length, this.#position);
    // A full disk can cause a short write. That is fine as long as only padding is missing.
    if (bytesWritten < batch.length) throw Object.assign(new Error('no space left'), { code: 'ENOSPC' });
    if (!fits) this.#allocatedBytes = this.#position + bytesWritten;
    this.#position += batch.length;
    if (this.#position > MAX_FILE_BYTES) this.#needsNewFile = true;
  }

  async writeSnapshot(upTo: number, entries: readonly LogEntry[]): Promise<void> {
    if (upTo !== this.#snapshotIndex) this.#needsNewFile = true;
    this.#snapshotIndex = upTo;
    await replaceFile(this.#path('snapshot', upTo), encodeSnapshot(entries));
    await this.#removeObsolete(upTo);
  }

  async close(): Promise<void> {
    await this.#closeFile();
  }

  async #openFile(firstIndex: number): Promise<FileHandle> {
    const file = await open(this.#path('log', firstIndex), DURABLE_WRITE_FLAGS);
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

  async #closeFile(): Promise<void> {
    await this.#file?.close();
    this.#file = undefined;
    this.#needsNewFile = false;
  }

  #path(kind: FileKind, index: number): string {
    return join(this.#folder, `${index}.${kind}${FORMAT_VERSION}`);
  }

  /**
   * Returns the indexes in the names of all files of one kind, ascending. Throws `StorageError` on an unknown
   * format.
   */
  async #findIndexes(kind: FileKind): Promise<readonly number[]> {
    const indexes: number[] = [];
    for (const name of await readdir(this.#folder)) {
      const [, index, fileKind, format] = /^(\d+)\.(log|snapshot)(\d+)$/.exec(name) ?? [];
      if (format !== undefined && Number(format) !== FORMAT_VERSION)
        throw new StorageError(
          'version',
          `${join(this.#folder, name)} is of format ${format}; this version of Orrery reads format ${FORMAT_VERSION}`,
        );
      if (fileKind === kind) indexes.push(Number(index));
    }
    return indexes.sort((a, b) => a - b);
  }

  /** Adds the entries of a snapshot to `recovered`, and returns how many were unreadable. */
  async #readSnapshot(upTo: number, recovered: RecoveredEntries): Promise<number> {
    // The entries of a snapshot are numbered from 0.
    const file = { path: this.#path('snapshot', upTo), firstIndex: 0 };
    const { corruptCount, hasEndMarker } = await this.#readFiles([file], file.firstIndex, recovered);
    if (hasEndMarker) return corruptCount;
    // A snapshot only gets its final name once it is complete, so a missing end marker means corruption.
    recovered.add(LOST_ENTRY);
    return corruptCount + 1;
  }

  /** Adds the entries from `startIndex` on to `recovered`, with a `lost` entry in place of each unreadable one. */
  async #readFiles(
    files: readonly LogFile[],
    startIndex: number,
    recovered: RecoveredEntries,
  ): Promise<ReadSummary> {
    let nextIndex = startIndex;
    let tornCount = 0;
    let corruptCount = 0;
    let hasEndMarker = false;
    for (const [fileIndex, { path, firstIndex }] of files.entries()) {
      // Ignore entries that overlap the next file. A process that had already lost the folder's lock wrote them.
      const endIndex = files[fileIndex + 1]?.firstIndex ?? Number.POSITIVE_INFINITY;
      const file = await open(path);
      try {
        // Iterate by hand, because `for await` would discard the generator's return value.
        const batches = readBatches(file, firstIndex);
        let result = await batches.next();
        for (; result.done !== true; result = await batches.next()) {
          const { value: batch } = result;
          // A gap before this batch means that entries were lost.
          for (; nextIndex < Math.min(batch.firstIndex, endIndex); nextIndex += 1) {
            recovered.add(LOST_ENTRY);
            corruptCount += 1;
          }
          // Skip entries that the snapshot or an earlier batch has already supplied.
          const startOffset = nextIndex - batch.firstIndex;
          const endOffset = Math.max(0, endIndex - batch.firstIndex);
          const newEntries = batch.entries.slice(startOffset, endOffset);
          for (const entry of newEntries) recovered.add(entry);
          nextIndex += newEntries.length;
          hasEndMarker = batch.entries.length === 0;
        }
        // Only the last file counts. A torn batch in an earlier file was reported at an earlier startup.
        const isTorn = result.value;
        tornCount = isTorn ? 1 : 0;
      } finally {
        await file.close();
      }
    }
    return { nextIndex, tornCount, corruptCount, hasEndMarker };
  }

  /** Deletes the files that the snapshot at `upTo` replaces. */
  async #removeObsolete(upTo: number): Promise<void> {
    const oldSnapshots = (await this.#findIndexes('snapshot')).filter((index) => index < upTo);
    const logIndexes = await this.#findIndexes('log');
    // A log file is fully covered if the next one starts at or before `upTo`.
    const replacedLogs = logIndexes.filter(
      (_, fileIndex) => (logIndexes[fileIndex + 1] ?? Number.POSITIVE_INFINITY) <= upTo,
    );
    for (const index of oldSnapshots) await rm(this.#path('snapshot', index), { force: true });
    for (const firstIndex of replacedLogs) await rm(this.#path('log', firstIndex), { force: true });
  }
}

/**
 * Rewrites a file in place and syncs it. After a failed write, the page cache can hold data that never
 * reached the disk. See Rebello et al., "Can applications recover from fsync failures?", ATC 2020.
 */
async function rewriteFile(path: string): Promise<void> {
  const file = await open(path, 'r+');
  try {
    const buffer = Buffer.alloc(REWRITE_BUFFER_BYTES);
    for (let position = 0; ; ) {
      const { bytesRead } = await file.read(buffer, 0, REWRITE_BUFFER_BYTES, position);
      if (bytesRead === 0) break;
      await file.write(buffer, 0, bytesRead, position);
      position += bytesRead;
    }
    await file.sync();
  } finally {
    await file.close();
  }
}

/**
 * Encodes a snapshot as a series of batches. A final empty batch, whose index is the entry count, marks the
 * end.
 */
function* encodeSnapshot(entries: readonly LogEntry[]): Iterable<Buffer> {
  // The start index and the size of the current chunk.
  let firstIndex = 0;
  let characterCount = 0;
  for (const [index, entry] of entries.entries()) {
    if (index > firstIndex && (index - firstIndex >= CHUNK_ENTRIES || characterCount >= CHUNK_CHARACTERS)) {
      yield encodeBatch({ firstIndex, entries: entries.slice(firstIndex, index) });
      firstIndex = index;
      characterCount = 0;
    }
    characterCount += 'record' in entry ? (entry.record.value?.length ?? 0) : 0;
  }
  if (firstIndex < entries.length) yield encodeBatch({ firstIndex, entries: entries.slice(firstIndex) });
  yield encodeBatch({ firstIndex: entries.length, entries: [] });
}
