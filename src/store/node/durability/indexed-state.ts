import { SliceIndex } from '../repair/slice-index.ts';
import { MemoryEstimate } from '../replication/memory-estimate.ts';
import { DurableState } from './durable-state.ts';

/** A `DurableState` with the indexes over its records. Each is built at its first use, and then kept current. */
export class IndexedState extends DurableState {
  #slices: SliceIndex | undefined;
  #memoryEstimate: MemoryEstimate | undefined;

  /** On an empty state this costs nothing, and the work is spread over the entries that are applied. */
  buildIndexes(): void {
    this.getSortedKeys();
    this.getSlices();
    this.getMemoryBytes();
  }

  getSlices(): SliceIndex {
    if (this.#slices !== undefined) return this.#slices;
    const slices = new SliceIndex((key) => this.records.has(key));
    for (const key of this.records.keys()) slices.add(key);
    this.addListener(
      (key, before, after) => {
        if (after === undefined) slices.remove(key);
        else if (before === undefined) slices.add(key);
      },
      () => slices.clear(),
    );
    this.#slices = slices;
    return slices;
  }

  getMemoryBytes(): number {
    return this.#getMemoryEstimate().total;
  }

  getLiveBytes(): number {
    return this.#getMemoryEstimate().live;
  }

  #getMemoryEstimate(): MemoryEstimate {
    this.#memoryEstimate ??= new MemoryEstimate(this);
    return this.#memoryEstimate;
  }
}
