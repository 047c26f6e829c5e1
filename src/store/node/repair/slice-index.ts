import { must } from '../../../base/lib/assert.ts';
import { Column, type Row } from '../../../base/packed/column.ts';

/** Ends a list, and stands before its first row. */
const NO_ROW = -1;

/** The rows of a node's records by slice (hash bucket), so that anti-entropy can list one slice quickly. */
export class SliceIndex {
  /** Each slice is a doubly linked list. */
  readonly #slices = new Map<number, { first: Row; count: number }>();
  readonly #next = new Column();
  readonly #previous = new Column();

  add(sliceNumber: number, row: Row): void {
    const slice = this.#slices.getOrInsertComputed(sliceNumber, () => ({ first: NO_ROW, count: 0 }));
    this.#next.set(row, slice.first);
    this.#previous.set(row, NO_ROW);
    if (slice.first !== NO_ROW) this.#previous.set(slice.first, row);
    slice.first = row;
    slice.count += 1;
  }

  remove(sliceNumber: number, row: Row): void {
    const slice = must(this.#slices.get(sliceNumber), 'the slice of a row');
    const [previous, next] = [this.#previous.get(row), this.#next.get(row)];
    if (previous === NO_ROW) slice.first = next;
    else this.#next.set(previous, next);
    if (next !== NO_ROW) this.#previous.set(next, previous);
    slice.count -= 1;
  }

  countRows(sliceNumber: number): number {
    return this.#slices.get(sliceNumber)?.count ?? 0;
  }

  /** In no particular order. */
  getRows(sliceNumber: number): readonly Row[] {
    const rows: Row[] = [];
    const first = this.#slices.get(sliceNumber)?.first ?? NO_ROW;
    for (let row = first; row !== NO_ROW; row = this.#next.get(row)) rows.push(row);
    return rows;
  }

  clear(): void {
    this.#slices.clear();
  }
}
