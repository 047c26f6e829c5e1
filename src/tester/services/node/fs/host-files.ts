import { constants } from 'node:fs';
import { posix } from 'node:path';
import type { InodeId } from '../../kernel/disk/change.ts';
import { DiskReporter } from '../../kernel/disk/disk-reporter.ts';
import { PageCache } from '../../kernel/disk/page-cache.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { listLines } from '../../native/origins/choose-frames.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import { isMessage, locateWrite, NodeCrashPoints } from './crash-points.ts';
import type { Edit, FileChange, Place } from './file-change.ts';
import { readChanges, toLogEntry, withoutTruncatedWrites } from './file-change.ts';
import { FileSystemError } from './file-error.ts';
import type { FileTree } from './file-tree.ts';
import { Folder, type TreeNode } from './folder.ts';
import { createInitialFiles, WORKING_DIRECTORY } from './initial-files.ts';
import type { Attributes } from './inode.ts';
import { MAX_FILE_BYTES, type StoredFile } from './stored-file.ts';

/** Limits the total bytes that a host may write, since the simulator stores even overwritten ones. */
const MAX_WRITTEN_BYTES = 256 * 1024 * 1024;

const filesByKernel = new WeakMap<Kernel, HostFiles>();

/**
 * The file system of one simulated host. Its methods take absolute paths, and check a change as Linux does. The
 * change then applies to `tree` at once, and `cache` decides whether it survives a power failure.
 */
export class HostFiles {
  readonly tree: FileTree;
  readonly cache: PageCache<FileChange>;
  readonly #kernel: Kernel;
  /** The service's current process. */
  #process: ServiceProcess;
  /** The latest name of each file that was created or moved. */
  readonly #places = new Map<InodeId, Place>();
  #points = new NodeCrashPoints();
  #nextNumber = 1;
  /** Total bytes written to this disk, including before restarts. */
  #writtenBytes = 0;

  /** Returns the files of a process's host. They outlive the process. */
  static of(process: ServiceProcess): HostFiles {
    const files = filesByKernel.getOrInsertComputed(process.kernel, () => new HostFiles(process));
    files.#switchTo(process);
    return files;
  }

  /** Returns undefined if no process of this boot has used a file. */
  static find(kernel: Kernel): HostFiles | undefined {
    return filesByKernel.get(kernel);
  }

  constructor(process: ServiceProcess) {
    const { kernel, serviceFolder, loop } = process;
    this.#process = process;
    this.#kernel = kernel;
    this.tree = createInitialFiles(serviceFolder, loop.node.epochMs, (byteCount) =>
      this.#checkLimits(byteCount, 0),
    );
    for (const change of readChanges(kernel.disk.saved)) this.#apply(change);
    const observer = kernel.observer?.disks;
    const shorten = (path: string): string => path.replace(`${WORKING_DIRECTORY}/`, '');
    const reporter =
      observer &&
      new DiskReporter<FileChange>(kernel, observer, {
        getPath: ({ inode }) => shorten(this.#getPath(inode)),
        getOldPath: (change) =>
          'name' in change ? shorten(posix.join(this.#getPath(change.folder), change.name)) : undefined,
        readBytes: ({ bytes }) => bytes.toString('latin1'),
        readStack: () => this.#process.origins && listLines(this.#process.origins.findOrigin()),
      });
    this.cache = new PageCache(
      kernel,
      kernel.disk,
      {
        writeBack: (changes) => withoutTruncatedWrites(changes).map((change) => toLogEntry({ change })),
        keep: (survivors) => survivors.map(toLogEntry),
      },
      reporter,
    );
  }

  /** The ID of an initial file is its path. */
  #getPath(inode: InodeId): string {
    const place = this.#places.get(inode);
    return place === undefined ? `${inode}` : posix.join(this.#getPath(place.folder), place.name);
  }

  #switchTo(process: ServiceProcess): void {
    if (process !== this.#process) this.cache.admit(process.kernelProcess);
    const { crashPoints } = process.kernelProcess;
    if (crashPoints)
      this.#points = new NodeCrashPoints(
        crashPoints,
        () => process.origins && listLines(process.origins.findOrigin()),
      );
    this.#process = process;
  }

  /** Makes a path absolute, and maps paths inside the service's real folder to the working directory. */
  resolve(path: string): string {
    const absolutePath = posix.resolve(this.#process.workingDirectory, path);
    const serviceFolder = this.#process.serviceFolder?.path ?? WORKING_DIRECTORY;
    return absolutePath === serviceFolder || absolutePath.startsWith(`${serviceFolder}/`)
      ? `${WORKING_DIRECTORY}${absolutePath.slice(serviceFolder.length)}`
      : absolutePath;
  }

  add(path: string, type: 'file' | 'folder', mode: number): TreeNode {
    if (this.tree.findIfPresent(path) !== undefined) throw new FileSystemError('EEXIST');
    if (type === 'folder') this.#checkRoom();
    this.#change(this.#nextNumber, {
      kind: 'create',
      type,
      mode: mode & ~this.#process.umask,
      ...this.#findPlace(path),
    });
    return this.tree.find(path);
  }

  link(path: string, to: string): void {
    const node = this.tree.find(path);
    if (this.tree.findIfPresent(to) !== undefined) throw new FileSystemError('EEXIST');
    if (node instanceof Folder) throw new FileSystemError('EPERM');
    this.#change(node.id, { kind: 'link', ...this.#findPlace(to) });
  }

  /** Removes a name. A folder is emptied first, one name at a time. */
  remove(path: string): void {
    const node = this.tree.find(path);
    if (node === this.tree.root) throw new FileSystemError('EINVAL');
    if (node instanceof Folder) for (const name of node.names) this.remove(`${path}/${name}`);
    this.#change(node.id, { kind: 'unlink', ...this.#findPlace(path) });
  }

  /** Moves a file or folder like rename(2), replacing an existing file or empty folder at `to`. */
  move(path: string, to: string): void {
    const node = this.tree.find(path);
    const existing = this.tree.findIfPresent(to);
    if (existing === node) return;
    // A folder cannot move into itself, and the root cannot move at all.
    if (to.startsWith(`${path}/`) || node === this.tree.root) throw new FileSystemError('EINVAL');
    if (existing instanceof Folder) {
      if (!(node instanceof Folder)) throw new FileSystemError('EISDIR');
      if (existing.names.length > 0) throw new FileSystemError('ENOTEMPTY');
    } else if (existing !== undefined && node instanceof Folder) throw new FileSystemError('ENOTDIR');
    const { folder: toFolder, name: toName } = this.#findPlace(to);
    this.#change(node.id, {
      kind: 'rename',
      ...this.#findPlace(path),
      toFolder,
      toName,
      ...(existing && { replaced: true }),
    });
  }

  setAttributes(node: TreeNode, attributes: Partial<Attributes>): void {
    this.#change(node.id, { kind: 'attributes', attributes });
  }

  resize(file: StoredFile, size: number): void {
    this.#checkLimits(size, 0);
    const { id, size: oldSize } = file;
    if (!this.#change(id, { kind: 'resize', size }) || size === oldSize) return;
    this.#points.pass(size === 0 ? 'empty' : size < oldSize ? 'truncate' : 'extend', this.#getPath(id));
  }

  /** Passes the crash point before a sync, and returns whether to make the sync. */
  beginSync(inode: InodeId): boolean {
    if (!this.#points.checkRunning()) return false;
    this.#points.pass('sync', this.#getPath(inode));
    return true;
  }

  write(file: StoredFile, offset: number, bytes: Uint8Array): void {
    const { length } = bytes;
    if (length === 0) return;
    this.#checkRoom(file.id);
    this.#checkLimits(offset + length, length);
    // These files do not know their holes, so zeros count as one.
    const fillsHole = !file.read(offset, offset + length).some(Boolean);
    // A copy, since the caller may reuse its buffer.
    this.#change(file.id, {
      kind: 'write',
      offset,
      length,
      oldSize: file.size,
      fillsHole,
      bytes: Buffer.from(bytes),
    });
  }

  #checkRoom(file?: InodeId): void {
    if (!this.#kernel.disk.isFull) return;
    this.#kernel.observer?.disks?.onRefusal?.({ host: this.#kernel.host, file });
    throw new FileSystemError('ENOSPC');
  }

  /** These limits are the simulator's own, so a run that meets one says nothing about the program. */
  #checkLimits(fileBytes: number, addedBytes: number): void {
    const isTooLarge = fileBytes > MAX_FILE_BYTES;
    if (!isTooLarge && this.#writtenBytes + addedBytes <= MAX_WRITTEN_BYTES) return;
    const what = isTooLarge ? 'a file of more than 64 MB' : 'writing more than 256 MB';
    this.#kernel.refuseCall(`${what} is not simulated: use command: node FILE`);
    throw new FileSystemError(isTooLarge ? 'EFBIG' : 'ENOSPC');
  }

  /** Returns the folder and name of a path that is about to change. */
  #findPlace(path: string): Place {
    const folder = this.tree.findParent(path);
    folder.checkAccess(constants.W_OK);
    return { folder: folder.id, name: posix.basename(path) };
  }

  /** Returns false if the process is halted. */
  #change(inode: InodeId, edit: Edit): boolean {
    if (!this.#points.checkRunning()) return false;
    const change = { number: this.#nextNumber, time: this.#process.wallClock, inode, ...edit };
    this.#apply(change);
    this.cache.add(change);
    if (change.kind === 'write') {
      const path = this.#getPath(inode);
      this.#points.pass(isMessage(change, path) ? 'print' : 'write', path, locateWrite(change));
    } else if ('name' in change) {
      const path = posix.join(this.#getPath(change.folder), change.name);
      this.#points.pass(change.kind, path, change.kind === 'rename' ? { target: this.#getPath(inode) } : {});
    }
    return true;
  }

  #apply(change: FileChange): void {
    this.tree.apply(change);
    if (change.kind === 'create') this.#places.set(change.inode, change);
    if (change.kind === 'rename')
      this.#places.set(change.inode, { folder: change.toFolder, name: change.toName });
    this.#nextNumber = change.number + 1;
    if (change.kind === 'write') this.#writtenBytes += change.length;
  }
}
