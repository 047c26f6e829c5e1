import { growInts } from '../collections.ts';
import type { LinearizedSet } from './linearized-set.ts';

/**
 * The pairs of linearized operations and state that the search has visited. All are in one array, the arena: each as its
 * hash, its state, and what `LinearizedSet.write` copies. An open-addressing hash table finds them.
 */
export class VisitedPairs {
  /** Positions in the arena; 0 in a free slot. */
  #table: Int32Array<ArrayBuffer>;
  #arena: Int32Array<ArrayBuffer>;
  /** The next free position of the arena. It begins at 1, since 0 marks a free slot. */
  #end = 1;
  #count = 0;

  /** @param pairs expected minimum; it grows as needed */
  constructor(pairs: number) {
    let slots = 16;
    while (slots < 2 * pairs) slots *= 2;
    this.#table = new Int32Array(slots);
    this.#arena = new Int32Array(4 * slots);
  }

  /** Used memory. Unit: words of four bytes. */
  get words(): number {
    return this.#arena.length + this.#table.length;
  }

  /** @returns false if the pair was there already */
  add(linearized: LinearizedSet, state: number): boolean {
    const hash = (linearized.hash ^ Math.imul(state + 1, 0x9e3779b1)) | 0;
    const slot = this.#find(linearized, state, hash);
    if (this.#table[slot] !== 0) return false;
    this.#table[slot] = this.#append(linearized, state, hash);
    if (++this.#count * 2 > this.#table.length) this.#rehash();
    return true;
  }

  #find(linearized: LinearizedSet, state: number, hash: number): number {
    const mask = this.#table.length - 1;
    let slot = mixHash(hash) & mask;
    for (let position = this.#table[slot] ?? 0; position !== 0; position = this.#table[slot] ?? 0) {
      const arena = this.#arena;
      if (arena[position] === hash && arena[position + 1] === state && linearized.equals(arena, position + 2))
        return slot;
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  #append(linearized: LinearizedSet, state: number, hash: number): number {
    const position = this.#end;
    // Hash, state, and the two indexes in front of the words.
    while (position + 4 + linearized.maxWords > this.#arena.length) this.#arena = growInts(this.#arena);
    this.#arena[position] = hash;
    this.#arena[position + 1] = state;
    this.#end = linearized.write(this.#arena, position + 2);
    return position;
  }

  #rehash(): void {
    const previousTable = this.#table;
    const table = new Int32Array(previousTable.length * 2);
    const mask = table.length - 1;
    for (const position of previousTable) {
      if (position === 0) continue;
      let slot = mixHash(this.#arena[position] ?? 0) & mask;
      while (table[slot] !== 0) slot = (slot + 1) & mask;
      table[slot] = position;
    }
    this.#table = table;
  }
}

/** Spreads a hash over all bits, since a slot only depends on the lowest ones. */
function mixHash(hash: number): number {
  const mixed = Math.imul(hash ^ (hash >>> 15), 0x85ebca6b);
  return mixed ^ (mixed >>> 13);
}
