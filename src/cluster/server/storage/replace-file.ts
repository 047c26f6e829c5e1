import { fsyncSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { type FileHandle, open, rename, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { PRIVATE_FILE_MODE } from '../../../base/os/make-folder.ts';
import { openDescriptor } from '../../../base/os/open-descriptor.ts';

/** Syncing a large file at once would hold up the writes of the log, which share the disk, for that long. */
const BYTES_PER_SYNC = 4 * 1024 * 1024;

/**
 * Replaces a file atomically and durably, by writing a temporary file, syncing it and renaming it. After a
 * crash, the file has either the old or the new content. If the write fails, the temporary file is deleted.
 */
export async function replaceFile(path: string, content: string | Iterable<Uint8Array>): Promise<void> {
  const temporaryPath = getTemporaryPath(path);
  const file = await open(temporaryPath, 'w', PRIVATE_FILE_MODE);
  try {
    await writeFile(file, typeof content === 'string' ? content : syncInSteps(file, content));
    await file.sync();
    await file.close();
  } catch (error) {
    await file.close().catch(() => {});
    await rm(temporaryPath, { force: true });
    throw error;
  }
  await rename(temporaryPath, path);
  await syncFolder(dirname(path));
}

/** Yields the chunks to the writer of `file`, and syncs what it has written from time to time. */
async function* syncInSteps(file: FileHandle, chunks: Iterable<Uint8Array>): AsyncIterable<Uint8Array> {
  let unsyncedBytes = 0;
  for (const chunk of chunks) {
    if (unsyncedBytes >= BYTES_PER_SYNC) {
      await file.datasync();
      unsyncedBytes = 0;
    }
    yield chunk;
    unsyncedBytes += chunk.length;
  }
}

/** Fsyncs a directory, which makes file creations, renames and deletions in it durable. */
export async function syncFolder(path: string): Promise<void> {
  await using folder = await open(path);
  await folder.sync();
}

/** Synchronous variant of `replaceFile`. */
export function replaceFileSync(path: string, text: string): void {
  const temporaryPath = getTemporaryPath(path);
  try {
    withFile(temporaryPath, 'w', (fd) => {
      writeFileSync(fd, text);
      fsyncSync(fd);
    });
  } catch (error) {
    rmSync(temporaryPath, { force: true });
    throw error;
  }
  renameSync(temporaryPath, path);
  withFile(dirname(path), 'r', fsyncSync);
}

function withFile(path: string, flag: string, callback: (fd: number) => void): void {
  using file = openDescriptor(path, flag, PRIVATE_FILE_MODE);
  callback(file.fd);
}

const getTemporaryPath = (path: string): string => `${path}.partial`;
