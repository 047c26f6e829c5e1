import { Inode } from './inode.ts';
import type { StoredFile } from './stored-file.ts';

export type TreeNode = StoredFile | Folder;

/** A directory in the simulated file system. */
export class Folder extends Inode {
  readonly #entries = new Map<string, TreeNode>();
  /** Adds the initial entries. Called lazily, on first access. */
  load: (() => void) | undefined;

  /** The entry names, sorted by UTF-16 code units. */
  get names(): readonly string[] {
    return [...this.#getEntries().keys()].sort();
  }

  get(name: string): TreeNode | undefined {
    return this.#getEntries().get(name);
  }

  /** Adds an entry, replacing any with the same name. */
  set(name: string, node: TreeNode): void {
    this.delete(name);
    this.#entries.set(name, node);
    node.nameCount += 1;
  }

  delete(name: string): void {
    const node = this.get(name);
    if (node === undefined) return;
    this.#entries.delete(name);
    node.nameCount -= 1;
  }

  #getEntries(): Map<string, TreeNode> {
    const { load } = this;
    this.load = undefined;
    load?.();
    return this.#entries;
  }
}
