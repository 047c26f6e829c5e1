import { constants } from 'node:fs';
import { Folder, type TreeNode } from './folder.ts';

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

/** The simulated `fs.Stats`. All four timestamps are the time of the last change. */
export class Stats extends EntryType {
  readonly dev = 1;
  /** 0 means unknown. With any other constant, programs would take all files for the same one. */
  readonly ino = 0;
  readonly mode: number;
  readonly nlink = 1;
  readonly uid = 1000;
  readonly gid = 1000;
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
    this.mode = isFolder ? constants.S_IFDIR | 0o755 : constants.S_IFREG | 0o644;
    this.size = isFolder ? BLOCK_BYTES : node.size;
    // `blocks` counts 512-byte units, regardless of `blksize`.
    this.blocks = Math.ceil(this.size / BLOCK_BYTES) * (BLOCK_BYTES / 512);
    const time = node.changedAt;
    this.atimeMs = time;
    this.mtimeMs = time;
    this.ctimeMs = time;
    this.birthtimeMs = time;
    this.atime = new Date(time);
    this.mtime = new Date(time);
    this.ctime = new Date(time);
    this.birthtime = new Date(time);
  }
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
