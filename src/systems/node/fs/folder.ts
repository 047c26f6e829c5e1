import type { StoredFile } from './stored-file.ts';
import { TreeEntry } from './tree-entry.ts';

export type TreeNode = StoredFile | Folder;

/** A directory in the simulated file system. */
export class Folder extends TreeEntry {
  readonly #entries = new Map<string, TreeNode>();
  #loadEntries: (() => readonly (readonly [string, TreeNode])[]) | undefined;

  /** @param loadEntries returns the initial entries; called lazily, on first access */
  constructor(changedAt: number, loadEntries?: () => readonly (readonly [string, TreeNode])[]) {
    super(changedAt);
    this.#loadEntries = loadEntries;
  }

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
    this.#attach(name, node);
  }

  delete(name: string): void {
    const node = this.#getEntries().get(name);
    if (node === undefined) return;
    this.#entries.delete(name);
    node.folder = undefined;
  }

  #getEntries(): Map<string, TreeNode> {
    const initialEntries = this.#loadEntries?.() ?? [];
    this.#loadEntries = undefined;
    for (const [name, node] of initialEntries) this.#attach(name, node);
    return this.#entries;
  }

  #attach(name: string, node: TreeNode): void {
    this.#entries.set(name, node);
    node.folder = this;
    node.name = name;
  }
}
