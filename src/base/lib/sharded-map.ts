import { hashText } from './hash.ts';

/** A map is split at this size, which takes about as long as one shard of a very large map takes to grow. */
const SPLIT_SIZE = 32_768;
/** A power of two. */
const SHARD_COUNT = 64;

/**
 * A map from strings for millions of entries. When a `Map` has used up its hash table, V8 moves all entries to
 * a new one at once, which blocks for hundreds of milliseconds at a million. So a large map is split into
 * shards, which grow one at a time. The order of iteration depends only on the operations so far.
 */
export class ShardedMap<K extends string, V> {
  #shards = [new Map<K, V>()];
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get(key: K): V | undefined {
    return this.#shardOf(key).get(key);
  }

  has(key: K): boolean {
    return this.#shardOf(key).has(key);
  }

  set(key: K, value: V): void {
    const shard = this.#shardOf(key);
    const sizeBefore = shard.size;
    this.#size += shard.set(key, value).size - sizeBefore;
    if (this.#size < SPLIT_SIZE || this.#shards.length > 1) return;
    this.#shards = Array.from({ length: SHARD_COUNT }, () => new Map<K, V>());
    for (const [movedKey, movedValue] of shard) this.#shardOf(movedKey).set(movedKey, movedValue);
  }

  delete(key: K): void {
    if (this.#shardOf(key).delete(key)) this.#size -= 1;
  }

  clear(): void {
    this.#shards = [new Map()];
    this.#size = 0;
  }

  /** Returns a copy, as `values` does. */
  keys(): K[] {
    return ([] as K[]).concat(...this.#shards.map((shard) => [...shard.keys()]));
  }

  values(): V[] {
    return ([] as V[]).concat(...this.#shards.map((shard) => [...shard.values()]));
  }

  *[Symbol.iterator](): Iterator<[K, V]> {
    for (const shard of this.#shards) yield* shard;
  }

  #shardOf(key: K): Map<K, V> {
    const shards = this.#shards;
    return shards[shards.length === 1 ? 0 : hashText(key, 0) & (SHARD_COUNT - 1)] as Map<K, V>;
  }
}
