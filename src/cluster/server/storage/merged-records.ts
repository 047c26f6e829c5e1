import type { Key } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import { compareVersion, type Version } from '../../../base/model/version.ts';
import { Column, type Row } from '../../../base/packed/column.ts';
import { PackedRecords } from '../../../base/packed/packed-records.ts';
import type { DurableState } from '../../../store/node/durability/durable-state.ts';

/** The newest record of each key among several nodes, including tombstones. They lie outside the heap. */
export class MergedRecords {
  #newest = new PackedRecords();
  /** How many nodes hold each record besides the first. */
  readonly #otherHolderCounts = new Column();
  readonly #evictionFloors: Version[] = [];
  /** Set this before reading. */
  quorum = 1;

  /** May take over the records of `state`, which must not be used afterward. */
  add({ records, evictionFloor }: DurableState): void {
    if (evictionFloor !== undefined) this.#evictionFloors.push(evictionFloor);
    if (this.#newest.size === 0) this.#newest = records;
    else for (const record of records.values()) this.#addRecord(record);
  }

  #addRecord(record: StoredRecord): void {
    const counts = this.#otherHolderCounts;
    const row = this.#newest.findRow(record.key);
    const order =
      row === undefined ? 1 : compareVersion(record.version, this.#newest.getOutlineAt(row).version);
    if (order > 0) counts.set(this.#newest.set(record.key, record), 0);
    else if (order === 0 && row !== undefined) counts.set(row, counts.get(row) + 1);
  }

  get(key: Key): StoredRecord | undefined {
    const row = this.#newest.findRow(key);
    return row !== undefined && this.#isCurrent(row) ? this.#newest.getValueAt(row) : undefined;
  }

  /** Yields the records from key `start` on, in code-unit order. */
  *from(start: string): Generator<StoredRecord, undefined> {
    for (const row of this.#newest.rowsFrom(start))
      if (this.#isCurrent(row)) yield this.#newest.getValueAt(row);
  }

  /** Unless a quorum holds it, a record below a node's floor may be one that an evicted write has replaced. */
  #isCurrent(row: Row): boolean {
    return (
      1 + this.#otherHolderCounts.get(row) >= this.quorum ||
      this.#evictionFloors.every((floor) => compareVersion(this.#newest.getOutlineAt(row).version, floor) > 0)
    );
  }
}
