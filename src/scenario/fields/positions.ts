import type { Place } from '../scenario-error.ts';

/** The source positions (`Place`) of a parsed value and its children. Used to point errors at a field. */
export interface PositionTree {
  readonly valuePlace: Place;
  /** Undefined for list items and the root. */
  readonly keyPlace: Place | undefined;
  /** By key or list index. */
  readonly children: ReadonlyMap<string, PositionTree>;
}

/** A file's content as plain values, with their positions. Maps have no prototype, so any key is safe. */
export interface LocatedContent {
  readonly value: unknown;
  readonly positions: PositionTree;
}

/** The keys and list indexes that lead from the root of a file to a value. */
export type Path = readonly (string | number)[];

/** Returns the position of the key or value at `path`. If it does not exist, returns that of its closest ancestor. */
export function findPlace(root: PositionTree, path: Path, part: 'key' | 'value'): Place {
  let tree = root;
  for (const key of path) {
    const child = tree.children.get(String(key));
    if (child === undefined) return tree.valuePlace;
    tree = child;
  }
  return part === 'key' ? (tree.keyPlace ?? tree.valuePlace) : tree.valuePlace;
}
