import { NO_RETURN } from '../history/history.ts';
import { sortPositions } from './nearly-sorted.ts';
import type { SubHistory } from './sub-history.ts';

/**
 * Calls and returns in the order of events, as a doubly linked list from which an operation can be removed and
 * restored in constant time (Knuth's dancing links). Of n operations, entry i is the call of the operation at
 * position i, and n + i its return. Entry 2n marks both ends of the list. An open operation has no return.
 */
export class EntryList {
  readonly next: Int32Array;
  readonly #previous: Int32Array;
  readonly #size: number;
  /** Indexed by position: 1 for an operation that never returned. */
  readonly #open: Uint8Array;

  constructor(subHistory: SubHistory) {
    const { history, ids, returns } = subHistory;
    const { call: calls } = history;
    const size = ids.length;
    const next = new Int32Array(2 * size + 1);
    const previous = new Int32Array(2 * size + 1);
    const isOpen = new Uint8Array(size);
    const byReturn = new Int32Array(size);
    const returnCount = sortPositions(returns, size, byReturn);
    let lastEntry = 2 * size;
    let returnIndex = 0;
    for (let i = 0; i <= size; i++) {
      const call = i < size ? (calls[ids[i] ?? 0] ?? 0) : NO_RETURN;
      for (
        ;
        returnIndex < returnCount && (returns[byReturn[returnIndex] ?? 0] ?? NO_RETURN) < call;
        returnIndex++
      ) {
        const entry = size + (byReturn[returnIndex] ?? 0);
        next[lastEntry] = entry;
        previous[entry] = lastEntry;
        lastEntry = entry;
      }
      const entry = i < size ? i : 2 * size;
      if (i < size && returns[i] === NO_RETURN) isOpen[i] = 1;
      next[lastEntry] = entry;
      previous[entry] = lastEntry;
      lastEntry = entry;
    }
    this.#size = size;
    this.next = next;
    this.#previous = previous;
    this.#open = isOpen;
  }

  /** The first entry: `end` if the list is empty. */
  get first(): number {
    return this.next[this.end] ?? 0;
  }

  get end(): number {
    return 2 * this.#size;
  }

  /** Removes the operation at `position`. @returns the entry after its call */
  remove(position: number): number {
    this.#unlink(position);
    if (this.#open[position] === 0) this.#unlink(this.#size + position);
    return this.after(position);
  }

  /** The entry after the call of a removed operation, without its own return. */
  after(position: number): number {
    const next = this.next[position] ?? 0;
    return next === this.#size + position ? (this.next[next] ?? 0) : next;
  }

  /** Undoes the last `remove`, which must have been of this operation. */
  restore(position: number): void {
    if (this.#open[position] === 0) this.#relink(this.#size + position);
    this.#relink(position);
  }

  #unlink(entry: number): void {
    const next = this.next[entry] ?? 0;
    const previous = this.#previous[entry] ?? 0;
    this.next[previous] = next;
    this.#previous[next] = previous;
  }

  #relink(entry: number): void {
    this.next[this.#previous[entry] ?? 0] = entry;
    this.#previous[this.next[entry] ?? 0] = entry;
  }
}
