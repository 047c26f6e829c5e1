import type { Key } from '../../../base/model/ids.ts';
import { isSelected, type Selection } from '../../../base/model/watch-event.ts';
import type { Row } from '../../../base/packed/column.ts';
import type { PackedRecords } from '../../../base/packed/packed-records.ts';
import { RankedRows } from '../../../base/packed/ranked-rows.ts';

interface Change {
  readonly number: number;
  readonly key: Key;
}

/** Up to this many changes are searched without the order of the keys. */
const FEW_CHANGES = 64;

/**
 * Numbers the changes to a replica's records, so that a watch can ask which keys have changed since a given
 * number. Only the latest change of each key counts, so the size is proportional to the number of keys. The
 * log is kept in memory, and the numbers restart when the node does.
 * Source: Apache CouchDB's by-sequence index, which backs `_changes`.
 */
export class ChangeLog {
  readonly #records: PackedRecords;
  readonly #hasRecord: (key: Key) => boolean;
  /** All rows, ranked by the number of their latest change. */
  readonly #rows = new RankedRows();
  /** The keys from before the log began have the numbers up to this one, in their order, until they change. */
  readonly #firstKeyCount: number;
  #lastNumber: number;

  constructor(records: PackedRecords, hasRecord: (key: Key) => boolean) {
    this.#records = records;
    this.#hasRecord = hasRecord;
    this.#rows.rankInOrder(records.order);
    this.#firstKeyCount = records.size;
    this.#lastNumber = records.size;
  }

  /** The number of the latest change. */
  get lastNumber(): number {
    return this.#lastNumber;
  }

  add(row: Row): void {
    this.#lastNumber += 1;
    this.#rows.delete(row);
    this.#rows.add(row, this.#lastNumber);
  }

  /** Forgets a row whose record was dropped. */
  remove(row: Row): void {
    this.#rows.delete(row);
  }

  /** Forgets all keys. The numbers go on rising. */
  clear(): void {
    this.#rows.clear();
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
    if (after >= this.#lastNumber) return;
    if (after < this.#firstKeyCount) yield* this.#findUnchangedKeys(after, selection);
    const start = Math.max(after, this.#firstKeyCount);
    // Walk the log and the selected keys side by side. Whichever ends first has shown all changes.
    const candidates =
      this.#lastNumber - start > FEW_CHANGES
        ? this.#records.rowsFrom(selection.prefix)[Symbol.iterator]()
        : undefined;
    const selected: Change[] = [];
    for (const row of this.#rows.from((other) => this.#rows.getRank(other) <= start)) {
      const change = this.#getChange(row);
      if (isSelected(change.key, selection)) yield change;
      if (candidates === undefined) continue;
      const next = candidates.next();
      const candidate = next.done === true ? undefined : this.#getChange(next.value);
      if (candidate === undefined || !isSelected(candidate.key, selection))
        return yield* selected
          .filter(({ number }) => number > change.number)
          .sort((a, b) => a.number - b.number);
      if (candidate.number > change.number) selected.push(candidate);
    }
  }

  *#findUnchangedKeys(after: number, selection: Selection): Iterable<Change> {
    const isBefore = (row: Row): boolean => {
      const { key, number } = this.#getChange(row);
      return number <= after || (number <= this.#firstKeyCount && key < selection.prefix);
    };
    for (const row of this.#rows.from(isBefore)) {
      const change = this.#getChange(row);
      if (change.number > this.#firstKeyCount || !isSelected(change.key, selection)) return;
      yield change;
    }
  }

  #getChange(row: Row): Change {
    return { key: this.#records.getKeyAt(row), number: this.#rows.getRank(row) };
  }
}
