import { must } from './assert.ts';

const NONE = -1;
const MIN_SLOTS = 16;

interface Entry<K, V> {
  readonly key: K;
  value: V;
  bytes: number;
}

/** Limits of a cache. */
interface Limits {
  readonly entries: number;
  readonly bytes: number;
}

/**
 * An LRU cache, bounded by entry count and total bytes. A `Map` gives the slot of each key, and a doubly linked
 * list in two typed arrays tracks recency. The usual trick of deleting and reinserting `Map` entries is much
 * slower with 100,000 entries.
 */
export class Lru<K, V> {
  readonly #limits: Limits;
  readonly #slots = new Map<K, number>();
  readonly #entries: (Entry<K, V> | undefined)[] = [];
  /** For each slot, the slot of the next newer entry, or NONE. */
  #newer = new Int32Array(MIN_SLOTS);
  /** For each slot, the slot of the next older entry, or NONE. */
  #older = new Int32Array(MIN_SLOTS);
  readonly #freeSlots: number[] = [];
  #newest = NONE;
  #oldest = NONE;
  #bytes = 0;

  constructor(limits: Limits) {
    this.#limits = limits;
  }

  get size(): number {
    return this.#slots.size;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Returns a value without marking it as used. */
  peek(key: K): V | undefined {
    const slot = this.#slots.get(key);
    return slot === undefined ? undefined : this.#entries[slot]?.value;
  }

  /** Returns a value and marks it as most recently used. */
  use(key: K): V | undefined {
    const slot = this.#slots.get(key);
    if (slot === undefined) return undefined;
    this.#unlink(slot);
    this.#linkAsNewest(slot);
    return this.#entries[slot]?.value;
  }

  /**
   * Inserts or replaces an entry.
   * @returns the evicted keys, oldest first, including the new key if its entry alone exceeds the limits
   */
  put(key: K, value: V, bytes: number): readonly K[] {
    this.delete(key);
    const slot = this.#freeSlots.pop() ?? this.#slots.size;
    this.#ensureCapacity(slot);
    this.#entries[slot] = { key, value, bytes };
    this.#slots.set(key, slot);
    this.#linkAsNewest(slot);
    this.#bytes += bytes;
    const evicted: K[] = [];
    while (this.size > this.#limits.entries || this.#bytes > this.#limits.bytes) {
      const oldest = must(this.#entries[this.#oldest], 'an oldest entry').key;
      this.delete(oldest);
      evicted.push(oldest);
    }
    return evicted;
  }

  delete(key: K): boolean {
    const slot = this.#slots.get(key);
    if (slot === undefined) return false;
    this.#unlink(slot);
    this.#slots.delete(key);
    this.#bytes -= this.#entries[slot]?.bytes ?? 0;
    this.#entries[slot] = undefined;
    this.#freeSlots.push(slot);
    return true;
  }

  clear(): void {
    for (const key of [...this.#slots.keys()]) this.delete(key);
  }

  /** The most recently used keys, newest first. */
  newest(limit: number): readonly K[] {
    const keys: K[] = [];
    for (let slot = this.#newest; slot !== NONE && keys.length < limit; slot = this.#older[slot] ?? NONE)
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
    this.#newer[slot] = NONE;
    this.#older[slot] = this.#newest;
    if (this.#newest === NONE) this.#oldest = slot;
    else this.#newer[this.#newest] = slot;
    this.#newest = slot;
  }

  #unlink(slot: number): void {
    const newer = this.#newer[slot] ?? NONE;
    const older = this.#older[slot] ?? NONE;
    if (newer === NONE) this.#newest = older;
    else this.#older[newer] = older;
    if (older === NONE) this.#oldest = newer;
    else this.#newer[older] = newer;
  }
}
