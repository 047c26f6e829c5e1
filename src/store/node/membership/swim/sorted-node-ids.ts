import type { NodeId } from '../../../../base/model/ids.ts';

const INITIAL_CAPACITY = 16;

/**
 * A compact sorted set of node IDs, used by SWIM's `MemberTable`. A node's "row" is its index in ascending
 * order. Lookups take constant time if the IDs are consecutive.
 */
export class SortedNodeIds {
  #ids = new Int32Array(INITIAL_CAPACITY);
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** Returns the ID at `row`, where 0 ≤ row < size. */
  at(row: number): NodeId {
    return this.#ids[row] as NodeId;
  }

  toArray(): Int32Array {
    return this.#ids.slice(0, this.#size);
  }

  has(id: number): boolean {
    const row = this.findRow(id);
    return row < this.#size && this.#ids[row] === id;
  }

  /**
   * Returns the row of `id`, or the row at which it would be inserted.
   *
   * IDs are distinct integers, so two IDs are at most as many rows apart as their difference. That narrows
   * the binary search from both ends, down to nothing if the IDs are consecutive.
   */
  findRow(id: number): number {
    const ids = this.#ids;
    const lastRow = this.#size - 1;
    if (lastRow < 0 || id > (ids[lastRow] as number)) return lastRow + 1;
    let low = Math.max(0, lastRow - ((ids[lastRow] as number) - id));
    let high = Math.max(0, Math.min(lastRow, id - (ids[0] as number)));
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((ids[middle] as number) < id) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Adds an ID. Returns false if it was already present. */
  add(id: number): boolean {
    const row = this.findRow(id);
    if (row < this.#size && this.#ids[row] === id) return false;
    if (this.#size === this.#ids.length) this.#grow();
    if (row < this.#size) this.#ids.copyWithin(row + 1, row, this.#size);
    this.#ids[row] = id;
    this.#size += 1;
    return true;
  }

  /** Removes an ID, which must be present. */
  remove(id: number): void {
    const row = this.findRow(id);
    this.#ids.copyWithin(row, row + 1, this.#size);
    this.#size -= 1;
  }

  /** Grows by 1.5× rather than 2× to save memory, because a large simulation has 10,000 of these sets. */
  #grow(): void {
    const grownIds = new Int32Array((3 * this.#size) / 2);
    grownIds.set(this.#ids);
    this.#ids = grownIds;
  }
}
