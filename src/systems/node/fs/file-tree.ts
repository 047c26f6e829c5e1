import { posix } from 'node:path';
import { FileSystemError } from './file-error.ts';
import { Folder, type TreeNode } from './folder.ts';
import { StoredFile } from './stored-file.ts';
import type { TreeEntry } from './tree-entry.ts';

/**
 * The in-memory directory tree of one simulated host. Paths must be absolute and normalized. Invalid
 * operations throw `FileSystemError`. Durability is handled by `HostFiles`.
 */
export class FileTree {
  readonly root: Folder;

  constructor(now: number) {
    this.root = new Folder(now);
  }

  find(path: string): TreeNode {
    let node: TreeNode = this.root;
    for (const name of path.split('/').filter((part) => part !== '')) {
      if (!(node instanceof Folder)) throw new FileSystemError('ENOTDIR');
      const next = node.get(name);
      if (next === undefined) throw new FileSystemError('ENOENT');
      node = next;
    }
    return node;
  }

  /** Like `find`, but returns undefined if the parent folder exists and the entry does not. */
  findIfPresent(path: string): TreeNode | undefined {
    return path === '/' ? this.root : this.#findParent(path).get(posix.basename(path));
  }

  /** Returns the current path of a file or folder, or undefined if it has been deleted. */
  getPath(node: TreeNode): string | undefined {
    const names: string[] = [];
    let entry: Pick<TreeEntry, 'folder' | 'name'> = node;
    for (; entry.folder !== undefined; entry = entry.folder) names.unshift(entry.name);
    return entry === this.root ? `/${names.join('/')}` : undefined;
  }

  add(path: string, kind: 'file' | 'folder', now: number): TreeNode {
    if (this.findIfPresent(path) !== undefined) throw new FileSystemError('EEXIST');
    const folder = this.#findParent(path);
    const node = kind === 'file' ? new StoredFile(now) : new Folder(now);
    folder.set(posix.basename(path), node);
    folder.changedAt = now;
    return node;
  }

  /** Removes a file, or a folder with its content. */
  remove(path: string, now: number): void {
    const { folder, name } = this.find(path);
    // The root cannot be removed.
    if (folder === undefined) throw new FileSystemError('EINVAL');
    folder.delete(name);
    folder.changedAt = now;
  }

  /** Moves a file or folder like rename(2), replacing an existing file or empty folder at `to`. */
  move(from: string, to: string, now: number): void {
    const node = this.find(from);
    const existing = this.findIfPresent(to);
    if (existing === node) return;
    // A folder cannot move into itself, and the root cannot move at all.
    if (`${to}/`.startsWith(`${from}/`) || node.folder === undefined) throw new FileSystemError('EINVAL');
    if (existing instanceof Folder) {
      if (!(node instanceof Folder)) throw new FileSystemError('EISDIR');
      if (existing.names.length > 0) throw new FileSystemError('ENOTEMPTY');
    } else if (existing !== undefined && node instanceof Folder) throw new FileSystemError('ENOTDIR');
    const folder = this.#findParent(to);
    node.folder.changedAt = now;
    node.folder.delete(node.name);
    folder.set(posix.basename(to), node);
    folder.changedAt = now;
  }

  #findParent(path: string): Folder {
    const folder = this.find(posix.dirname(path));
    if (!(folder instanceof Folder)) throw new FileSystemError('ENOTDIR');
    return folder;
  }
}
