import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PRIVATE_FOLDER_MODE } from '../../../base/os/make-folder.ts';
import { syncFolder } from './replace-file.ts';
import { StorageError } from './storage-error.ts';

/** Exists while `restore` is filling a data folder, so that no node starts on a partial restore. */
const MARKER_FILE = 'restore.partial';

/**
 * Creates the marker, after clearing out any earlier restore that was interrupted.
 * @throws StorageError if the folder already belongs to a node
 */
export async function beginRestore(folder: string): Promise<void> {
  if (existsSync(join(folder, MARKER_FILE)))
    for (const name of readdirSync(folder))
      if (name !== MARKER_FILE) rmSync(join(folder, name), { recursive: true, force: true });
  if (existsSync(join(folder, 'node.json')))
    throw new StorageError(
      'other',
      `${folder} already belongs to a node: name an empty folder, or one that does not exist`,
    );
  if (!existsSync(folder)) mkdirSync(folder, PRIVATE_FOLDER_MODE);
  writeFileSync(join(folder, MARKER_FILE), '');
  await syncFolder(folder);
}

/** Removes the marker. Call this only once everything in the folder is durable. */
export async function endRestore(folder: string): Promise<void> {
  rmSync(join(folder, MARKER_FILE));
  await syncFolder(folder);
}

/** Throws `StorageError` if a restore into the folder was interrupted. */
export function checkRestoreComplete(folder: string): void {
  if (existsSync(join(folder, MARKER_FILE)))
    throw new StorageError(
      'other',
      `${folder} holds only a part of a backup, since restore was interrupted: run the same restore again`,
    );
}
