import { ShardedMap } from '../../../../base/lib/sharded-map.ts';
import { SortedTexts } from '../../../../base/lib/sorted-texts.ts';
import type { Key } from '../../../../base/model/ids.ts';
import type { StoredRecord } from '../../../../base/model/record.ts';
import type { RecordEntry } from '../effect.ts';

/** Called after a durable record was added, replaced or removed. */
export type RecordListener = (
  key: Key,
  previousRecord: StoredRecord | undefined,
  newRecord: StoredRecord | undefined,
) => void;

/** The records that the durable entries of the log lead to. */
export class DurableRecords {
  readonly records = new ShardedMap<Key, StoredRecord>();
  readonly #listeners: { readonly onChanged: RecordListener; readonly onCleared: () => void }[] = [];
  /** Built at its first use, and then kept current. */
  #sortedKeys: SortedTexts<Key> | undefined;

  apply(entry: RecordEntry): void {
    if (entry.kind === 'put') this.setRecord(entry.record.key, entry.record);
    else this.setRecord(entry.key, undefined);
  }

  /**
   * @param onChanged called after each change of a record
   * @param onCleared called when all records are discarded, since `onChanged` for each would block the node
   */
  addListener(onChanged: RecordListener, onCleared: () => void): void {
    this.#listeners.push({ onChanged, onCleared });
  }

  get hasSortedKeys(): boolean {
    return this.#sortedKeys !== undefined;
  }

  getSortedKeys(): SortedTexts<Key> {
    if (this.#sortedKeys !== undefined) return this.#sortedKeys;
    const sortedKeys = new SortedTexts(this.records.keys());
    this.addListener(
      (key, before, after) => {
        if (after === undefined) sortedKeys.delete(key);
        else if (before === undefined) sortedKeys.add(key);
      },
      () => sortedKeys.clear(),
    );
    this.#sortedKeys = sortedKeys;
    return sortedKeys;
  }

  protected setRecord(key: Key, newRecord: StoredRecord | undefined): void {
    const previousRecord = this.records.get(key);
    if (newRecord === undefined) this.records.delete(key);
    else this.records.set(key, newRecord);
    this.onRecordChanged(key, previousRecord, newRecord);
  }

  protected onRecordChanged(
    key: Key,
    previous: StoredRecord | undefined,
    current: StoredRecord | undefined,
  ): void {
    for (const { onChanged } of this.#listeners) onChanged(key, previous, current);
  }

  protected clearRecords(): void {
    this.records.clear();
    for (const { onCleared } of this.#listeners) onCleared();
  }
}
