/** Shows the names and bytes of a command's files to the observer of a run. */
import { lstatSync, readdirSync } from 'node:fs';
import { unlessSystemError } from '../../../base/os/system-error.ts';
import type { Write } from '../kernel/disk/change.ts';
import type { FileInspector } from '../kernel/disk/disk-reporter.ts';
import type { RealHost } from './real-host.ts';
import { changesContent, type FileChange } from './undo-log.ts';

/** Only this much of one write or mapped file is searched for values. */
export const MAX_READ_BYTES = 16 << 20;

export class RealFileInspector implements FileInspector<FileChange> {
  readonly #getHost: () => RealHost;
  readonly #workingFolder: string;
  /** By real inode number. A file that is removed keeps its last path. */
  readonly #paths = new Map<number, string>();
  /** By the ID of a file that has lost its name. Another file may have that name now. */
  readonly #oldNames = new Map<number, string>();

  constructor(getHost: () => RealHost, workingFolder: string) {
    this.#getHost = getHost;
    this.#workingFolder = workingFolder;
  }

  noteChange(change: FileChange): void {
    if (change.kind === 'unlink')
      this.#oldNames.set(change.inode, `the deleted ${this.#shorten(decodePath(change.path))}`);
    if (change.kind === 'rename' && change.replaced)
      this.#oldNames.set(change.replaced.inode, `the replaced ${this.#shorten(decodePath(change.toPath))}`);
  }

  getPath(change: FileChange): string {
    const { folder, inodeIds } = this.#getHost();
    const inode = inodeIds.findReal(Number(change.inode));
    if (!changesContent(change))
      this.#paths.set(inode, decodePath(change.kind === 'rename' ? change.toPath : change.path));
    // The tracer reports a write without a name.
    if (!this.#paths.has(inode)) this.#scan(folder.path, '');
    const path = this.#paths.get(inode) ?? this.#oldNames.get(Number(change.inode)) ?? 'a deleted file';
    this.#paths.set(inode, path);
    return this.#shorten(path);
  }

  getOldPath(change: FileChange): string | undefined {
    return changesContent(change) ? undefined : this.#shorten(decodePath(change.path));
  }

  #shorten(path: string): string {
    return path.startsWith(`${this.#workingFolder}/`) ? path.slice(this.#workingFolder.length + 1) : path;
  }

  readBytes({ inode, offset, length }: Write): string {
    return (
      // A program may take away the rights to its files. What they hold is then not seen.
      unlessSystemError(() =>
        this.#getHost().readFile(Number(inode), offset, Math.min(length, MAX_READ_BYTES)).toString('latin1'),
      ) ?? ''
    );
  }

  /** Returns the pages that are not all zeros, by offset, without reading the holes. */
  readPages(inode: number): ReadonlyMap<number, Buffer> | undefined {
    const host = this.#getHost();
    // For the tracer, which finds the holes, an unreadable file would be a fatal error.
    const isReadable = unlessSystemError(() => host.readFile(inode, 0, 1));
    return isReadable && host.readPages(inode, MAX_READ_BYTES);
  }

  #scan(root: string, folder: string): void {
    for (const name of unlessSystemError(() => readdirSync(root + folder).sort()) ?? []) {
      const path = `${folder}/${name}`;
      const status = unlessSystemError(() => lstatSync(root + path));
      if (status?.isFile()) this.#paths.set(status.ino, path);
      else if (status?.isDirectory() && path !== '/inodes') this.#scan(root, path);
    }
  }
}

function decodePath(path: string): string {
  return Buffer.from(path, 'latin1').toString();
}
