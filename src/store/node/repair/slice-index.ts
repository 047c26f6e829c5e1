import type { Key } from '../../../base/model/ids.ts';
import { sliceOfKey } from './hash-tree.ts';

interface Slice {
  keys: Key[];
  /** The number of removals since the last cleanup. Until then, `keys` may have stale or repeated entries. */
  staleCount: number;
}

/** A slice is cleaned up when its stale entries exceed half of all entries by this many. */
const STALE_SLACK = 16;

/**
 * Indexes a node's keys by slice (hash bucket), so that anti-entropy can list one slice quickly. It uses
 * arrays, which take a third of the memory of sets, and deletes from them lazily.
 */
export class SliceIndex {
  readonly #slices = new Map<number, Slice>();
  readonly #isStored: (key: Key) => boolean;

  constructor(isStored: (key: Key) => boolean) {
    this.#isStored = isStored;
  }

  /** Adds a key that was not stored before. */
  add(key: Key): void {
    const slice = this.#slices.get(sliceOfKey(key));
    if (slice === undefined) this.#slices.set(sliceOfKey(key), { keys: [key], staleCount: 0 });
    else slice.keys.push(key);
  }

  /** Notes that a key is no longer stored. */
  remove(key: Key): void {
    const slice = this.#slices.get(sliceOfKey(key));
    if (slice === undefined) return;
    slice.staleCount += 1;
    if (slice.staleCount > STALE_SLACK + slice.keys.length / 2) this.#removeStale(slice);
  }

  /** Returns the distinct keys of a slice, in no particular order. */
  getKeys(sliceNumber: number): readonly Key[] {
    const slice = this.#slices.get(sliceNumber);
    if (slice === undefined) return [];
    if (slice.staleCount > 0) this.#removeStale(slice);
    return slice.keys;
  }

  clear(): void {
    this.#slices.clear();
  }

  #removeStale(slice: Slice): void {
    slice.keys = [...new Set(slice.keys.filter(this.#isStored))];
    slice.staleCount = 0;
  }
}
