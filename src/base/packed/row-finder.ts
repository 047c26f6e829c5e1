import { Column, type Row } from './column.ts';

/** A bucket fills one line of the processor's cache. An empty slot is 0. */
const BUCKET_SLOTS = 8;
const ROWS_PER_BUCKET = 3;
/** A slot holds `tag * ROW_LIMIT + row + 1`, in the 53 bits of a number. The tag is a part of the hash. */
const ROW_LIMIT = 2 ** 27;
const TAG_MASK = 2 ** 26 - 1;

/**
 * Finds most rows by the hash of their key, with a tenth of the cache misses of a search. It leaves a row out if its
 * bucket is full, so no choice of keys can make it slow.
 *
 * It grows by one bucket at a time. Source: Litwin, "Linear hashing", VLDB 1980.
 */
export class RowFinder {
  readonly #slots = new Column();
  #bucketCount = 1;
  #size = 0;

  /** Returns a row with this hash for which `isWanted` holds, if it has one. */
  find(hash: number, isWanted: (row: Row) => boolean): Row | undefined {
    const start = this.#findBucket(hash);
    const lowest = toSlot(hash, 0);
    for (let index = start; index < start + BUCKET_SLOTS; index += 1) {
      const row = this.#slots.get(index) - lowest;
      if (row >= 0 && row < ROW_LIMIT - 1 && isWanted(row | 0)) return row | 0;
    }
    return undefined;
  }

  /** Only for a row that `find` does not return. */
  add(hash: number, row: Row): void {
    if (this.#size >= ROWS_PER_BUCKET * this.#bucketCount) this.#split();
    if (row < ROW_LIMIT - 1) this.#append(toSlot(hash, row), hash);
  }

  delete(hash: number, row: Row): void {
    const start = this.#findBucket(hash);
    const slot = toSlot(hash, row);
    for (let index = start; index < start + BUCKET_SLOTS; index += 1)
      if (this.#slots.get(index) === slot) this.#empty(index);
  }

  /** Returns the index of the bucket's first slot. */
  #findBucket(hash: number): number {
    const mask = -1 >>> Math.clz32(this.#bucketCount);
    const bucket = hash & TAG_MASK & mask;
    return BUCKET_SLOTS * (bucket < this.#bucketCount ? bucket : bucket & (mask >>> 1));
  }

  #append(slot: number, hash: number): void {
    const start = this.#findBucket(hash);
    let index = start;
    while (index < start + BUCKET_SLOTS && this.#slots.get(index) !== 0) index += 1;
    if (index === start + BUCKET_SLOTS) return;
    this.#slots.set(index, slot);
    this.#size += 1;
  }

  #empty(index: number): void {
    this.#slots.set(index, 0);
    this.#size -= 1;
  }

  /** Adds a bucket, and moves its rows there from the one bucket that has held them. */
  #split(): void {
    const start = this.#findBucket(this.#bucketCount);
    this.#bucketCount += 1;
    for (let index = start; index < start + BUCKET_SLOTS; index += 1) {
      const slot = this.#slots.get(index);
      const tag = Math.floor(slot / ROW_LIMIT);
      if (slot === 0 || this.#findBucket(tag) === start) continue;
      this.#empty(index);
      this.#append(slot, tag);
    }
  }
}

function toSlot(hash: number, row: Row): number {
  return (hash & TAG_MASK) * ROW_LIMIT + row + 1;
}
