import type { Place } from '../scenario-error.ts';

/** Source positions for a parsed value and, recursively, its members. Used to point error messages at a field. */
export interface PositionTree {
  readonly value: Place;
  /** The position of the value's key. Undefined for list items and the root. */
  readonly name: Place | undefined;
  /** The children, by key or list index. */
  readonly members: ReadonlyMap<string, PositionTree>;
}

/** A file's content as plain values, with their positions. Maps have no prototype, so any key is safe. */
export interface LocatedContent {
  readonly value: unknown;
  readonly positions: PositionTree;
}

/** The keys and list indexes that lead from the root of a file to a value. */
export type Path = readonly (string | number)[];

/** Returns the position of the key or value at `path`. If it does not exist, returns that of its closest ancestor. */
export function findPlace(root: PositionTree, path: Path, part: 'name' | 'value'): Place {
  let tree = root;
  for (const key of path) {
    const child = tree.members.get(String(key));
    if (child === undefined) return tree.value;
    tree = child;
  }
  return part === 'name' ? (tree.name ?? tree.value) : tree.value;
}
