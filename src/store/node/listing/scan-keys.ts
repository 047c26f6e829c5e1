import { compareText } from '../../../base/lib/order.ts';
import type { ListedKey, Listing } from '../../../base/model/listing.ts';
import { recordAt, type StoredRecord } from '../../../base/model/record.ts';
import { isUnderPrefix } from '../../../base/model/reserved-keys.ts';
import type { Tick } from '../../../base/model/time.ts';

/** One replica's share of a listing: its first matching keys, with tombstones. `done` if no more follow. */
export interface ScannedKeys {
  readonly keys: readonly ListedKey[];
  readonly done: boolean;
}

/** A source of records sorted by key in code-unit order. Implemented by `RecordStore`. */
export interface OrderedRecords {
  /** Yields the records whose keys are at or after `start`. */
  recordsFrom(start: string): Iterable<StoredRecord>;
}

/**
 * The replica side of a key listing: returns the first `limit` keys with the prefix that sort after `after`.
 * @param now values that have expired by this time are listed as deleted
 */
export function scanKeys(store: OrderedRecords, { prefix, after, limit }: Listing, now: Tick): ScannedKeys {
  const keys: ListedKey[] = [];
  const start = after === undefined || compareText(after, prefix) < 0 ? prefix : after;
  for (const record of store.recordsFrom(start)) {
    if (record.key === after) continue;
    if (!isUnderPrefix(record.key, prefix)) break;
    if (keys.length === limit) return { keys, done: false };
    const { key, version, value } = recordAt(record, now);
    keys.push({ key, version, live: value !== null });
  }
  return { keys, done: true };
}
