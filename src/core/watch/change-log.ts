import type { Key } from '../ids.ts';

interface Change {
  readonly number: number;
  readonly key: Key;
}

/** Stale entries are removed when there are this many more of them than current ones. */
const MAX_STALE = 64;

/**
 * The order in which the records of one replica changed. Each key is listed only at its latest change, so the
 * log is as long as there are keys. It is kept in memory and starts over in each incarnation.
 * Source: Apache CouchDB, the by-sequence index behind `_changes`.
 */
export class ChangeLog {
  readonly #latest = new Map<Key, number>();
  /** In ascending order. An entry that is not the latest one of its key is stale. */
  #changes: Change[] = [];
  #lastNumber = 0;

  /** @param keys all keys of the replica, in a deterministic order */
  constructor(keys: readonly Key[]) {
    for (const key of keys) this.add(key);
  }

  /** The number of the latest change. */
  get lastNumber(): number {
    return this.#lastNumber;
  }

  add(key: Key): void {
    this.#lastNumber += 1;
    this.#latest.set(key, this.#lastNumber);
    this.#changes.push({ number: this.#lastNumber, key });
    if (this.#changes.length > 2 * this.#latest.size + MAX_STALE)
      this.#changes = this.#changes.filter((change) => this.#isLatest(change));
  }

  /** The record was dropped, so there is nothing to report. */
  remove(key: Key): void {
    this.#latest.delete(key);
  }

  /**
   * The first `limit` selected keys that changed after the change `after`, and the number up to which the list is
   * complete.
   */
  changedSince(
    after: number,
    isSelected: (key: Key) => boolean,
    limit: number,
  ): { readonly keys: readonly Key[]; readonly upTo: number } {
    const keys: Key[] = [];
    for (let index = this.#findFirstAfter(after); index < this.#changes.length; index += 1) {
      const change = this.#changes[index];
      if (change === undefined || !this.#isLatest(change) || !isSelected(change.key)) continue;
      keys.push(change.key);
      if (keys.length === limit) return { keys, upTo: change.number };
    }
    return { keys, upTo: this.#lastNumber };
  }

  #isLatest({ number, key }: Change): boolean {
    return this.#latest.get(key) === number;
  }

  /** The first entry with a higher number, by binary search. */
  #findFirstAfter(after: number): number {
    let low = 0;
    let high = this.#changes.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#changes[middle]?.number ?? 0) > after) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}
