import { constants } from 'node:fs';
import { posix } from 'node:path';
import type { InodeId } from '../../kernel/disk/change.ts';
import type { FileChange } from './file-change.ts';
import { FileSystemError } from './file-error.ts';
import { Folder, type TreeNode } from './folder.ts';
import { StoredFile } from './stored-file.ts';

/**
 * The in-memory directory tree of one simulated host. Paths must be absolute and normalized. Failed lookups
 * throw `FileSystemError`.
 */
export class FileTree {
  readonly root: Folder;
  readonly #inodes = new Map<InodeId, TreeNode>();

  constructor(root: Folder) {
    this.root = root;
    this.#inodes.set(root.id, root);
  }

  find(path: string): TreeNode {
    const node = this.findIfPresent(path);
    if (node === undefined) throw new FileSystemError('ENOENT');
    return node;
  }

  /** Like `find`, but returns undefined if the parent folder exists and the entry does not. */
  findIfPresent(path: string): TreeNode | undefined {
    return path === '/' ? this.root : this.findParent(path).get(posix.basename(path));
  }

  findParent(path: string): Folder {
    const folder = this.find(posix.dirname(path));
    if (!(folder instanceof Folder)) throw new FileSystemError('ENOTDIR');
    folder.checkAccess(constants.X_OK);
    return folder;
  }

  /** Puts a new file or folder into a folder. */
  insert(folder: Folder, name: string, node: TreeNode): void {
    folder.set(name, node);
    this.#inodes.set(node.id, node);
  }

  /** Applies a change without checking it. Skips one that depends on a change which a disk fault has destroyed. */
  apply(change: FileChange): void {
    const { time } = change;
    const node = this.#getInode(change.inode);
    if (node !== undefined) node.changedAt = time;
    if ('folder' in change) this.#changeName(change, node);
    else if (change.kind === 'attributes') Object.assign(node ?? {}, change.attributes);
    else if (node instanceof StoredFile) {
      if (change.kind === 'resize') node.resize(change.size);
      else node.write(change.offset, change.bytes);
      node.markModified(time);
    }
  }

  #changeName(change: Extract<FileChange, { readonly name: string }>, node: TreeNode | undefined): void {
    const { name, time } = change;
    const folder = this.#getInode(change.folder);
    if (!(folder instanceof Folder)) return;
    folder.markModified(time);
    if (change.kind === 'create') {
      const NodeClass = change.type === 'file' ? StoredFile : Folder;
      return this.insert(folder, name, new NodeClass(change.inode, change.mode, time));
    }
    if (node === undefined) return;
    if (change.kind === 'link') return folder.set(name, node);
    if (folder.get(name) !== node) return;
    folder.delete(name);
    if (change.kind !== 'rename') return;
    const toFolder = this.#getInode(change.toFolder);
    if (!(toFolder instanceof Folder)) return;
    toFolder.set(change.toName, node);
    toFolder.markModified(time);
  }

  #getInode(id: InodeId): TreeNode | undefined {
    if (typeof id === 'string' && !this.#inodes.has(id)) {
      // One of the initial files, whose original folder has not been loaded yet.
      const parent = this.#getInode(posix.dirname(id));
      if (parent instanceof Folder) parent.get(posix.basename(id));
    }
    return this.#inodes.get(id);
  }
}
