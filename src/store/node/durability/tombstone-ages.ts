import { must } from '../../../base/lib/assert.ts';
import { findPartitionPoint } from '../../../base/lib/lower-bound.ts';
import type { Key } from '../../../base/model/ids.ts';
import type { Row } from '../../../base/packed/column.ts';
import { RankedRows } from '../../../base/packed/ranked-rows.ts';

/** The tombstones between two dates of the log. */
interface Batch {
  /** Infinity for the last batch, which no date follows yet. */
  date: number;
  size: number;
  /** The highest rank of its tombstones. Infinity for the last batch. */
  lastRank: number;
}

/**
 * Since when a node has had each tombstone. Part of `DurableState`: a date in the log applies to all tombstones between it
 * and the previous date, so a tombstone takes no space of its own for its age.
 */
export class TombstoneAges {
  readonly #getKey: (row: Row) => Key;
  /** Ranked in the order in which they came. */
  readonly #rows = new RankedRows();
  #lastRank = 0;
  /** The dated batches that are not empty, oldest first. */
  #dated: Batch[] = [];
  readonly #undated: Batch = { date: Infinity, size: 0, lastRank: Infinity };
  lastDate = 0;

  constructor(getKey: (row: Row) => Key) {
    this.#getKey = getKey;
  }

  get isEmpty(): boolean {
    return this.#rows.size === 0;
  }

  get hasUndated(): boolean {
    return this.#undated.size > 0;
  }

  /** The number of dates that still apply to a tombstone. */
  get dateCount(): number {
    return this.#dated.length;
  }

  add(row: Row): void {
    this.#lastRank += 1;
    this.#rows.add(row, this.#lastRank);
    this.#undated.size += 1;
  }

  delete(row: Row): void {
    const index = this.#findBatch(row);
    if (!this.#rows.delete(row)) return;
    const batch = this.#dated[index] ?? this.#undated;
    batch.size -= 1;
    if (batch.size === 0) this.#dated.splice(index, 1);
  }

  clear(): void {
    this.#rows.clear();
    this.#dated = [];
    this.#undated.size = 0;
  }

  /** Records that all tombstones were stored by `date`. That corrects the dates of a clock that was ahead, too. */
  setDate(date: number): void {
    if (date < this.lastDate) for (const batch of this.#dated) batch.date = Math.min(batch.date, date);
    this.lastDate = date;
    if (!this.hasUndated) return;
    this.#dated.push({ date, size: this.#undated.size, lastRank: this.#lastRank });
    this.#undated.size = 0;
  }

  /** Yields the tombstones, oldest first. They may change between two of them. */
  *listOldestFirst(): Generator<{ readonly key: Key; readonly date: number }, undefined> {
    for (const row of this.#rows.from())
      yield { key: this.#getKey(row), date: (this.#dated[this.#findBatch(row)] ?? this.#undated).date };
  }

  /**
   * Returns the tombstones by date, oldest first, and then the undated ones. Nothing if none has a date. `listKeys`
   * may be called later, and then yields those that remain.
   */
  listBatches(): readonly { readonly date: number; readonly listKeys: () => Iterable<Key> }[] {
    if (this.#dated.length === 0) return [];
    const batches = [...this.#dated, { ...this.#undated, lastRank: this.#lastRank }];
    return batches.map(({ date, lastRank }, index) => {
      const rankBefore = batches[index - 1]?.lastRank ?? 0;
      return { date, listKeys: () => this.#listKeys(rankBefore, lastRank) };
    });
  }

  *#listKeys(rankBefore: number, lastRank: number): Iterable<Key> {
    const rows = this.#rows;
    for (const row of rows.from((other) => rows.getRank(other) <= rankBefore)) {
      if (rows.getRank(row) > lastRank) return;
      yield this.#getKey(row);
    }
  }

  /** Returns the number of dated batches for an undated tombstone. */
  #findBatch(row: Row): number {
    const rank = this.#rows.getRank(row);
    return findPartitionPoint(
      this.#dated.length,
      (index) => must(this.#dated[index], 'batch').lastRank < rank,
    );
  }
}
