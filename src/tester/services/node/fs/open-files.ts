import { constants } from 'node:fs';
import { parseFlags, parseMode } from './arguments.ts';
import { FileSystemError, runSystemCall } from './file-error.ts';
import { Folder, type TreeNode } from './folder.ts';
import type { HostFiles } from './host-files.ts';
import type { ThreadPool } from './thread-pool.ts';

/** Descriptors 0 to 2 are standard input, output and error. */
const FIRST_DESCRIPTOR = 3;
export const STDOUT_FD = 1;
/** Paths of standard output and standard error, with their descriptors. */
const OUTPUT_DESCRIPTORS = new Map([
  ['/dev/stdout', STDOUT_FD],
  ['/dev/stderr', 2],
]);
const { O_APPEND, O_CREAT, O_DIRECTORY, O_DSYNC, O_EXCL, O_RDONLY, O_SYNC, O_TRUNC, O_WRONLY, R_OK, W_OK } =
  constants;
/** The bits of the flags that hold the access mode. Node does not export it. Source: open(2). */
const O_ACCMODE = 3;

interface OpenFile {
  readonly inode: TreeNode;
  readonly canRead: boolean;
  readonly canWrite: boolean;
  readonly appends: boolean;
  /** O_SYNC, O_DSYNC, which is one of its bits, or 0. */
  readonly syncFlags: number;
  /** Position of the next read or write. */
  position: number;
}

/** The file descriptor table of a simulated process, with the system calls that operate on descriptors. */
export class OpenFiles {
  readonly #files: HostFiles;
  readonly #pool: ThreadPool;
  readonly #print: (descriptor: number, bytes: Uint8Array) => void;
  readonly #byDescriptor = new Map<number, OpenFile>();

  /** @param print writes to the process's standard output (descriptor 1) or standard error (2) */
  constructor(files: HostFiles, pool: ThreadPool, print: (descriptor: number, bytes: Uint8Array) => void) {
    this.#files = files;
    this.#pool = pool;
    this.#print = print;
  }

  open(path: string, flagsArgument: unknown, modeArgument: unknown): number {
    const flags = parseFlags(flagsArgument ?? 'r');
    const mode = parseMode(modeArgument ?? 0o666);
    const output = OUTPUT_DESCRIPTORS.get(path);
    if (output !== undefined) return output;
    const inode = runSystemCall('open', { path }, () =>
      this.#findOrCreate(this.#files.resolve(path), flags, mode),
    );
    const access = flags & O_ACCMODE;
    // As in POSIX, take the lowest free descriptor.
    let descriptor = FIRST_DESCRIPTOR;
    while (this.#byDescriptor.has(descriptor)) descriptor += 1;
    this.#byDescriptor.set(descriptor, {
      inode,
      canRead: access !== O_WRONLY,
      canWrite: access !== O_RDONLY,
      appends: (flags & O_APPEND) !== 0,
      syncFlags: flags & (O_SYNC | O_DSYNC),
      position: 0,
    });
    return descriptor;
  }

  close(descriptor: number): void {
    if (isOutput(descriptor)) return;
    // Throws if the descriptor is not open.
    this.get(descriptor, 'close');
    this.#byDescriptor.delete(descriptor);
  }

  /** Returns an open file. Throws EBADF, attributed to `syscall`, if the descriptor is not open. */
  get(descriptor: number, syscall: string): OpenFile {
    return runSystemCall(syscall, {}, () => {
      const file = this.#byDescriptor.get(descriptor);
      if (file === undefined) throw new FileSystemError('EBADF');
      return file;
    });
  }

  /** Reads up to `length` bytes. If `position` is null, reads from the current position and advances it. */
  read(descriptor: number, length: number, position: number | null): Buffer {
    const file = this.get(descriptor, 'read');
    return runSystemCall('read', {}, () => {
      if (!file.canRead) throw new FileSystemError('EBADF');
      if (file.inode instanceof Folder) throw new FileSystemError('EISDIR');
      const from = position ?? file.position;
      const bytes = file.inode.read(from, from + length);
      if (position === null) file.position += bytes.length;
      return bytes;
    });
  }

  write(descriptor: number, bytes: Uint8Array, position: number | null): void {
    if (isOutput(descriptor)) return this.#print(descriptor, bytes);
    const file = this.get(descriptor, 'write');
    runSystemCall('write', {}, () => {
      if (!file.canWrite || file.inode instanceof Folder) throw new FileSystemError('EBADF');
      // As in Linux, a file that was opened for appending ignores `position`.
      const offset = file.appends ? file.inode.size : (position ?? file.position);
      this.#files.write(file.inode, offset, bytes);
      if (position === null) file.position = offset + bytes.length;
      const range = { offset, length: bytes.length };
      if (file.syncFlags !== 0 && this.#files.beginSync(file.inode.id))
        this.#pool.sync(file.inode, { range, isDataOnly: file.syncFlags === O_DSYNC });
    });
  }

  sync(descriptor: number, syscall: 'fsync' | 'fdatasync'): void {
    runSystemCall(syscall, {}, () => {
      // Standard output and standard error are pipes.
      if (isOutput(descriptor)) throw new FileSystemError('EINVAL');
      const { inode } = this.get(descriptor, syscall);
      if (!this.#files.beginSync(inode.id)) return;
      this.#pool.sync(inode, { isDataOnly: syscall === 'fdatasync' && !(inode instanceof Folder) });
    });
  }

  truncate(descriptor: number, size: number): void {
    const { inode, canWrite } = this.get(descriptor, 'ftruncate');
    runSystemCall('ftruncate', {}, () => {
      if (!canWrite || inode instanceof Folder) throw new FileSystemError('EINVAL');
      this.#files.resize(inode, size);
    });
  }

  #findOrCreate(path: string, flags: number, mode: number): TreeNode {
    const existing = this.#files.tree.findIfPresent(path);
    if (existing === undefined) {
      if ((flags & O_CREAT) === 0) throw new FileSystemError('ENOENT');
      return this.#files.add(path, 'file', mode);
    }
    if ((flags & O_CREAT) !== 0 && (flags & O_EXCL) !== 0) throw new FileSystemError('EEXIST');
    const access = flags & O_ACCMODE;
    const isFolder = existing instanceof Folder;
    const changes = access !== O_RDONLY || (flags & O_TRUNC) !== 0;
    if (isFolder && (changes || (flags & O_CREAT) !== 0)) throw new FileSystemError('EISDIR');
    if (!isFolder && (flags & O_DIRECTORY) !== 0) throw new FileSystemError('ENOTDIR');
    existing.checkAccess((access === O_WRONLY ? 0 : R_OK) | (changes ? W_OK : 0));
    if (!isFolder && (flags & O_TRUNC) !== 0) this.#files.resize(existing, 0);
    return existing;
  }
}

/** Whether a descriptor is standard output or standard error, which stay open even after `close`. */
function isOutput(descriptor: number): boolean {
  return [...OUTPUT_DESCRIPTORS.values()].includes(descriptor);
}
