/**
 * Records and their indexes are outside the JavaScript heap, so `maxMemoryBytes` may exceed it. What stays in the heap
 * is bounded by `getHeapLimit`, which is about half of the heap:
 *
 * | what                                        | share of that limit       | beyond it                     |
 * | ------------------------------------------- | ------------------------- | ----------------------------- |
 * | locks, promises without a record, and hints | 110 %                     | `MemoryPolicy` is `exhausted` |
 * | hints                                       | 1/16; with a capacity, 1  | `HintedHandoff` keeps no more |
 * | writes that wait for the disk               | 1/4                       | the server refuses writes     |
 * | tombstones, with a capacity                 | 1/4                       | `TombstoneLimit` purges them  |
 * | values that wait for slow watches           | 1/2                       | the server ends further ones  |
 * | cached records                              | 1, and at most 64 MiB     | `Cache` evicts                |
 * | the keys that other nodes have cached       | 1                         | `CopyDirectory` adds none     |
 */
import {
  estimateBytes,
  estimateHintBytes,
  estimateUnusedPromiseBytes,
} from './replication/memory-estimate.ts';
import type { RecordStore } from './replication/record-store.ts';
import type { Settings } from './settings.ts';
import { LOCK_CELLS } from './transactions/cell.ts';

export function getHeapLimit({
  maxHeapBytes,
  maxMemoryBytes,
}: Pick<Settings, 'maxHeapBytes' | 'maxMemoryBytes'>): number {
  return maxHeapBytes ?? maxMemoryBytes ?? Infinity;
}

/**
 * A running estimate of the part of `RecordStore.bytes` that has objects in the heap. A held lock has a task there, and
 * a deleted one the time since which it awaits its purge.
 */
export class HeapData {
  readonly #store: RecordStore;
  #lockBytes = 0;

  constructor(store: RecordStore) {
    this.#store = store;
    const { state } = store.log;
    for (const key of state.records.keysFrom(state.cellPrefix + LOCK_CELLS)) {
      if (!state.isLock(key)) break;
      this.#lockBytes += estimateBytes(state.records.get(key));
    }
    store.addListener(
      (key, before, after) => {
        if (state.isLock(key)) this.#lockBytes += estimateBytes(after) - estimateBytes(before);
      },
      () => {
        this.#lockBytes = 0;
      },
    );
  }

  get bytes(): number {
    const { state } = this.#store.log;
    return this.#lockBytes + estimateUnusedPromiseBytes(state) + estimateHintBytes(state.hints);
  }
}
