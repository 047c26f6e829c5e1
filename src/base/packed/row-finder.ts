import type { Row } from './column.ts';

/** A bucket fills one line of the processor's cache: eight pairs of a hash and its row plus 1. An empty pair has 0 there. */
const BUCKET_WORDS = 16;
const ROWS_PER_BUCKET = 3;
/** A chunk has 2^10 buckets, which take 64 KiB. */
const CHUNK_BITS = 10;

/**
 * Finds most rows by the hash of their key, with a tenth of the cache misses of a search. It leaves a row out if its
 * bucket is full, so no choice of keys can make it slow.
 *
 * It grows by one bucket at a time. Source: Litwin, "Linear hashing", VLDB 1980.
 */
export class RowFinder {
  readonly #chunks: Int32Array[] = [];
  #bucketCount = 1;
  #size = 0;

  /** Returns the row that was added with this hash, if it has one. It may be that of another key. */
  find(hash: number): Row | undefined {
    const bucket = this.#findBucket(hash);
    const words = this.#getChunk(bucket);
    for (let index = getStart(bucket), end = index + BUCKET_WORDS; index < end; index += 2)
      if (words[index] === hash && words[index + 1] !== 0) return (words[index + 1] as number) - 1;
    return undefined;
  }

  /** @param hash a signed 32-bit integer */
  add(hash: number, row: Row): void {
    if (this.#size >= ROWS_PER_BUCKET * this.#bucketCount) this.#split();
    if (this.find(hash) === undefined) this.#append(hash, row);
  }

  delete(hash: number, row: Row): void {
    if (this.#size === 0) return;
    const bucket = this.#findBucket(hash);
    const words = this.#getChunk(bucket);
    for (let index = getStart(bucket), end = index + BUCKET_WORDS; index < end; index += 2)
      if (words[index + 1] === row + 1) this.#empty(words, index);
  }

  #findBucket(hash: number): number {
    const mask = -1 >>> Math.clz32(this.#bucketCount);
    const bucket = hash & mask;
    return bucket < this.#bucketCount ? bucket : bucket & (mask >>> 1);
  }

  #getChunk(bucket: number): Int32Array {
    if (bucket >>> CHUNK_BITS === this.#chunks.length)
      this.#chunks.push(new Int32Array(BUCKET_WORDS << CHUNK_BITS));
    return this.#chunks[bucket >>> CHUNK_BITS] as Int32Array;
  }

  #append(hash: number, row: Row): void {
    const bucket = this.#findBucket(hash);
    const words = this.#getChunk(bucket);
    for (let index = getStart(bucket), end = index + BUCKET_WORDS; index < end; index += 2) {
      if (words[index + 1] !== 0) continue;
      words[index] = hash;
      words[index + 1] = row + 1;
      this.#size += 1;
      return;
    }
  }

  #empty(words: Int32Array, index: number): void {
    words[index + 1] = 0;
    this.#size -= 1;
  }

  /** Adds a bucket, and moves its rows there from the one bucket that has held them. */
  #split(): void {
    const bucket = this.#findBucket(this.#bucketCount);
    const words = this.#getChunk(bucket);
    this.#getChunk(this.#bucketCount);
    this.#bucketCount += 1;
    for (let index = getStart(bucket), end = index + BUCKET_WORDS; index < end; index += 2) {
      const hash = words[index] as number;
      const row = (words[index + 1] as number) - 1;
      if (row < 0 || this.#findBucket(hash) === bucket) continue;
      this.#empty(words, index);
      this.#append(hash, row);
    }
  }
}

function getStart(bucket: number): number {
  return BUCKET_WORDS * (bucket & ((1 << CHUNK_BITS) - 1));
}
