/** The changes to a host's files that `tracer/fs/undo_log.c` reports, and how to take them back on the real files. */
import {
  appendFileSync,
  chmodSync,
  closeSync,
  constants,
  fstatSync,
  ftruncateSync,
  futimesSync,
  linkSync,
  lstatSync,
  mkdirSync,
  openSync,
  readSync,
  renameSync,
  writeSync,
} from 'node:fs';
import type { ByteRange, Change, SyncScope } from '../kernel/disk/change.ts';
import { INODE_TABLE, removeTree } from './host-folder.ts';
import type { InodeIds } from './inode-ids.ts';

/** What a name led to. */
interface Entry {
  readonly inode: number;
  readonly mode: number;
  /** The inode number that programs have seen, or 0. */
  readonly shownNumber?: number;
}

export type ContentChange = Extract<Change, { kind: 'write' | 'resize' }> & {
  readonly oldSize: number;
  /** The bytes that were overwritten or cut off. Zeros at the end of those that were cut off may be left out. */
  readonly oldBytes: Buffer;
};

/** Paths are those of the view, as Latin-1, since their bytes need not be UTF-8. */
export type NameChange = { readonly path: string } & (
  | (Extract<Change, { kind: 'create' | 'link' | 'unlink' }> & Entry)
  | (Extract<Change, { kind: 'rename' }> & { readonly toPath: string; readonly replaced: Entry | undefined })
);

export type FileChange = ContentChange | NameChange;

/** What a power failure takes from a host's files. */
export interface PowerLoss {
  /** For each file, all changes since the first one that may be lost, in order. */
  readonly files: readonly (readonly [inode: number, changes: readonly JudgedChange[]])[];
  /** The lost changes of names, in order. They are the latest ones. */
  readonly names: readonly NameChange[];
}

interface JudgedChange {
  readonly change: ContentChange;
  /** Undefined for a lost change. For a write, the parts that survive. */
  readonly surviving: readonly ByteRange[] | undefined;
}

export function changesContent(change: FileChange): change is ContentChange {
  return change.kind === 'write' || change.kind === 'resize';
}

/** Parses a `change` record: the kind and some numbers, each ended by NUL, and then paths or bytes. */
export function parseChange(record: Uint8Array, ids: InodeIds): FileChange {
  let rest = Buffer.from(record);
  const takeText = (): string => {
    const end = rest.indexOf(0);
    const text = rest.toString('latin1', 0, end < 0 ? undefined : end);
    rest = rest.subarray(text.length + 1);
    return text;
  };
  const take = (): number => Number(takeText());
  const kind = takeText() as FileChange['kind'];
  const takeId = (): number => ids.get(take());
  const takeRemoved = (real: number, mode: number, shownNumber: number): Entry => {
    const entry = { inode: ids.get(real), mode, shownNumber };
    // No link keeps a folder, so a new file may get its number.
    if (isFolder(mode)) ids.forget(real);
    return entry;
  };
  const realInode = take();
  const inode = ids.get(realInode);
  if (kind === 'write' || kind === 'resize') {
    const [oldSize, offset, length, fillsHole, isShort] = [
      take(),
      take(),
      take(),
      take() === 1,
      take() === 1,
    ];
    const undo = { inode, oldSize, oldBytes: rest };
    if (kind === 'resize') return { kind, size: offset, ...undo };
    return { kind, offset, length, fillsHole, isShort, ...undo };
  }
  const folder = takeId();
  const [mode, shownNumber] = [take(), take()];
  if (kind === 'unlink')
    return { kind, folder, ...takeRemoved(realInode, mode, shownNumber), path: takeText() };
  if (kind !== 'rename') return { kind, inode, folder, mode, path: takeText() };
  const [toFolder, replacedInode] = [takeId(), take()];
  const replaced = replacedInode === 0 ? undefined : takeRemoved(replacedInode, mode, shownNumber);
  return { kind, inode, folder, toFolder, replaced, path: takeText(), toPath: takeText() };
}

/** Parses the bytes of a `sync` record: 1 for data only, the offset, and the length, which is 0 for the whole file. */
export function parseSyncScope(text: string): SyncScope {
  const [dataOnly, offset = 0, length = 0] = text.split(' ').map(Number);
  return { isDataOnly: dataOnly === 1, range: length === 0 ? undefined : { offset, length } };
}

function isFolder(mode: number): boolean {
  return (mode & constants.S_IFMT) === constants.S_IFDIR;
}

/** Applies a power failure to the real files in a host's folder. */
export function applyLoss(hostFolder: string, ids: InodeIds, { files, names }: PowerLoss): void {
  for (const [inode, changes] of files) rewriteFile(getKeptPath(hostFolder, ids, inode), changes);
  for (const change of names.toReversed()) undoName(hostFolder, ids, change);
}

function undoName(hostFolder: string, ids: InodeIds, change: NameChange): void {
  const locate = (path: string): Buffer =>
    Buffer.concat([Buffer.from(hostFolder), Buffer.from(path, 'latin1')]);
  const restore = (path: string, { inode, mode, shownNumber = 0 }: Entry): void => {
    if (!isFolder(mode)) return linkSync(getKeptPath(hostFolder, ids, inode), locate(path));
    mkdirSync(locate(path));
    chmodSync(locate(path), mode);
    const { dev, ino } = lstatSync(locate(path), { bigint: true });
    // A `struct fact` of the kind NUMBERED; see `tracer/fs/inodes.c`.
    const fact = BigUint64Array.of(dev, ino, 0n, BigInt(shownNumber), 0n);
    appendFileSync(locate(INODE_TABLE), new Uint8Array(fact.buffer));
  };
  // A name that was freed may have got a placeholder since, which is not in the log; see `tracer/fs/outside.c`.
  removeTree(locate(change.path));
  if (change.kind === 'unlink') restore(change.path, change);
  else if (change.kind === 'rename') {
    renameSync(locate(change.toPath), locate(change.path));
    if (change.replaced !== undefined) restore(change.toPath, change.replaced);
  }
}

/** Takes back the changes to one file, and makes those again that survive. */
function rewriteFile(path: string, changes: readonly JudgedChange[]): void {
  const { mode } = lstatSync(path);
  chmodSync(path, mode | 0o600);
  const file = openSync(path, constants.O_RDWR | constants.O_NOFOLLOW);
  const { atime, mtime } = fstatSync(file);
  const redos = changes.toReversed().map(({ change, surviving: ranges }) => {
    const parts = (ranges ?? []).map(({ offset, length }) => {
      const bytes = Buffer.alloc(length);
      return { offset, length, bytes: bytes.subarray(0, readSync(file, bytes, 0, length, offset)) };
    });
    ftruncateSync(file, change.oldSize);
    writeSync(
      file,
      change.oldBytes,
      0,
      change.oldBytes.length,
      change.kind === 'write' ? change.offset : change.size,
    );
    return () => {
      if (change.kind === 'resize' && ranges !== undefined) ftruncateSync(file, change.size);
      for (const { offset, length, bytes } of parts)
        if (length > 0) writeSync(file, bytes, 0, bytes.length, offset);
        else ftruncateSync(file, Math.max(offset, fstatSync(file).size));
    };
  });
  for (const redo of redos.toReversed()) redo();
  futimesSync(file, atime, mtime);
  closeSync(file);
  chmodSync(path, mode);
}

/** Returns the hard link by which the tracer keeps a changed file reachable. */
export function getKeptPath(hostFolder: string, ids: InodeIds, inode: number): string {
  return `${hostFolder}/inodes/${ids.findReal(inode)}`;
}
