import { NO_RETURN } from '../history/history.ts';
import { sortPositions } from './nearly-sorted.ts';
import type { SubHistory } from './sub-history.ts';

/**
 * The calls and returns that the `Search` has yet to linearize, in time order. A circular doubly linked list
 * that can remove and restore an operation in O(1) (Knuth's dancing links). With n operations, entry i is the
 * call of operation i, entry n + i is its return, and entry 2n is the sentinel. An operation that never
 * returned has no return entry.
 */
export class EntryList {
  /** By entry: the entry that follows it. Public so that the search's inner loop can read it directly. */
  readonly next: Int32Array;
  readonly #previous: Int32Array;
  readonly #size: number;
  /** By position: 1 if the operation never returned. */
  readonly #isOpen: Uint8Array;

  constructor(subHistory: SubHistory) {
    const { history, ids, returns } = subHistory;
    const { call: callTimes } = history;
    const operationCount = ids.length;
    const next = new Int32Array(2 * operationCount + 1);
    const previous = new Int32Array(2 * operationCount + 1);
    const isOpen = new Uint8Array(operationCount);
    const byReturn = new Int32Array(operationCount);
    const returnCount = sortPositions(returns, operationCount, byReturn);
    let lastEntry = 2 * operationCount;
    let returnIndex = 0;
    // Merge the calls, which are already sorted, with the sorted returns. The last iteration links the
    // sentinel.
    for (let i = 0; i <= operationCount; i++) {
      const callTime = i < operationCount ? (callTimes[ids[i] ?? 0] ?? 0) : NO_RETURN;
      for (
        ;
        returnIndex < returnCount && (returns[byReturn[returnIndex] ?? 0] ?? NO_RETURN) < callTime;
        returnIndex++
      ) {
        const entry = operationCount + (byReturn[returnIndex] ?? 0);
        next[lastEntry] = entry;
        previous[entry] = lastEntry;
        lastEntry = entry;
      }
      const entry = i < operationCount ? i : 2 * operationCount;
      if (i < operationCount && returns[i] === NO_RETURN) isOpen[i] = 1;
      next[lastEntry] = entry;
      previous[entry] = lastEntry;
      lastEntry = entry;
    }
    this.#size = operationCount;
    this.next = next;
    this.#previous = previous;
    this.#isOpen = isOpen;
  }

  /** The first entry, or `end` if the list is empty. */
  get first(): number {
    return this.next[this.end] ?? 0;
  }

  /** The sentinel entry. */
  get end(): number {
    return 2 * this.#size;
  }

  /** Unlinks the call and return of the operation at `position`. Returns the entry that followed its call. */
  remove(position: number): number {
    this.#unlink(position);
    if (this.#isOpen[position] === 0) this.#unlink(this.#size + position);
    return this.after(position);
  }

  /** Returns the entry after a removed operation's call, skipping that operation's own return. */
  after(position: number): number {
    const next = this.next[position] ?? 0;
    return next === this.#size + position ? (this.next[next] ?? 0) : next;
  }

  /** Reverts the most recent `remove`, which must have been for the same position. */
  restore(position: number): void {
    if (this.#isOpen[position] === 0) this.#relink(this.#size + position);
    this.#relink(position);
  }

  #unlink(entry: number): void {
    const next = this.next[entry] ?? 0;
    const previous = this.#previous[entry] ?? 0;
    this.next[previous] = next;
    this.#previous[next] = previous;
  }

  /** An unlinked entry still points to its former neighbors, so it can put itself back. */
  #relink(entry: number): void {
    this.next[this.#previous[entry] ?? 0] = entry;
    this.#previous[this.next[entry] ?? 0] = entry;
  }
}
