import { RankedRows } from '../../../base/packed/ranked-rows.ts';
import type { RecordListener } from '../core/replica/durable-records.ts';
import { sliceOfKey } from '../repair/hash-tree.ts';
import { SliceIndex } from '../repair/slice-index.ts';
import { MemoryEstimate } from '../replication/memory-estimate.ts';
import { DurableState } from './durable-state.ts';

/** A `DurableState` with the indexes over its records. Each is built at its first use, and then kept current. */
export class IndexedState extends DurableState {
  #slices: SliceIndex | undefined;
  #expiries: RankedRows | undefined;
  #memoryEstimate: MemoryEstimate | undefined;

  /** On an empty state this costs nothing, and the work is spread over the entries that are applied. */
  buildIndexes(): void {
    this.getSlices();
    this.getExpiries();
    this.getMemoryBytes();
  }

  getSlices(): SliceIndex {
    if (this.#slices !== undefined) return this.#slices;
    const slices = new SliceIndex();
    this.addIndex(
      (key, before, after, row) => {
        if (after === undefined) slices.remove(sliceOfKey(key), row);
        else if (before === undefined) slices.add(sliceOfKey(key), row);
      },
      () => slices.clear(),
    );
    this.#slices = slices;
    return slices;
  }

  /** The values with a time to live, ranked by the date at which it ends. */
  getExpiries(): RankedRows {
    if (this.#expiries !== undefined) return this.#expiries;
    const expiries = new RankedRows();
    this.addIndex(
      (_key, before, after, row) => {
        if (before?.expires !== undefined) expiries.delete(row);
        if (after?.expires !== undefined) expiries.add(row, after.expires);
      },
      () => expiries.clear(),
    );
    this.#expiries = expiries;
    return expiries;
  }

  getMemoryBytes(): number {
    return this.#getMemoryEstimate().total;
  }

  getLiveBytes(): number {
    return this.#getMemoryEstimate().live;
  }

  /** Like `addListener`, but first calls `onChanged` as if each record had just been added. */
  addIndex(onChanged: RecordListener, onCleared: () => void): void {
    for (const row of this.records.rows()) {
      const record = this.records.getValueAt(row);
      onChanged(record.key, undefined, record, row);
    }
    this.addListener(onChanged, onCleared);
  }

  #getMemoryEstimate(): MemoryEstimate {
    this.#memoryEstimate ??= new MemoryEstimate(this);
    return this.#memoryEstimate;
  }
}
