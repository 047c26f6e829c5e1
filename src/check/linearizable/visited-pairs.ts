import { growArray } from '../collections.ts';
import type { LinearizedSet } from './linearized-set.ts';

/**
 * The linearizability search's memo of visited (set of linearized operations, state) pairs. To avoid
 * allocating objects, entries are packed into one array, the arena, as `[hash, state, ...serialized set]`. A
 * hash table with linear probing holds their offsets.
 */
export class VisitedPairs {
  /** Arena offsets. 0 marks an empty slot. */
  #table: Int32Array<ArrayBuffer>;
  #arena: Int32Array<ArrayBuffer>;
  /** The next free arena offset. Starts at 1 so that no entry has offset 0. */
  #arenaEnd = 1;
  #count = 0;

  /** @param expectedPairs a size hint; the table grows as needed */
  constructor(expectedPairs: number) {
    let slotCount = 16;
    while (slotCount < 2 * expectedPairs) slotCount *= 2;
    this.#table = new Int32Array(slotCount);
    this.#arena = new Int32Array(4 * slotCount);
  }

  /** Allocated memory in 32-bit words. */
  get words(): number {
    return this.#arena.length + this.#table.length;
  }

  /** Adds the pair. Returns false if it was already present. */
  add(linearized: LinearizedSet, state: number): boolean {
    // Mix the state into the set's hash with the multiplier of Fibonacci hashing.
    const hash = (linearized.hash ^ Math.imul(state + 1, 0x9e3779b1)) | 0;
    const slot = this.#find(linearized, state, hash);
    if (this.#table[slot] !== 0) return false;
    this.#table[slot] = this.#append(linearized, state, hash);
    // Keep the table at most half full, so that probes stay short.
    if (++this.#count * 2 > this.#table.length) this.#rehash();
    return true;
  }

  /** Returns the slot that holds the pair, or the empty slot where it belongs. */
  #find(linearized: LinearizedSet, state: number, hash: number): number {
    const mask = this.#table.length - 1;
    let slot = mixHash(hash) & mask;
    for (let offset = this.#table[slot] ?? 0; offset !== 0; offset = this.#table[slot] ?? 0) {
      const arena = this.#arena;
      if (arena[offset] === hash && arena[offset + 1] === state && linearized.equals(arena, offset + 2))
        return slot;
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  /** Writes an entry to the arena and returns its offset. */
  #append(linearized: LinearizedSet, state: number, hash: number): number {
    const offset = this.#arenaEnd;
    // The 4 header words are the hash, the state, and the set's two bounds.
    while (offset + 4 + linearized.maxWords > this.#arena.length) this.#arena = growArray(this.#arena);
    this.#arena[offset] = hash;
    this.#arena[offset + 1] = state;
    this.#arenaEnd = linearized.write(this.#arena, offset + 2);
    return offset;
  }

  #rehash(): void {
    const previousTable = this.#table;
    const table = new Int32Array(previousTable.length * 2);
    const mask = table.length - 1;
    for (const offset of previousTable) {
      if (offset === 0) continue;
      let slot = mixHash(this.#arena[offset] ?? 0) & mask;
      while (table[slot] !== 0) slot = (slot + 1) & mask;
      table[slot] = offset;
    }
    this.#table = table;
  }
}

/** Mixes the high bits into the low bits, which select the slot. */
function mixHash(hash: number): number {
  const mixed = Math.imul(hash ^ (hash >>> 15), 0x85ebca6b);
  return mixed ^ (mixed >>> 13);
}
