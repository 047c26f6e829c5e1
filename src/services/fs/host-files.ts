import { posix } from 'node:path';
import { EPOCH_MS } from '../../hosted/globals/define-date.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import type { DiskEntry } from './disk-entry.ts';
import { restoreEntry } from './disk-entry.ts';
import { FileSystemError } from './file-error.ts';
import { FileTree } from './file-tree.ts';
import type { TreeNode } from './folder.ts';
import { Folder } from './folder.ts';
import type { ServiceFolder } from './service-folder.ts';
import { StoredFile } from './stored-file.ts';

/** The working directory of every service, which contains its code. */
export const WORKING_DIRECTORY = '/srv';

/**
 * Times after which the operating system writes to the disk by itself: names and lengths first, contents much
 * later. Unit: milliseconds.
 * Source: Linux, Documentation/admin-guide/ext4.rst, `commit` and `noauto_da_alloc`; mm/page-writeback.c,
 * `dirty_expire_interval`.
 */
const NAMES_DELAY_MS = 5000;
const CONTENTS_DELAY_MS = 30_000;

/**
 * Limit for all bytes that a host writes in a run. The simulator stores all of them, including those that were
 * overwritten.
 */
const MAX_WRITTEN_BYTES = 256 * 1024 * 1024;

/** Writes up to this size are atomic. */
const BLOCK_BYTES = 4096;

/**
 * The files of one host as its process sees them, and the part of them that survives a crash. Names and lengths
 * reach the disk in their order and before any content that is written later. So a file that was renamed
 * without `fsync` can be empty after a crash.
 */
export class HostFiles {
  readonly tree: FileTree;
  readonly #process: ServiceProcess;
  #unsavedNames: DiskEntry[] = [];
  readonly #unsavedFiles = new Set<StoredFile>();
  /** Number of bytes written since the disk was new. */
  #writtenBytes = 0;
  /** Functions that stop the pending timers; undefined if there is none. */
  #stopNamesTimer: (() => void) | undefined;
  #stopContentsTimer: (() => void) | undefined;

  constructor(process: ServiceProcess) {
    this.#process = process;
    const { serviceFolder, node } = process;
    this.tree = new FileTree(EPOCH_MS);
    this.tree.root.set(WORKING_DIRECTORY.slice(1), createRealFolder(serviceFolder, ''));
    // Programs know the real path of their folder from `__dirname`, and may create files beside it.
    for (const folder of ['/tmp', posix.dirname(serviceFolder?.path ?? WORKING_DIRECTORY)])
      this.#addFolders(folder);
    for (const packages of serviceFolder?.packages ?? [])
      this.#addFolders(posix.dirname(packages.path)).set(
        posix.basename(packages.path),
        createRealFolder(packages, ''),
      );
    for (const change of node.saved as readonly (DiskEntry | undefined)[]) {
      restoreEntry(this.tree, change);
      if (change?.kind === 'written') this.#writtenBytes += Buffer.byteLength(change.bytes, 'base64');
    }
  }

  /** The absolute path for a path given by the service. */
  resolve(path: string): string {
    const absolutePath = posix.resolve(WORKING_DIRECTORY, path);
    const serviceFolder = this.#process.serviceFolder?.path ?? WORKING_DIRECTORY;
    return absolutePath === serviceFolder || absolutePath.startsWith(`${serviceFolder}/`)
      ? `${WORKING_DIRECTORY}${absolutePath.slice(serviceFolder.length)}`
      : absolutePath;
  }

  add(path: string, kind: 'file' | 'folder'): TreeNode {
    const time = this.#process.wallClock;
    const node = this.tree.add(path, kind, time);
    this.#addUnsaved({ kind, path, time });
    return node;
  }

  remove(path: string): void {
    const time = this.#process.wallClock;
    this.tree.remove(path, time);
    this.#addUnsaved({ kind: 'removed', path, time });
  }

  move(path: string, to: string): void {
    const time = this.#process.wallClock;
    this.tree.move(path, to, time);
    this.#addUnsaved({ kind: 'moved', path, to, time });
  }

  resize(file: StoredFile, size: number): void {
    const time = this.#process.wallClock;
    file.resize(size, time);
    const path = this.tree.getPath(file);
    if (path !== undefined) this.#addUnsaved({ kind: 'resized', path, size, time });
  }

  write(file: StoredFile, offset: number, bytes: Uint8Array): void {
    if (this.#process.loop.node.isDiskFull || this.#writtenBytes + bytes.length > MAX_WRITTEN_BYTES)
      throw new FileSystemError('ENOSPC');
    file.write(offset, bytes, this.#process.wallClock);
    this.#writtenBytes += bytes.length;
    this.#unsavedFiles.add(file);
    this.#stopContentsTimer ??= this.#process.startSystemTimer(CONTENTS_DELAY_MS, () => this.#saveContents());
  }

  /**
   * Calls `callback` when a file, and the names of all files, are durable. More than one block is written in two
   * parts, whose sizes depend on the seed: a crash between them leaves a torn write.
   */
  sync(node: TreeNode, callback: () => void): void {
    const blocks = node instanceof StoredFile ? Math.ceil(node.unsavedBytes / BLOCK_BYTES) : 0;
    if (blocks < 2) return this.#saveFile(node, callback);
    const firstPartBytes = BLOCK_BYTES * (1 + this.#process.node.random(blocks - 1));
    this.#saveFile(node, () => this.#saveFile(node, callback), firstPartBytes);
  }

  #addUnsaved(change: DiskEntry): void {
    this.#unsavedNames.push(change);
    this.#stopNamesTimer ??= this.#process.startSystemTimer(NAMES_DELAY_MS, () => this.#saveNames());
  }

  #saveNames(): void {
    this.#stopNamesTimer?.();
    this.#stopNamesTimer = undefined;
    for (const change of this.#unsavedNames) this.#save(change);
    this.#unsavedNames = [];
  }

  #saveContents(): void {
    this.#stopContentsTimer = undefined;
    for (const file of this.#unsavedFiles) this.sync(file, () => {});
  }

  /** Writes all names, and then up to `maxBytes` bytes of a file under its current path. */
  #saveFile(node: TreeNode, callback: () => void, maxBytes?: number): void {
    this.#saveNames();
    const path = this.tree.getPath(node);
    const unsaved = node instanceof StoredFile ? node.takeUnsaved(maxBytes) : undefined;
    if (node instanceof StoredFile && node.unsavedBytes === 0) this.#unsavedFiles.delete(node);
    if (path !== undefined && unsaved !== undefined) {
      const bytes = unsaved.bytes.toString('base64');
      this.#save({ kind: 'written', path, at: unsaved.at, bytes, time: node.changedAt });
    }
    // Entries become durable in order, so this one comes last.
    this.#process.node.save({ kind: 'synced' }, callback);
  }

  #save(change: DiskEntry): void {
    this.#process.node.save(change, undefined);
  }

  /** Adds a folder and all folders above it that do not exist. */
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

/** A folder of the real file system, whose files seem to have been created before the run. */
function createRealFolder(serviceFolder: ServiceFolder | undefined, path: string): Folder {
  return new Folder(EPOCH_MS, () =>
    (serviceFolder?.list(path) ?? []).map(({ name, isFolder }) => {
      const innerPath = posix.join(path, name);
      return [
        name,
        isFolder
          ? createRealFolder(serviceFolder, innerPath)
          : new StoredFile(EPOCH_MS, () => serviceFolder?.read(innerPath) ?? Buffer.alloc(0)),
      ];
    }),
  );
}
