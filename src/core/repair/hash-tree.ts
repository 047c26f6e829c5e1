import { absorb, finish } from '../../lib/hash.ts';
import type { Key } from '../ids.ts';
import type { TreeHash } from '../message.ts';
import { keyHigh } from '../ring/position.ts';
import type { Version } from '../version.ts';

/** The key space is divided into this many slices by the hash of the key. Each slice is a leaf of the tree. */
export const SLICES = 1024;
/** The tree has 1 + 32 + 32 · 32 nodes, so three requests find a difference. */
const FANOUT = 32;
export const ROOT = 0;
const FIRST_LEAF = 1 + FANOUT;
/** Seeds of two independent hashes, which make 64 bits together. */
const HIGH_SEED = 0x1f83d9ab;
const LOW_SEED = 0x5be0cd19;

/** Slices are equal arcs of the ring, so few nodes own keys of the same slice. The upper 10 of 32 bits choose it. */
export function sliceOfKey(key: Key): number {
  return keyHigh(key) >>> 22;
}

/** The slice of a leaf; undefined for the root and the nodes of the second level. */
export function sliceOfLeaf(treeNode: number): number | undefined {
  return treeNode < FIRST_LEAF ? undefined : treeNode - FIRST_LEAF;
}

/** The change of a tree when a key gets a new version. It is the same for all trees that contain the key. */
interface TreeChange {
  readonly slice: number;
  readonly high: number;
  readonly low: number;
}

/**
 * The change of the trees when the version of a key changes.
 * @param before undefined if the key was not there
 * @param after undefined if the key is gone
 */
export function computeChange(key: Key, before: Version | undefined, after: Version | undefined): TreeChange {
  // The same as `hashText`, with both seeds in one pass.
  let high = HIGH_SEED;
  let low = LOW_SEED;
  for (let index = 0; index < key.length; index += 1) {
    const unit = key.charCodeAt(index);
    high = absorb(high, unit);
    low = absorb(low, unit);
  }
  return {
    slice: sliceOfKey(key),
    high: hashChange(finish(high ^ key.length), before, after),
    low: hashChange(finish(low ^ key.length), before, after),
  };
}

/**
 * A hash tree over a set of (key, version). Each node is the exclusive or of the 64-bit hashes of all members
 * below it, so adding or removing a member updates three nodes, whatever the size of the set.
 * Source: Merkle, CRYPTO 1987; sums of hashes: Bellare, Micciancio, EUROCRYPT 1997. They protect against
 * accidents here, not against attacks.
 */
export class HashTree {
  /** Allocated with the first member. */
  #high: Int32Array | undefined;
  #low: Int32Array | undefined;

  apply({ slice, high, low }: TreeChange): void {
    this.#high ??= new Int32Array(FIRST_LEAF + SLICES);
    this.#low ??= new Int32Array(FIRST_LEAF + SLICES);
    toggleOnPath(this.#high, slice, high);
    toggleOnPath(this.#low, slice, low);
  }

  hashAt(treeNode: number): TreeHash {
    return { treeNode, high: this.#high?.[treeNode] ?? 0, low: this.#low?.[treeNode] ?? 0 };
  }

  /** @param treeNode the root, or a node of the second level */
  getChildren(treeNode: number): readonly TreeHash[] {
    // Nodes are numbered level by level: the root is 0, its children are 1 … 32.
    const first = FANOUT * treeNode + 1;
    return Array.from({ length: FANOUT }, (_, nth) => this.hashAt(first + nth));
  }

  isSame({ treeNode, high, low }: TreeHash): boolean {
    return (this.#high?.[treeNode] ?? 0) === high && (this.#low?.[treeNode] ?? 0) === low;
  }
}

/** Updates the nodes from the root to a leaf. */
function toggleOnPath(sums: Int32Array, slice: number, hash: number): void {
  const inner = 1 + Math.floor(slice / FANOUT);
  const leaf = FIRST_LEAF + slice;
  sums[ROOT] = (sums[ROOT] ?? 0) ^ hash;
  sums[inner] = (sums[inner] ?? 0) ^ hash;
  sums[leaf] = (sums[leaf] ?? 0) ^ hash;
}

function hashChange(key: number, before: Version | undefined, after: Version | undefined): number {
  return hashVersion(key, before) ^ hashVersion(key, after);
}

/** @param key the hash of the key */
function hashVersion(key: number, version: Version | undefined): number {
  if (version === undefined) return 0;
  const { counter, writer, incarnation, expired } = version;
  const high = Math.floor(counter / 0x1_0000_0000);
  const hash = absorb(absorb(absorb(absorb(key, counter), high), writer), incarnation);
  return finish(expired === true ? ~hash : hash);
}
