import { must } from '../../../base/lib/assert.ts';
import type { Key } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import type { Version } from '../../../base/model/version.ts';
import type { PackedMap } from '../../../base/packed/packed-map.ts';
import type { LogEntry } from '../log-entry.ts';
import { getImpliedPromise } from '../replication/consensus-tombstones.ts';
import { disguise } from './disguised-entry.ts';
import type { TombstoneAges } from './tombstone-ages.ts';

/** A part of `DurableState`. */
interface KeyState {
  readonly records: PackedMap<Key, StoredRecord>;
  readonly promises: PackedMap<Key, Version>;
  readonly tombstoneAges: TombstoneAges;
  readonly cellPrefix: string;
  isLock(key: Key): boolean;
}

/**
 * Returns the part of a snapshot that grows with the keys: the records, the dates of tombstones, and the promises.
 *
 * Each is read as it is when its turn comes, so nothing is copied. That is safe, since the durable entry that changed
 * it follows the snapshot and is applied again. Source: Hunt et al., "ZooKeeper", USENIX ATC 2010, §4.3 (fuzzy snapshots).
 */
export function listKeyEntries(state: KeyState, impliedPromises: 'listed' | 'omitted'): Iterable<LogEntry> {
  const { records, promises, cellPrefix } = state;
  const batches = state.tombstoneAges.listBatches();
  const isInBatch = ({ key, value }: StoredRecord): boolean =>
    value === null && batches.length > 0 && !state.isLock(key);
  function* listRecord(record: StoredRecord): Iterable<LogEntry> {
    yield { kind: 'put', record };
    // After its tombstone, this takes no memory when it is applied.
    const ballot = impliedPromises === 'listed' ? getImpliedPromise(record, cellPrefix) : undefined;
    if (ballot !== undefined) yield { kind: 'promise', key: record.key, ballot };
  }
  return {
    *[Symbol.iterator](): Iterator<LogEntry> {
      for (const { date, listKeys } of batches) {
        for (const key of listKeys()) yield* listRecord(must(records.get(key), 'a tombstone'));
        if (date < Infinity) yield disguise({ kind: 'tombstone-date', date });
      }
      for (const record of records.values()) if (!isInBatch(record)) yield* listRecord(record);
      // These come last, since the promise of a tombstone moves here if a plain write replaces it before it is read.
      for (const row of promises.rows())
        yield { kind: 'promise', key: promises.getKeyAt(row), ballot: promises.getValueAt(row) };
    },
  };
}
