import { Lru } from '../../lib/lru.ts';
import { compareText } from '../../lib/order.ts';
import type { Effects } from '../effect.ts';
import type { Key } from '../ids.ts';
import type { StoredRecord } from '../record.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { Settings } from '../settings.ts';

/**
 * Limits the values that a replica stores, by number or bytes, and evicts the least recently used ones.
 * Evicting is not deleting: no tombstone is written, and the next read restores the value if another replica
 * still has it. Tombstones are never evicted and do not count, because deleted values could return without
 * them.
 */
export class CapacityLimit {
  readonly #store: RecordStore;
  /** The keys of all values, in the order of their last use. */
  readonly #byUse: Lru<Key, true>;
  /** Keys beyond the limit, which `evict` will drop. */
  readonly #surplus = new Set<Key>();

  constructor(settings: Settings, store: RecordStore) {
    const { capacityEntries, capacityBytes } = settings;
    const toLimit = (setting: number) => (setting === 0 ? Number.POSITIVE_INFINITY : setting);
    this.#byUse = new Lru({ entries: toLimit(capacityEntries), bytes: toLimit(capacityBytes) });
    this.#store = store;
    const recovered = [...store.records()].sort((a, b) => compareText(a.key, b.key));
    for (const record of recovered) this.#add(record);
    store.addListener((key, _, record) => {
      if (record === undefined || record.value === null) {
        this.#byUse.delete(key);
        this.#surplus.delete(key);
      } else this.#add(record);
    });
  }

  recordUse(key: Key): void {
    this.#byUse.use(key);
  }

  /** Drops the values that exceed the limit. */
  evict(effects: Effects): void {
    for (const key of this.#surplus) {
      effects.note({ kind: 'record-evicted', key });
      this.#store.drop(key, effects);
    }
    this.#surplus.clear();
  }

  #add({ key, value }: StoredRecord): void {
    if (value === null) return;
    this.#surplus.delete(key);
    for (const evicted of this.#byUse.put(key, true, key.length + value.length)) this.#surplus.add(evicted);
  }
}
