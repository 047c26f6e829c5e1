import type { NodeId } from '../../ids.ts';

const INITIAL_CAPACITY = 16;

/**
 * A sorted set of node numbers. The row of a node is its position in that order. Optimized for many identities that are
 * mostly consecutive.
 */
export class Identities {
  #ids = new Int32Array(INITIAL_CAPACITY);
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** 0 ≤ row < size. */
  at(row: number): NodeId {
    return this.#ids[row] as NodeId;
  }

  all(): Int32Array {
    return this.#ids.slice(0, this.#size);
  }

  has(id: number): boolean {
    const row = this.findRow(id);
    return row < this.#size && this.#ids[row] === id;
  }

  /**
   * The row of an identity, or the one that it would get.
   *
   * Identities are distinct, so two of them are at most as many rows apart as their numbers differ. This limits
   * the search from both ends; if all numbers are consecutive, nothing is left to search.
   */
  findRow(id: number): number {
    const ids = this.#ids;
    const last = this.#size - 1;
    if (last < 0 || id > (ids[last] as number)) return last + 1;
    let low = Math.max(0, last - ((ids[last] as number) - id));
    let high = Math.max(0, Math.min(last, id - (ids[0] as number)));
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((ids[middle] as number) < id) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** @returns false if the set had it already */
  add(id: number): boolean {
    const row = this.findRow(id);
    if (row < this.#size && this.#ids[row] === id) return false;
    if (this.#size === this.#ids.length) this.#grow();
    if (row < this.#size) this.#ids.copyWithin(row + 1, row, this.#size);
    this.#ids[row] = id;
    this.#size += 1;
    return true;
  }

  /** Removes an identity that the set has. */
  remove(id: number): void {
    this.#ids.copyWithin(this.findRow(id), this.findRow(id) + 1, this.#size);
    this.#size -= 1;
  }

  /**
   * Grows by half its size instead of doubling, because ten thousand nodes in one process have ten thousand of these
   * sets.
   */
  #grow(): void {
    const wider = new Int32Array((3 * this.#size) / 2);
    wider.set(this.#ids);
    this.#ids = wider;
  }
}
