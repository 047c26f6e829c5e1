import type { Key } from '../../../../base/model/ids.ts';
import type { RecordOutline, StoredRecord } from '../../../../base/model/record.ts';
import type { RecordEntry } from '../effect.ts';

/** A map of records, sorted by key. It returns copies. Each key has a row: a number by which indexes refer to it. */
export interface RecordTable {
  readonly size: number;
  get(key: Key): StoredRecord | undefined;
  getOutline(key: Key): RecordOutline | undefined;
  /** Returns the key's row, as `delete` does. */
  set(key: Key, record: StoredRecord): number;
  delete(key: Key): number | undefined;
  /** Yields the keys at or after `start`, in code-unit order. No key may come or go meanwhile. */
  keysFrom(start: string): Iterable<Key>;
  clear(): void;
}

/** Called after a durable record was added, replaced or removed. */
export type RecordListener = (
  key: Key,
  previousRecord: StoredRecord | undefined,
  newRecord: StoredRecord | undefined,
  row: number,
) => void;

/** The records that the durable entries of the log lead to. */
export class DurableRecords<Table extends RecordTable = RecordTable> {
  readonly records: Table;
  readonly #listeners: { readonly onChanged: RecordListener; readonly onCleared: () => void }[] = [];

  constructor(records: Table) {
    this.records = records;
  }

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

  protected setRecord(key: Key, newRecord: StoredRecord | undefined): void {
    const previousRecord = this.records.get(key);
    const row = newRecord === undefined ? this.records.delete(key) : this.records.set(key, newRecord);
    if (row !== undefined) this.onRecordChanged(key, previousRecord, newRecord, row);
  }

  protected onRecordChanged(
    key: Key,
    previous: StoredRecord | undefined,
    current: StoredRecord | undefined,
    row: number,
  ): void {
    for (const { onChanged } of this.#listeners) onChanged(key, previous, current, row);
  }

  protected clearRecords(): void {
    this.records.clear();
    for (const { onCleared } of this.#listeners) onCleared();
  }
}
