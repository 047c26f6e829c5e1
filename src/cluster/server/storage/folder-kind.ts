/** Says what a data folder is, and which commands may use it. Nothing here changes the folder. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { applicationCommand } from '../../../base/os/home.ts';
import { quote } from '../../../base/os/quote.ts';
import { DEFAULT_STORAGE, type StorageName } from './engine.ts';
import { readIdentity } from './identity.ts';
import { readSideFile } from './side-files.ts';
import { StorageError } from './storage-error.ts';

/**
 * Files under names that Orrery does not use, such as `lost+found`, never change the kind.
 * - `empty`: it has no other files.
 * - `foreign`: it has no `node.json`, but files that a new node would read or overwrite.
 * - `node`: it belongs to a node, which may not have entered a cluster yet.
 * - `no-records`: its node has entered a cluster, and the files of its storage are gone or empty.
 * - `half-restored`: `restore` has begun to fill it.
 * - `cluster`: it has the `cluster.json` of the command `cluster`, or nodes in subfolders such as `n1`.
 *
 * A killed first start leaves `empty` or `node`, because a node writes `node.json`, then a file of its storage, and
 * only then enters a cluster.
 */
export type FolderKind = 'empty' | 'foreign' | 'node' | 'no-records' | 'half-restored' | 'cluster';

/** An empty file that exists while `restore` is filling a folder. */
export const RESTORE_MARKER = 'restore.partial';
const SIDE_FILES: readonly string[] = ['ring.json', 'clock.json', 'removed', RESTORE_MARKER];
const RECORD_FILES: Readonly<Record<StorageName, RegExp>> = {
  log: /^\d+\.(log|snapshot)\d+$/,
  lmdb: /^log\.mdb$/,
  json: /^data\.json$/,
};

/** @param storage the engine that a new node would use */
export function readFolderKind(folder: string, storage: StorageName = DEFAULT_STORAGE): FolderKind {
  const getSize = (name: string): number | undefined =>
    statSync(join(folder, name), { throwIfNoEntry: false })?.size;
  if (!existsSync(folder)) return 'empty';
  if (getSize(RESTORE_MARKER) === 0) return 'half-restored';
  const identity = readIdentity(folder);
  if (identity === undefined) {
    if (existsSync(join(folder, 'cluster.json'))) return 'cluster';
    if (listTakenNames(folder, storage).length > 0) return 'foreign';
    return listNodeSubfolders(folder).some((name) => /^n\d+$/.test(name)) ? 'cluster' : 'empty';
  }
  if (listRecordFiles(folder, identity.storage).some((name) => getSize(name) !== 0)) return 'node';
  return identity.founder || readSideFile(folder, 'ring.json')?.ring !== undefined ? 'no-records' : 'node';
}

/** Returns the folder's kind if it is accepted. Otherwise throws a `StorageError` with the command that helps. */
export function requireFolderKind(
  folder: string,
  accepted: readonly FolderKind[],
  storage: StorageName = DEFAULT_STORAGE,
): FolderKind {
  const kind = readFolderKind(folder, storage);
  if (accepted.includes(kind)) return kind;
  throw createFolderError(folder, kind, storage);
}

export function createFolderError(folder: string, kind: FolderKind, storage: StorageName): StorageError {
  return new StorageError('mismatch', `${folder} ${formatRefusal(folder, kind, storage)}`);
}

export function listRecordFiles(folder: string, storage: StorageName): readonly string[] {
  return readdirSync(folder).filter((name) => RECORD_FILES[storage].test(name));
}

export function listNodeSubfolders(folder: string): readonly string[] {
  return (existsSync(folder) ? readdirSync(folder) : []).filter((name) =>
    ['node.json', RESTORE_MARKER].some((file) => existsSync(join(folder, name, file))),
  );
}

function listTakenNames(folder: string, storage: StorageName): readonly string[] {
  const records = listRecordFiles(folder, storage);
  return records.length > 0 ? records : SIDE_FILES.filter((name) => existsSync(join(folder, name)));
}

function formatRefusal(folder: string, kind: FolderKind, storage: StorageName): string {
  const formatCommand = (name: string): string =>
    `\`${applicationCommand()} ${name} --data ${quote(folder)}\``;
  switch (kind) {
    case 'empty':
      return 'holds no data of a node: name the data folder of a node or cluster';
    case 'foreign':
      return `holds ${listTakenNames(folder, storage).join(', ')}, but no node.json: if this was a node's folder, put its node.json back. Otherwise name another folder with --data`;
    case 'node':
      return `already belongs to a node: start it with ${formatCommand('serve')}, or name an empty folder`;
    case 'no-records':
      return 'belongs to a node whose records are gone: put its files back, or move the folder away and start `serve --join NODE` or `cluster` again, so that the other nodes fill a new one. If there are no others, run `restore FILE --data` with an empty folder';
    case 'half-restored':
      return 'holds only a part of a backup, since restore was interrupted: run the same restore again';
    case 'cluster':
      return `already belongs to a cluster: start it with ${formatCommand('cluster')}, or name one node's subfolder or an empty folder`;
  }
}
