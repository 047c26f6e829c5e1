import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DEFAULT_STORAGE, type StorageName } from './engine.ts';
import { createFolderError, listRecordFiles, RESTORE_MARKER, requireFolderKind } from './folder-kind.ts';
import { readIdentity } from './identity.ts';
import { syncFolder } from './replace-file.ts';

/**
 * Creates the marker, and deletes what an interrupted restore has written. That restore found no files of its storage,
 * and named the storage in `node.json` before it wrote any. The caller must hold the folder's lock.
 * @throws StorageError if the folder is of another kind
 */
export async function beginRestore(folder: string, storage: StorageName = DEFAULT_STORAGE): Promise<void> {
  requireFolderKind(folder, ['empty', 'half-restored'], storage);
  const interrupted = readIdentity(folder);
  if (interrupted !== undefined) {
    for (const name of listRecordFiles(folder, interrupted.storage)) rmSync(join(folder, name));
    await syncFolder(folder);
    rmSync(join(folder, 'node.json'));
  }
  if (listRecordFiles(folder, storage).length > 0) throw createFolderError(folder, 'foreign', storage);
  writeFileSync(join(folder, RESTORE_MARKER), '');
  await syncFolder(folder);
}

/** Removes the marker. Call this only once everything in the folder is durable. */
export async function endRestore(folder: string): Promise<void> {
  rmSync(join(folder, RESTORE_MARKER));
  await syncFolder(folder);
}
