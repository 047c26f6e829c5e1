import type { Key } from '../../../base/model/ids.ts';

/** The tombstones between two dates of the log. */
interface Batch {
  /** Infinity for the last batch, which no date follows yet. */
  date: number;
  size: number;
}

/**
 * Since when a node has had each tombstone. Part of `DurableState`: a date in the log applies to all tombstones between it
 * and the previous date, so a tombstone takes no space of its own for its age.
 */
export class TombstoneAges {
  /** Oldest first. */
  readonly #batchByKey = new Map<Key, Batch>();
  /** The dated batches that are not empty, oldest first. */
  readonly #dated = new Set<Batch>();
  #undated: Batch = { date: Infinity, size: 0 };
  lastDate = 0;

  get isEmpty(): boolean {
    return this.#batchByKey.size === 0;
  }

  get hasUndated(): boolean {
    return this.#undated.size > 0;
  }

  /** The number of dates that still apply to a tombstone. */
  get dateCount(): number {
    return this.#dated.size;
  }

  add(key: Key): void {
    this.#batchByKey.set(key, this.#undated);
    this.#undated.size += 1;
  }

  delete(key: Key): void {
    const batch = this.#batchByKey.get(key);
    if (batch === undefined) return;
    this.#batchByKey.delete(key);
    batch.size -= 1;
    if (batch.size === 0) this.#dated.delete(batch);
  }

  clear(): void {
    this.#batchByKey.clear();
    this.#dated.clear();
    this.#undated.size = 0;
  }

  /** Records that all tombstones were stored by `date`. That corrects the dates of a clock that was ahead, too. */
  setDate(date: number): void {
    if (date < this.lastDate) for (const batch of this.#dated) batch.date = Math.min(batch.date, date);
    this.lastDate = date;
    if (!this.hasUndated) return;
    this.#undated.date = date;
    this.#dated.add(this.#undated);
    this.#undated = { date: Infinity, size: 0 };
  }

  /** Yields the tombstones, oldest first. They may change between two of them. */
  *listOldestFirst(): Generator<{ readonly key: Key; readonly date: number }, undefined> {
    for (const [key, { date }] of this.#batchByKey) yield { key, date };
  }

  /** Returns the tombstones by date, oldest first, and then the undated ones. Nothing if none has a date. */
  listBatches(): readonly { readonly date: number; readonly keys: readonly Key[] }[] {
    if (this.#dated.size === 0) return [];
    const keys = [...this.#batchByKey.keys()];
    let end = 0;
    return [...this.#dated, this.#undated].map(({ date, size }) => {
      end += size;
      return { date, keys: keys.slice(end - size, end) };
    });
  }
}
