import { NO_RETURN } from '../history/history.ts';
import { sortPositions } from './nearly-sorted.ts';
import type { SubHistory } from './sub-history.ts';

/**
 * The calls and returns that the `Search` has yet to linearize, in time order. A circular doubly linked list
 * that can remove and restore an operation in O(1) (Knuth's dancing links). A position is an operation's
 * index in the sub-history. With n operations, entry p is the call of the operation at position p, entry n +
 * p is its return, if it has one, and entry 2n is the sentinel.
 */
export class EntryList {
  /** By entry: the entry that follows it. Public so that the search's inner loop can read it directly. */
  readonly next: Int32Array;
  readonly #previous: Int32Array;
  readonly #operationCount: number;
  /** The entry that marks both ends of the list. */
  readonly sentinel: number;
  /** By position: 1 if the operation never returned. */
  readonly #isOpen: Uint8Array;

  constructor({ history, ids, returns }: SubHistory) {
    const operationCount = ids.length;
    this.#operationCount = operationCount;
    this.sentinel = 2 * operationCount;
    this.next = new Int32Array(this.sentinel + 1);
    this.#previous = new Int32Array(this.sentinel + 1);
    this.#isOpen = new Uint8Array(operationCount);
    const positionsByReturn = new Int32Array(operationCount);
    const returnCount = sortPositions(returns, operationCount, positionsByReturn);
    // Merge the calls, which are already sorted, with the sorted returns.
    let lastEntry = this.sentinel;
    let returnIndex = 0;
    for (let position = 0; position < operationCount; position++) {
      const callTime = history.call[ids[position] ?? 0] ?? 0;
      for (; returnIndex < returnCount; returnIndex++) {
        const returningPosition = positionsByReturn[returnIndex] ?? 0;
        if ((returns[returningPosition] ?? NO_RETURN) >= callTime) break;
        lastEntry = this.#link(lastEntry, operationCount + returningPosition);
      }
      lastEntry = this.#link(lastEntry, position);
      if (returns[position] === NO_RETURN) this.#isOpen[position] = 1;
    }
    for (; returnIndex < returnCount; returnIndex++)
      lastEntry = this.#link(lastEntry, operationCount + (positionsByReturn[returnIndex] ?? 0));
    this.#link(lastEntry, this.sentinel);
  }

  /** The first entry, or `sentinel` if the list is empty. */
  get first(): number {
    return this.next[this.sentinel] ?? 0;
  }

  /** Unlinks the call and return of the operation at `position`. Returns the entry that followed its call. */
  remove(position: number): number {
    this.#unlink(position);
    if (this.#isOpen[position] === 0) this.#unlink(this.#operationCount + position);
    // An unlinked entry keeps its links. Skip the operation's own return.
    const next = this.next[position] ?? 0;
    return next === this.#operationCount + position ? (this.next[next] ?? 0) : next;
  }

  /** Reverts the most recent `remove`, which must have been for the same position. */
  restore(position: number): void {
    if (this.#isOpen[position] === 0) this.#relink(this.#operationCount + position);
    this.#relink(position);
  }

  /** Makes `next` follow `previous`, and returns `next`. */
  #link(previous: number, next: number): number {
    this.next[previous] = next;
    this.#previous[next] = previous;
    return next;
  }

  #unlink(entry: number): void {
    this.#link(this.#previous[entry] ?? 0, this.next[entry] ?? 0);
  }

  /** An unlinked entry still points to its former neighbors, so it can put itself back. */
  #relink(entry: number): void {
    this.next[this.#previous[entry] ?? 0] = entry;
    this.#previous[this.next[entry] ?? 0] = entry;
  }
}
