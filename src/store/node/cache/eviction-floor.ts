import { compareText } from '../../../base/lib/order.ts';
import type { Key } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import { compareVersion, type Version } from '../../../base/model/version.ts';
import type { Effects } from '../effect.ts';
import { EVICTION_SLICE, type LogEntry } from '../log-entry.ts';

/** The `RecordStore` that has this floor. */
interface Records {
  findKeysUpTo(version: Version): Iterable<Key>;
  getRemovable(key: Key): StoredRecord | undefined;
  purge(purge: Extract<LogEntry, { kind: 'purge' }>, effects: Effects): void;
}

/** Bounds the time of a step that adopts a floor. */
const MAX_KEYS_PER_STEP = 20_000;

/**
 * All that a replica remembers of the records that it has evicted: a version just above the highest of them. For a key
 * without a record, the replica acts as if it held a tombstone of that version.
 *
 * Invariant: the version that a replica reports for a key never falls. So a quorum still outranks the old value of a
 * replica that has missed a write, and the worst result of an eviction is a miss.
 */
export class EvictionFloor {
  readonly #store: Records;
  /** Undefined if nothing was ever evicted. It may not be durable yet. */
  version: Version | undefined;

  constructor(store: Records, version: Version | undefined) {
    this.#store = store;
    this.version = version;
  }

  covers(version: Version): boolean {
    return this.version !== undefined && compareVersion(version, this.version) <= 0;
  }

  /** Returns what stands for the key if it has no record. */
  getTombstone(key: Key): StoredRecord | undefined {
    const { version } = this;
    return version && { key, version, value: null };
  }

  /** Removes durable records, of which none is above `version`. */
  evict(keys: readonly Key[], version: Version, effects: Effects): void {
    if (!this.covers(version)) this.version = { ...version, expired: true };
    else if (keys.length === 0) return;
    this.#store.purge(
      { kind: 'purge', slice: EVICTION_SLICE, floor: this.version ?? version, keys },
      effects,
    );
  }

  /**
   * Takes over another replica's floor, and evicts the records up to it that a write evicted there may have replaced.
   * @param mayBeReplaced by default, any of them may
   * @returns false if some of those records remain, so that it must be called again
   */
  adopt(floor: Version, effects: Effects, mayBeReplaced: (key: Key) => boolean = () => true): boolean {
    const store = this.#store;
    const keys: Key[] = [];
    let isComplete = true;
    for (const key of store.findKeysUpTo(floor)) {
      if (!mayBeReplaced(key)) continue;
      if (keys.length < MAX_KEYS_PER_STEP && store.getRemovable(key) !== undefined) keys.push(key);
      else isComplete = false;
      if (!isComplete && keys.length === MAX_KEYS_PER_STEP) break;
    }
    keys.sort(compareText);
    for (const key of keys) effects.note({ kind: 'record-evicted', key });
    this.evict(keys, floor, effects);
    return isComplete;
  }
}
