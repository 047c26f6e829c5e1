import { findPartitionPoint } from '../../../base/lib/lower-bound.ts';
import type { Key } from '../../../base/model/ids.ts';

interface Change {
  readonly number: number;
  readonly key: Key;
}

/** The log is compacted when stale entries outnumber current ones by this many. */
const STALE_SLACK = 64;

/**
 * Numbers the changes to a replica's records, so that a watch can ask which keys have changed since a given
 * number. Only the latest change of each key counts, so the size is proportional to the number of keys. The
 * log is kept in memory, and the numbers restart when the node does.
 * Source: Apache CouchDB's by-sequence index, which backs `_changes`.
 */
export class ChangeLog {
  readonly #latestNumberByKey = new Map<Key, number>();
  /** Sorted by number. Entries that are not the latest for their key are stale, and are removed lazily. */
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
    this.#latestNumberByKey.set(key, this.#lastNumber);
    this.#changes.push({ number: this.#lastNumber, key });
    if (this.#changes.length > 2 * this.#latestNumberByKey.size + STALE_SLACK)
      this.#changes = this.#changes.filter((change) => this.#isLatest(change));
  }

  /** Forgets a key whose record was dropped. */
  remove(key: Key): void {
    this.#latestNumberByKey.delete(key);
  }

  /** Forgets all keys. The numbers go on rising. */
  clear(): void {
    this.#latestNumberByKey.clear();
    this.#changes = [];
  }

  /**
   * Returns up to `limit` selected keys that changed after change number `after`, and the change number up to
   * which the result is complete.
   */
  changedSince(
    after: number,
    isSelected: (key: Key) => boolean,
    limit: number,
  ): { readonly keys: readonly Key[]; readonly upTo: number } {
    const keys: Key[] = [];
    const changes = this.#changes;
    const firstIndex = findPartitionPoint(changes.length, (index) => (changes[index]?.number ?? 0) <= after);
    for (let index = firstIndex; index < changes.length; index += 1) {
      const change = changes[index];
      if (change === undefined || !this.#isLatest(change) || !isSelected(change.key)) continue;
      keys.push(change.key);
      if (keys.length === limit) return { keys, upTo: change.number };
    }
    return { keys, upTo: this.#lastNumber };
  }

  #isLatest({ number, key }: Change): boolean {
    return this.#latestNumberByKey.get(key) === number;
  }
}
