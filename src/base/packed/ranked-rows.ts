import { Column, type Row } from './column.ts';
import { SortedRows } from './sorted-rows.ts';

interface RankedRow {
  readonly rank: number;
  readonly row: Row;
}

/** An index of some rows of a `PackedMap` by a number, their rank, such as a time. Rows of equal rank sort by themselves. */
export class RankedRows {
  readonly #ranks = new Column();
  readonly #order = new SortedRows<RankedRow>({
    getItem: (row) => ({ rank: this.#ranks.get(row), row }),
    isBelow: (a, b) => (a.rank - b.rank || a.row - b.row) < 0,
    isRowBelow: (row, item) => (this.#ranks.get(row) - item.rank || row - item.row) < 0,
    countCommon: () => 0,
    getHint: ({ rank }) => rank,
  });
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** The row with the lowest rank. */
  get first(): Row | undefined {
    return this.#order.getRow(0);
  }

  /** Only for a row of the index. */
  getRank(row: Row): number {
    return this.#ranks.get(row);
  }

  /** Only for a row that is not in the index. */
  add(row: Row, rank: number): void {
    this.#ranks.set(row, rank);
    const item = { rank, row };
    this.#order.insert(this.#order.search(item), item, row);
    this.#size += 1;
  }

  /** Returns whether the row was in the index. */
  delete(row: Row): boolean {
    const place = this.#order.search({ rank: this.#ranks.get(row), row });
    if (this.#order.getRow(place) !== row) return false;
    this.#order.remove(place);
    this.#size -= 1;
    return true;
  }

  clear(): void {
    this.#order.clear();
    this.#size = 0;
  }

  /** Replaces the rows by those of `order`, with the ranks 1, 2, 3 and so on. */
  rankInOrder(order: SortedRows<string>): void {
    this.#size = 0;
    this.#order.copyFrom(order, (row) => {
      this.#size += 1;
      this.#ranks.set(row, this.#size);
      return { rank: this.#size, row };
    });
  }

  /**
   * Yields the rows by rank, from the first for which `isBefore` is false. The index may change meanwhile: the
   * iteration goes on after the rank of the last row.
   */
  *from(isBefore: (row: Row) => boolean = () => false): Generator<Row, undefined> {
    const order = this.#order;
    let rows = order.walk(order.find(isBefore), 1, 'all');
    for (let row = rows.next().value; row !== undefined; row = rows.next().value) {
      const rank = this.#ranks.get(row);
      const { changeCount } = order;
      yield row;
      if (order.changeCount !== changeCount)
        rows = order.walk(order.search({ rank, row: row + 1 }), 1, 'all');
    }
  }
}
