/**
 * The map is rebuilt once the deletions exceed its size by this much, which keeps the amortized cost of a
 * deletion constant.
 */
const REBUILD_SLACK = 512;

/**
 * An insertion-ordered map for entries that are added and removed at a high rate.
 *
 * When deletions have used up a `Map`'s hash table, V8 allocates a new table and links the old one to it.
 * Once a table is promoted to the old generation, it keeps all its successors and their contents alive until
 * the next full garbage collection. Replacing the `Map` periodically breaks this chain.
 */
export class ChurnMap<K, V> {
  #entries = new Map<K, V>();
  #deletionsSinceRebuild = 0;

  get size(): number {
    return this.#entries.size;
  }

  get(key: K): V | undefined {
    return this.#entries.get(key);
  }

  set(key: K, value: V): void {
    this.#entries.set(key, value);
  }

  delete(key: K): void {
    if (!this.#entries.delete(key)) return;
    this.#deletionsSinceRebuild += 1;
    if (this.#deletionsSinceRebuild < REBUILD_SLACK + this.#entries.size) return;
    this.#entries = new Map(this.#entries);
    this.#deletionsSinceRebuild = 0;
  }

  clear(): void {
    this.#entries = new Map();
    this.#deletionsSinceRebuild = 0;
  }

  keys(): Iterable<K> {
    return this.#entries.keys();
  }

  entries(): Iterable<[K, V]> {
    return this.#entries.entries();
  }

  values(): Iterable<V> {
    return this.#entries.values();
  }
}
