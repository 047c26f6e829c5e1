import { createHash } from 'node:crypto';
import { constants } from 'node:fs';
import { Folder, type TreeNode } from './folder.ts';
import { OWNER_ID } from './inode.ts';

const BLOCK_BYTES = 4096;

/** The type checks shared by `Stats` and `Dirent`. The simulated file system has only files and folders. */
class EntryType {
  readonly #isFolder: boolean;

  constructor(node: TreeNode) {
    this.#isFolder = node instanceof Folder;
  }

  isFile(): boolean {
    return !this.#isFolder;
  }
  isDirectory(): boolean {
    return this.#isFolder;
  }
  isSymbolicLink(): boolean {
    return false;
  }
  isFIFO(): boolean {
    return false;
  }
  isSocket(): boolean {
    return false;
  }
  isBlockDevice(): boolean {
    return false;
  }
  isCharacterDevice(): boolean {
    return false;
  }
}

/** The simulated `fs.Stats`. */
export class Stats extends EntryType {
  readonly dev = 1;
  readonly ino: number;
  readonly mode: number;
  readonly nlink: number;
  readonly uid = OWNER_ID;
  readonly gid = OWNER_ID;
  readonly rdev = 0;
  readonly blksize = BLOCK_BYTES;
  readonly size: number;
  readonly blocks: number;
  readonly atimeMs: number;
  readonly mtimeMs: number;
  readonly ctimeMs: number;
  readonly birthtimeMs: number;
  readonly atime: Date;
  readonly mtime: Date;
  readonly ctime: Date;
  readonly birthtime: Date;

  constructor(node: TreeNode) {
    super(node);
    const isFolder = node instanceof Folder;
    this.ino = getInodeNumber(node);
    this.mode = (isFolder ? constants.S_IFDIR : constants.S_IFREG) | node.mode;
    // Folders have 1, as on Btrfs.
    this.nlink = isFolder ? 1 : node.nameCount;
    this.size = isFolder ? BLOCK_BYTES : node.size;
    // `blocks` counts 512-byte units, regardless of `blksize`.
    this.blocks = Math.ceil(this.size / BLOCK_BYTES) * (BLOCK_BYTES / 512);
    this.atimeMs = node.accessedAt;
    this.mtimeMs = node.modifiedAt;
    this.ctimeMs = node.changedAt;
    this.birthtimeMs = node.createdAt;
    this.atime = new Date(Math.round(node.accessedAt));
    this.mtime = new Date(Math.round(node.modifiedAt));
    this.ctime = new Date(node.changedAt);
    this.birthtime = new Date(node.createdAt);
  }
}

/** An initial file gets a hash of its original path, which is the same in every boot. */
function getInodeNumber({ id }: TreeNode): number {
  return typeof id === 'number' ? id : createHash('sha1').update(id).digest().readUIntBE(0, 6);
}

/** The simulated `fs.Dirent`, returned by `readdir` with `withFileTypes`. */
export class Dirent extends EntryType {
  readonly name: string;
  readonly parentPath: string;
  /** @deprecated The former name of `parentPath`, as in Node. */
  readonly path: string;

  constructor(name: string, folder: string, node: TreeNode) {
    super(node);
    this.name = name;
    this.parentPath = folder;
    this.path = folder;
  }
}
