import { must } from './assert.ts';

const NO_SLOT = -1;
const MIN_SLOTS = 16;

interface Entry<K, V> {
  readonly key: K;
  value: V;
  bytes: number;
}

/** The maximum number of entries, and their maximum total size. */
interface Limits {
  readonly entries: number;
  readonly bytes: number;
}

/**
 * An LRU cache, bounded by entry count and total bytes. A `Map` gives the slot of each key, and a doubly
 * linked list in two typed arrays tracks recency. The usual trick of deleting and reinserting `Map` entries
 * is much slower with 100,000 entries.
 */
export class Lru<K, V> {
  readonly #limits: Limits;
  readonly #slotByKey = new Map<K, number>();
  readonly #entries: (Entry<K, V> | undefined)[] = [];
  /** For each slot, the slot of the next newer entry, or `NO_SLOT`. */
  #newer = new Int32Array(MIN_SLOTS);
  /** For each slot, the slot of the next older entry, or `NO_SLOT`. */
  #older = new Int32Array(MIN_SLOTS);
  readonly #freeSlots: number[] = [];
  #newestSlot = NO_SLOT;
  #oldestSlot = NO_SLOT;
  #bytes = 0;

  constructor(limits: Limits) {
    this.#limits = limits;
  }

  get size(): number {
    return this.#slotByKey.size;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** The least recently used key. */
  get oldest(): K | undefined {
    return this.#entries[this.#oldestSlot]?.key;
  }

  /** Returns a value without marking it as used. */
  peek(key: K): V | undefined {
    const slot = this.#slotByKey.get(key);
    return slot === undefined ? undefined : this.#entries[slot]?.value;
  }

  /** Returns a value and marks it as most recently used. */
  use(key: K): V | undefined {
    const slot = this.#slotByKey.get(key);
    if (slot === undefined) return undefined;
    this.#unlink(slot);
    this.#linkAsNewest(slot);
    return this.#entries[slot]?.value;
  }

  /**
   * Inserts or replaces an entry of size `bytes`, and evicts entries until the cache is within its limits.
   * @returns the evicted keys, oldest first. Includes `key` itself if the entry is too large for the cache.
   */
  put(key: K, value: V, bytes: number): readonly K[] {
    this.delete(key);
    // Without free slots, the used ones are exactly 0 to size − 1, so `size` is the next one.
    const slot = this.#freeSlots.pop() ?? this.#slotByKey.size;
    this.#ensureCapacity(slot);
    this.#entries[slot] = { key, value, bytes };
    this.#slotByKey.set(key, slot);
    this.#linkAsNewest(slot);
    this.#bytes += bytes;
    const evictedKeys: K[] = [];
    while (this.size > this.#limits.entries || this.#bytes > this.#limits.bytes) {
      const oldestKey = must(this.#entries[this.#oldestSlot], 'an oldest entry').key;
      this.delete(oldestKey);
      evictedKeys.push(oldestKey);
    }
    return evictedKeys;
  }

  delete(key: K): boolean {
    const slot = this.#slotByKey.get(key);
    if (slot === undefined) return false;
    this.#unlink(slot);
    this.#slotByKey.delete(key);
    this.#bytes -= this.#entries[slot]?.bytes ?? 0;
    this.#entries[slot] = undefined;
    this.#freeSlots.push(slot);
    return true;
  }

  clear(): void {
    for (const key of [...this.#slotByKey.keys()]) this.delete(key);
  }

  /** Returns up to `limit` keys, most recently used first. */
  newest(limit: number): readonly K[] {
    const keys: K[] = [];
    for (
      let slot = this.#newestSlot;
      slot !== NO_SLOT && keys.length < limit;
      slot = this.#older[slot] ?? NO_SLOT
    )
      keys.push(must(this.#entries[slot], 'an entry in its slot').key);
    return keys;
  }

  #ensureCapacity(slot: number): void {
    if (slot < this.#newer.length) return;
    const newer = new Int32Array(2 * this.#newer.length);
    const older = new Int32Array(2 * this.#older.length);
    newer.set(this.#newer);
    older.set(this.#older);
    this.#newer = newer;
    this.#older = older;
  }

  #linkAsNewest(slot: number): void {
    this.#newer[slot] = NO_SLOT;
    this.#older[slot] = this.#newestSlot;
    if (this.#newestSlot === NO_SLOT) this.#oldestSlot = slot;
    else this.#newer[this.#newestSlot] = slot;
    this.#newestSlot = slot;
  }

  #unlink(slot: number): void {
    const newer = this.#newer[slot] ?? NO_SLOT;
    const older = this.#older[slot] ?? NO_SLOT;
    if (newer === NO_SLOT) this.#newestSlot = older;
    else this.#older[newer] = older;
    if (older === NO_SLOT) this.#oldestSlot = newer;
    else this.#newer[older] = newer;
  }
}
