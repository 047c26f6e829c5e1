import { assert } from '../../../../base/lib/assert.ts';
import { ChurnMap } from '../../../../base/lib/churn-map.ts';
import { compareText, mergeSorted } from '../../../../base/lib/order.ts';
import type { Key } from '../../../../base/model/ids.ts';
import type { RecordOutline, StoredRecord } from '../../../../base/model/record.ts';
import { isNewer } from '../../../../base/model/record.ts';
import type { Version } from '../../../../base/model/version.ts';
import type { CoreEffects } from '../effect.ts';
import type { RecordLog } from './record-log.ts';

type Log = Pick<RecordLog, 'state' | 'append' | 'sendWhenDurable' | 'sendWithoutSync' | 'markDurable'>;

/**
 * The key-value state of one replica, backed by its write-ahead log.
 *
 * It offers two views. `getDurable` returns only records that are safe to show to other nodes. `getNewest` also
 * includes records that are appended but not yet synced, and is used to check incoming writes.
 */
export class Records {
  /** Replies about records are sent through the log, which holds them back as long as necessary. */
  readonly log: Log;
  /** The newest record of each key that is appended but not durable yet. */
  protected readonly unsyncedRecords = new ChurnMap<Key, StoredRecord>();
  /** Keys whose removal is not durable yet. */
  protected readonly droppingKeys = new Set<Key>();
  /** The number of removals so far. Tells `Stabilizer` when to prune its offers. */
  removedCount = 0;

  constructor(log: Log) {
    this.log = log;
    log.state.addListener(
      (key, _previous, durable) => {
        // Compare by identity: if a newer record of the key is still unsynced, it must stay in the map.
        if (durable !== undefined && this.unsyncedRecords.get(key) === durable)
          this.unsyncedRecords.delete(key);
      },
      /* onCleared */ () => {},
    );
  }

  /** Returns the durable record of a key, which may be a tombstone. */
  getDurable(key: Key): StoredRecord | undefined {
    return this.isDropping(key) ? undefined : this.log.state.records.get(key);
  }

  /** Returns the newest record of a key, even if it is not durable yet. */
  getNewest(key: Key): StoredRecord | undefined {
    return this.unsyncedRecords.get(key) ?? this.getDurable(key);
  }

  /** Like `getDurable`, but does not copy the value. */
  getOutline(key: Key): RecordOutline | undefined {
    return this.isDropping(key) ? undefined : this.log.state.records.getOutline(key);
  }

  /** Like `getNewest`, but does not copy the value. */
  getNewestVersion(key: Key): Version | undefined {
    return (this.unsyncedRecords.get(key) ?? this.getOutline(key))?.version;
  }

  /** Returns the durable record, unless a newer one is on its way to the disk: removing the key would lose that too. */
  getRemovable(key: Key): StoredRecord | undefined {
    return this.isUnsynced(key) ? undefined : this.getDurable(key);
  }

  /** Whether a record of the key is on its way to the disk. */
  isUnsynced(key: Key): boolean {
    return this.unsyncedRecords.get(key) !== undefined;
  }

  get isEmpty(): boolean {
    return this.log.state.records.size === 0 && this.unsyncedRecords.size === 0;
  }

  /** Yields the keys from `start` on that have a record, durable or not, in code-unit order. Nothing may change meanwhile. */
  *keysFrom(start: string): Iterable<Key> {
    const unsyncedKeys = [...this.unsyncedRecords.keys()].filter((key) => key >= start).sort(compareText);
    for (const key of mergeSorted(this.log.state.records.keysFrom(start), unsyncedKeys))
      if (!this.isDropping(key) || this.getNewestVersion(key) !== undefined) yield key;
  }

  /** @param replaced the key's newest record, if the caller has just looked it up */
  put(record: StoredRecord, effects: CoreEffects, replaced = this.getNewest(record.key)): void {
    assert(isNewer(record, replaced), 'a record would replace a newer one:', record.key);
    this.unsyncedRecords.set(record.key, record);
    this.log.append({ kind: 'put', record }, effects);
  }

  /**
   * Removes a record without leaving a tombstone. Reads stop seeing it immediately, but it reappears if the
   * node crashes before the removal is durable.
   */
  drop(key: Key, effects: CoreEffects): void {
    this.log.append({ kind: 'drop', key }, effects, this.hide([key]));
  }

  protected isDropping(key: Key): boolean {
    return this.droppingKeys.size > 0 && this.droppingKeys.has(key);
  }

  /** Hides records from reads. Returns what to call once their removal is durable. */
  protected hide(keys: readonly Key[]): () => void {
    for (const key of keys) this.droppingKeys.add(key);
    this.removedCount += keys.length;
    return () => {
      for (const key of keys) this.droppingKeys.delete(key);
    };
  }
}
