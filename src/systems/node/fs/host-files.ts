import { posix } from 'node:path';
import type { Kernel } from '../../../sim/kernel/kernel.ts';
import { EPOCH_MS } from '../../sandbox/globals/define-date.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import { type DiskEntry, restoreEntry } from './disk-entry.ts';
import { FileSystemError } from './file-error.ts';
import { FileTree } from './file-tree.ts';
import { Folder, type TreeNode } from './folder.ts';
import type { ServiceFolder } from './service-folder.ts';
import { StoredFile } from './stored-file.ts';

/** The working directory of every service, which contains its code. */
export const WORKING_DIRECTORY = '/srv';

/**
 * How long the simulated kernel waits before it flushes metadata and file contents without an `fsync`.
 * Source: Linux, Documentation/admin-guide/ext4.rst (`commit`, `noauto_da_alloc`), and mm/page-writeback.c
 * (`dirty_expire_interval`).
 */
const METADATA_DELAY_MS = 5000;
const CONTENTS_DELAY_MS = 30_000;

/** Limits the total bytes that a host may write, since the simulator stores even overwritten ones. */
const MAX_WRITTEN_BYTES = 256 * 1024 * 1024;

/** Writes up to this size are atomic. */
const BLOCK_BYTES = 4096;

const filesByKernel = new WeakMap<Kernel, HostFiles>();

/**
 * The file system of one simulated host, with a model of the page cache. Changes apply to `tree` at once, but
 * survive a crash only after they are flushed to the simulated disk.
 *
 * Metadata (creating, renaming, removing, truncating) is flushed in order, and sooner than file contents. As
 * on a real file system, a file that is written and renamed without `fsync` can be empty after a crash.
 */
export class HostFiles {
  readonly tree: FileTree;
  readonly #kernel: Kernel;
  readonly #serviceFolder: ServiceFolder | undefined;
  #dirtyMetadata: DiskEntry[] = [];
  readonly #dirtyFiles = new Set<StoredFile>();
  /** Total bytes written to this disk, including before restarts. */
  #writtenBytes = 0;
  /** Cancel the pending flush timers. Undefined while no flush is scheduled. */
  #stopMetadataTimer: (() => void) | undefined;
  #stopContentsTimer: (() => void) | undefined;

  /** Returns the files of a process's host. They outlive the process. */
  static of({ kernel, serviceFolder }: ServiceProcess): HostFiles {
    const files = filesByKernel.get(kernel) ?? new HostFiles(kernel, serviceFolder);
    filesByKernel.set(kernel, files);
    return files;
  }

  constructor(kernel: Kernel, serviceFolder: ServiceFolder | undefined) {
    this.#kernel = kernel;
    this.#serviceFolder = serviceFolder;
    this.tree = new FileTree(EPOCH_MS);
    this.#mountRealFolders(serviceFolder);
    // After a restart, replay what had reached the disk. An entry that a fault has corrupted is undefined.
    for (const entry of kernel.disk.saved as readonly (DiskEntry | undefined)[]) {
      restoreEntry(this.tree, entry);
      if (entry?.kind === 'written') this.#writtenBytes += Buffer.byteLength(entry.bytes, 'base64');
    }
  }

  #mountRealFolders(serviceFolder: ServiceFolder | undefined): void {
    this.tree.root.set(posix.basename(WORKING_DIRECTORY), mirrorRealFolder(serviceFolder));
    // Programs see their real folder in `__dirname`, and may create files next to it.
    for (const path of ['/tmp', posix.dirname(serviceFolder?.path ?? WORKING_DIRECTORY)])
      this.#addFolders(path);
    for (const packageFolder of serviceFolder?.packages ?? []) {
      const parent = this.#addFolders(posix.dirname(packageFolder.path));
      parent.set(posix.basename(packageFolder.path), mirrorRealFolder(packageFolder));
    }
  }

  /** Makes a path absolute, and maps paths inside the service's real folder to the working directory. */
  resolve(path: string): string {
    const absolutePath = posix.resolve(WORKING_DIRECTORY, path);
    const serviceFolder = this.#serviceFolder?.path ?? WORKING_DIRECTORY;
    return absolutePath === serviceFolder || absolutePath.startsWith(`${serviceFolder}/`)
      ? `${WORKING_DIRECTORY}${absolutePath.slice(serviceFolder.length)}`
      : absolutePath;
  }

  add(path: string, kind: 'file' | 'folder'): TreeNode {
    const time = EPOCH_MS + this.#kernel.wallTime;
    const inode = this.tree.add(path, kind, time);
    this.#queueMetadata({ kind, path, time });
    return inode;
  }

  remove(path: string): void {
    const time = EPOCH_MS + this.#kernel.wallTime;
    this.tree.remove(path, time);
    this.#queueMetadata({ kind: 'removed', path, time });
  }

  move(path: string, to: string): void {
    const time = EPOCH_MS + this.#kernel.wallTime;
    this.tree.move(path, to, time);
    this.#queueMetadata({ kind: 'moved', path, to, time });
  }

  resize(file: StoredFile, size: number): void {
    const time = EPOCH_MS + this.#kernel.wallTime;
    file.resize(size, time);
    const path = this.tree.getPath(file);
    // A deleted file that is still open has no path, and nothing of it survives a crash.
    if (path !== undefined) this.#queueMetadata({ kind: 'resized', path, size, time });
  }

  write(file: StoredFile, offset: number, bytes: Uint8Array): void {
    if (this.#kernel.disk.isFull || this.#writtenBytes + bytes.length > MAX_WRITTEN_BYTES)
      throw new FileSystemError('ENOSPC');
    file.write(offset, bytes, EPOCH_MS + this.#kernel.wallTime);
    this.#writtenBytes += bytes.length;
    this.#dirtyFiles.add(file);
    this.#stopContentsTimer ??= this.#kernel.startTimer(CONTENTS_DELAY_MS, () => this.#flushContents());
  }

  /**
   * Implements `fsync`: calls `callback` once the file's contents and all metadata are durable. More than one
   * block is flushed in two parts, split at a random block, so that a crash in between leaves a torn write.
   */
  sync(inode: TreeNode, callback: () => void): void {
    const blockCount = inode instanceof StoredFile ? Math.ceil(inode.dirtyBytes / BLOCK_BYTES) : 0;
    if (blockCount < 2) return this.#flushFile(inode, callback);
    const firstPartBytes = BLOCK_BYTES * (1 + this.#kernel.dice.below(blockCount - 1));
    this.#flushFile(inode, () => this.#flushFile(inode, callback), firstPartBytes);
  }

  #queueMetadata(entry: DiskEntry): void {
    this.#dirtyMetadata.push(entry);
    this.#stopMetadataTimer ??= this.#kernel.startTimer(METADATA_DELAY_MS, () => this.#flushMetadata());
  }

  #flushMetadata(): void {
    this.#stopMetadataTimer?.();
    this.#stopMetadataTimer = undefined;
    for (const entry of this.#dirtyMetadata) this.#appendToDisk(entry);
    this.#dirtyMetadata = [];
  }

  #flushContents(): void {
    this.#stopContentsTimer = undefined;
    for (const file of this.#dirtyFiles) this.sync(file, () => {});
  }

  /** Flushes all metadata, then up to `maxBytes` of the file's dirty contents under its current path. */
  #flushFile(inode: TreeNode, callback: () => void, maxBytes?: number): void {
    this.#flushMetadata();
    const path = this.tree.getPath(inode);
    const dirty = inode instanceof StoredFile ? inode.takeDirty(maxBytes) : undefined;
    if (inode instanceof StoredFile && inode.dirtyBytes === 0) this.#dirtyFiles.delete(inode);
    if (path !== undefined && dirty !== undefined) {
      const bytes = dirty.bytes.toString('base64');
      this.#appendToDisk({ kind: 'written', path, at: dirty.offset, bytes, time: inode.changedAt });
    }
    // Entries become durable in order, so this barrier completes after all of the above.
    this.#kernel.disk.save({ kind: 'synced' }, callback);
  }

  /** Appends to the simulated disk, without waiting for it. */
  #appendToDisk(entry: DiskEntry): void {
    this.#kernel.disk.save(entry, undefined);
  }

  /** Creates a folder and any missing parents, in memory only. */
  #addFolders(path: string): Folder {
    if (path === '/') return this.tree.root;
    const parent = this.#addFolders(posix.dirname(path));
    const name = posix.basename(path);
    const existing = parent.get(name);
    if (existing instanceof Folder) return existing;
    const folder = new Folder(EPOCH_MS);
    parent.set(name, folder);
    return folder;
  }
}

/** Mirrors a real folder lazily. Its entries get the start of the run as their timestamp. */
function mirrorRealFolder(serviceFolder: ServiceFolder | undefined, path = ''): Folder {
  return new Folder(EPOCH_MS, () =>
    (serviceFolder?.list(path) ?? []).map(({ name, isFolder }) => {
      const innerPath = posix.join(path, name);
      const load = () => serviceFolder?.read(innerPath) ?? Buffer.alloc(0);
      return [name, isFolder ? mirrorRealFolder(serviceFolder, innerPath) : new StoredFile(EPOCH_MS, load)];
    }),
  );
}
