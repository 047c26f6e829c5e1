import { Lru } from '../../../base/lib/lru.ts';
import { compareText } from '../../../base/lib/order.ts';
import type { Key } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import type { Effects } from '../effect.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { Settings } from '../settings.ts';

/**
 * Caps the number or total size of a replica's values by evicting the least recently used ones. Eviction
 * writes no tombstone, so a later read restores the value if another replica still has it. Tombstones do not
 * count, because deleted values could come back without them: `TombstoneLimit` purges them.
 */
export class CapacityLimit {
  readonly #store: RecordStore;
  /** The keys of all values, in LRU order. */
  #lru: Lru<Key, true>;
  /** The keys over the limit, which the next call to `evict` drops. */
  readonly #keysToEvict = new Set<Key>();

  constructor(settings: Settings, store: RecordStore) {
    const { capacityEntries, capacityBytes } = settings;
    const toLimit = (setting: number) => (setting === 0 ? Number.POSITIVE_INFINITY : setting);
    const createLru = () =>
      new Lru<Key, true>({ entries: toLimit(capacityEntries), bytes: toLimit(capacityBytes) });
    this.#lru = createLru();
    this.#store = store;
    const recoveredRecords = [...store.durableRecords()].sort((a, b) => compareText(a.key, b.key));
    for (const record of recoveredRecords) this.#add(record);
    store.addListener(
      (key, _, record) => {
        if (record === undefined || record.value === null) {
          this.#lru.delete(key);
          this.#keysToEvict.delete(key);
        } else this.#add(record);
      },
      () => {
        this.#lru = createLru();
        this.#keysToEvict.clear();
      },
    );
  }

  /** Marks a key as recently used. */
  recordUse(key: Key): void {
    this.#lru.use(key);
  }

  /** Drops the values that exceed the limit. */
  evict(effects: Effects): void {
    for (const key of this.#keysToEvict) {
      // A newer record is waiting to become durable. Dropping the key would lose that write or deletion too.
      if (this.#store.getNewest(key) !== this.#store.getDurable(key)) continue;
      effects.note({ kind: 'record-evicted', key });
      this.#store.drop(key, effects);
    }
    this.#keysToEvict.clear();
  }

  #add({ key, value }: StoredRecord): void {
    if (value === null) return;
    this.#keysToEvict.delete(key);
    for (const evictedKey of this.#lru.put(key, true, key.length + value.length))
      this.#keysToEvict.add(evictedKey);
  }
}
