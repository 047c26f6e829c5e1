import type { Key } from '../../../base/model/ids.ts';

/** The tombstones between two dates of the log. */
interface Batch {
  /** Ascends with the log. */
  readonly number: number;
  /** Infinity for the last batch, which no date follows yet. */
  date: number;
  size: number;
}

/** The dated tombstones as they were when a snapshot began. */
export interface DatedTombstones {
  /** Oldest first. */
  readonly batches: readonly { readonly date: number; readonly keys: readonly Key[] }[];
  /** Whether the key is among them, and has not changed since. */
  readonly has: (key: Key) => boolean;
}

/**
 * Since when a node has had each tombstone. Part of `DurableState`: a date in the log applies to all tombstones between it
 * and the previous date, so a tombstone takes no space of its own for its age.
 */
export class TombstoneAges {
  /** Oldest first. */
  readonly #batchByKey = new Map<Key, Batch>();
  #undated: Batch = { number: 0, date: Infinity, size: 0 };
  /** The number of dates that still apply to a tombstone. */
  dateCount = 0;
  lastDate = 0;

  get isEmpty(): boolean {
    return this.#batchByKey.size === 0;
  }

  get hasUndated(): boolean {
    return this.#undated.size > 0;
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
    if (batch.size === 0 && batch !== this.#undated) this.dateCount -= 1;
  }

  clear(): void {
    this.#batchByKey.clear();
    this.#undated.size = 0;
    this.dateCount = 0;
  }

  /** Records that all tombstones were stored by `date`. That corrects the dates of a clock that was ahead, too. */
  setDate(date: number): void {
    if (date < this.lastDate)
      for (const batch of this.#batchByKey.values()) batch.date = Math.min(batch.date, date);
    this.lastDate = date;
    this.#undated.date = date;
    if (this.hasUndated) this.dateCount += 1;
    this.#undated = { number: this.#undated.number + 1, date: Infinity, size: 0 };
  }

  /** Yields the tombstones, oldest first. They may change between two of them. */
  *listOldestFirst(): Generator<{ readonly key: Key; readonly date: number }, undefined> {
    for (const [key, { date }] of this.#batchByKey) yield { key, date };
  }

  freezeDated(): DatedTombstones {
    const keysByBatch = new Map<Batch, Key[]>();
    const undated = this.#undated;
    for (const [key, batch] of this.#batchByKey) {
      if (batch === undated) break;
      keysByBatch.getOrInsertComputed(batch, () => []).push(key);
    }
    return {
      batches: Array.from(keysByBatch, ([{ date }, keys]) => ({ date, keys })),
      has: (key) => (this.#batchByKey.get(key)?.number ?? Infinity) < undated.number,
    };
  }
}
