import { finishHash, mixHash } from '../../../base/lib/hash.ts';
import type { Key } from '../../../base/model/ids.ts';
import type { Version } from '../../../base/model/version.ts';
import { keyHigh } from '../core/ring/position.ts';

/** The number of slices: buckets of the key space by key hash. Each slice is a leaf of the tree. */
export const SLICES = 1024;
/** The upper 10 bits of a 32-bit hash select one of the slices. */
const SLICE_SHIFT = 22;
/** The tree has three levels (1, 32 and 1,024 nodes), so three round trips locate a difference. */
const FANOUT = 32;
export const ROOT = 0;
const FIRST_LEAF = 1 + FANOUT;
/** The seeds of two independent 32-bit hashes, which together form a 64-bit hash. */
const HIGH_SEED = 0x1f83d9ab;
const LOW_SEED = 0x5be0cd19;

/** One node of a hash tree: its breadth-first index, and the 64-bit hash of its subtree in two halves. */
export interface TreeHash {
  readonly treeNode: number;
  readonly high: number;
  readonly low: number;
}

/** Returns the slice of a key. Slices are contiguous ranges of the ring, so few nodes share each slice. */
export function sliceOfKey(key: Key): number {
  return keyHigh(key) >>> SLICE_SHIFT;
}

/** Returns the slice of a leaf, or undefined for an inner node. */
export function sliceOfLeaf(treeNode: number): number | undefined {
  return treeNode < FIRST_LEAF ? undefined : treeNode - FIRST_LEAF;
}

/** Returns the tree node of a slice. */
export function leafOfSlice(slice: number): number {
  return FIRST_LEAF + slice;
}

/** The value to XOR into a slice when one of its keys changes. The same for every tree that has the key. */
interface TreeChange {
  readonly slice: number;
  readonly high: number;
  readonly low: number;
  /** 1 for a new key, −1 for a removed one, and otherwise 0. */
  readonly addedKeys: number;
}

/**
 * Computes the tree update for a key whose version changes.
 * @param before undefined if the key is new
 * @param after undefined if the key was removed
 */
export function computeChange(key: Key, before: Version | undefined, after: Version | undefined): TreeChange {
  // Equivalent to calling `hashText` with each seed, but in a single pass.
  let high = HIGH_SEED;
  let low = LOW_SEED;
  for (let index = 0; index < key.length; index += 1) {
    const codeUnit = key.charCodeAt(index);
    high = mixHash(high, codeUnit);
    low = mixHash(low, codeUnit);
  }
  return {
    slice: sliceOfKey(key),
    high: hashChange(finishHash(high ^ key.length), before, after),
    low: hashChange(finishHash(low ^ key.length), before, after),
    addedKeys: Number(after !== undefined) - Number(before !== undefined),
  };
}

export type ReadonlyHashTree = Pick<HashTree, 'hashAt' | 'getChildren' | 'isSame'>;

/**
 * A Merkle tree over a set of (key, version) pairs, which `AntiEntropy` uses to find where two replicas
 * differ. Each tree node is the XOR of the 64-bit hashes of all pairs below it, so an update touches just
 * three nodes. Nodes are numbered breadth-first: the root is 0, its children are 1 to 32, and the leaves
 * follow. The hash is not cryptographic.
 * Sources: Merkle, CRYPTO 1987; Bellare and Micciancio, EUROCRYPT 1997 (incremental hashing).
 */
export class HashTree {
  keyCount = 0;
  /** The upper and lower halves of each node's hash. Allocated at the first update. */
  #high: Int32Array | undefined;
  #low: Int32Array | undefined;

  apply({ slice, high, low, addedKeys }: TreeChange): void {
    this.keyCount += addedKeys;
    this.#high ??= new Int32Array(FIRST_LEAF + SLICES);
    this.#low ??= new Int32Array(FIRST_LEAF + SLICES);
    toggleOnPath(this.#high, slice, high);
    toggleOnPath(this.#low, slice, low);
  }

  hashAt(treeNode: number): TreeHash {
    return { treeNode, high: this.#high?.[treeNode] ?? 0, low: this.#low?.[treeNode] ?? 0 };
  }

  /** Returns the hashes of the children of an inner node. */
  getChildren(treeNode: number): readonly TreeHash[] {
    const firstChild = FANOUT * treeNode + 1;
    return Array.from({ length: FANOUT }, (_, index) => this.hashAt(firstChild + index));
  }

  /** Returns whether a peer's hash matches this tree's hash for the same node. */
  isSame({ treeNode, high, low }: TreeHash): boolean {
    return (this.#high?.[treeNode] ?? 0) === high && (this.#low?.[treeNode] ?? 0) === low;
  }
}

/** XORs `hash` into the slice's leaf and its two ancestors. */
function toggleOnPath(hashes: Int32Array, slice: number, hash: number): void {
  const parent = 1 + Math.floor(slice / FANOUT);
  const leaf = FIRST_LEAF + slice;
  hashes[ROOT] = (hashes[ROOT] ?? 0) ^ hash;
  hashes[parent] = (hashes[parent] ?? 0) ^ hash;
  hashes[leaf] = (hashes[leaf] ?? 0) ^ hash;
}

/** Returns the value that XORs the old version out of a tree, and the new one in. */
function hashChange(keyHash: number, before: Version | undefined, after: Version | undefined): number {
  return hashVersion(keyHash, before) ^ hashVersion(keyHash, after);
}

function hashVersion(keyHash: number, version: Version | undefined): number {
  if (version === undefined) return 0;
  const { counter, writer, incarnation, expired } = version;
  // `mixHash` takes 32 bits at a time, and a counter may have up to 53.
  const counterHigh = Math.floor(counter / 0x1_0000_0000);
  const hash = mixHash(mixHash(mixHash(mixHash(keyHash, counter), counterHigh), writer), incarnation);
  return finishHash(expired === true ? ~hash : hash);
}
