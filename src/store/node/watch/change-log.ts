import { findPartitionPoint } from '../../../base/lib/lower-bound.ts';
import type { Key } from '../../../base/model/ids.ts';
import { isSelected, type Selection } from '../../../base/model/watch-event.ts';

interface Change {
  readonly number: number;
  readonly key: Key;
}

/** The keys that a replica has now. Implemented by `SortedTexts`. */
interface KeyIndex {
  toArray(): readonly Key[];
  from(start: string): Iterable<Key>;
}

/** Up to this many changes are searched without the index. */
const FEW_CHANGES = 64;
/** The log is compacted when stale entries outnumber current ones by this many. */
const STALE_SLACK = 64;

/**
 * Numbers the changes to a replica's records, so that a watch can ask which keys have changed since a given
 * number. Only the latest change of each key counts, so the size is proportional to the number of keys. The
 * log is kept in memory, and the numbers restart when the node does.
 * Source: Apache CouchDB's by-sequence index, which backs `_changes`.
 */
export class ChangeLog {
  readonly #index: KeyIndex;
  readonly #hasRecord: (key: Key) => boolean;
  /** The sorted keys from before the log began. Until one of them changes, its number is its index plus 1. */
  #firstKeys: readonly Key[];
  readonly #latestNumberByKey = new Map<Key, number>();
  /** Sorted by number. Entries that are not the latest for their key are stale, and are removed lazily. */
  #changes: Change[] = [];
  #lastNumber: number;

  constructor(index: KeyIndex, hasRecord: (key: Key) => boolean) {
    this.#index = index;
    this.#hasRecord = hasRecord;
    this.#firstKeys = index.toArray();
    this.#lastNumber = this.#firstKeys.length;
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
    this.#firstKeys = [];
  }

  /**
   * Returns up to `limit` selected keys that changed after change number `after`, and the change number up to
   * which the result is complete.
   */
  changedSince(
    after: number,
    selection: Selection,
    limit: number,
  ): { readonly keys: readonly Key[]; readonly upTo: number } {
    const keys: Key[] = [];
    for (const { key, number } of this.#findChanges(after, selection)) {
      if (!this.#hasRecord(key)) continue;
      keys.push(key);
      if (keys.length === limit) return { keys, upTo: number };
    }
    return { keys, upTo: this.#lastNumber };
  }

  /** Yields changes in the order of their numbers. The cost is bounded by the number of selected keys. */
  *#findChanges(after: number, selection: Selection): Iterable<Change> {
    if (after < this.#firstKeys.length) yield* this.#findUnchangedKeys(after, selection);
    const changes = this.#changes;
    const start = findPartitionPoint(changes.length, (index) => (changes[index]?.number ?? 0) <= after);
    // Walk the log and the selected keys side by side. Whichever ends first has shown all changes.
    const candidates =
      changes.length - start > FEW_CHANGES
        ? this.#index.from(selection.prefix)[Symbol.iterator]()
        : undefined;
    const selected: Change[] = [];
    for (let index = start; index < changes.length; index += 1) {
      const change = changes[index] as Change;
      if (isSelected(change.key, selection) && this.#isLatest(change)) yield change;
      if (candidates === undefined) continue;
      const { done, value: key } = candidates.next();
      if (done === true || !isSelected(key, selection))
        return yield* selected
          .filter(({ number }) => number > change.number)
          .sort((a, b) => a.number - b.number);
      selected.push({ key, number: this.#latestNumberByKey.get(key) ?? 0 });
    }
  }

  *#findUnchangedKeys(after: number, selection: Selection): Iterable<Change> {
    const keys = this.#firstKeys;
    const start = findPartitionPoint(keys.length, (index) => (keys[index] as Key) < selection.prefix);
    for (let index = Math.max(start, after); ; index += 1) {
      const key = keys[index];
      if (key === undefined || !isSelected(key, selection)) return;
      if (!this.#latestNumberByKey.has(key)) yield { key, number: index + 1 };
    }
  }

  #isLatest({ number, key }: Change): boolean {
    return this.#latestNumberByKey.get(key) === number;
  }
}
