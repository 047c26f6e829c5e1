import type { Key } from '../../../base/model/ids.ts';
import type { ListedKey, RangeListing } from '../../../base/model/listing.ts';
import { getExpiredVersion, isExpired, type RecordOutline } from '../../../base/model/record.ts';
import { isUnderPrefix } from '../../../base/model/reserved-keys.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { ScanReply, ScanRequest } from './listing-message.ts';

/** One replica's share of a listing: its first matching keys, with tombstones. `done` if no more follow. */
export interface ScannedKeys {
  readonly keys: readonly ListedKey[];
  readonly done: boolean;
}

/** A source of records sorted by key in code-unit order. Implemented by `RecordStore`. */
export interface OrderedRecords {
  /** Yields the records whose keys are at or after `start`. */
  recordsFrom(start: string): Iterable<RecordOutline>;
  /** Yields the records whose keys are below some bound, in descending order. */
  recordsDescending(isBelow: (key: string) => boolean): Iterable<RecordOutline>;
}

/** A reply ends after this many deleted keys, which bounds its size and the time to build it. */
export const MAX_DELETED_KEYS = 4_096;
/** A reply ends once its keys have this many characters. A page then takes no further round. */
export const MAX_KEY_CHARACTERS = 1024 * 1024;

/** @param skipDecided returns the records for a sparse reply, if the replica can give one */
export function answerScan(
  scan: ScanRequest,
  store: OrderedRecords,
  skipDecided: (shownKeys: readonly Key[]) => OrderedRecords | undefined,
  now: Tick,
): ScanReply {
  const { request } = scan;
  const range = scan.kind === 'scan' ? undefined : scan.range;
  const listing = range === undefined ? scan.listing : { ...scan.listing, range };
  const sparse = scan.kind === 'scan-sparse' ? skipDecided(scan.shownKeys) : undefined;
  if (scan.kind === 'scan-sparse' && sparse !== undefined)
    return { kind: 'scanned-sparse', request, attempt: scan.attempt, ...scanKeys(sparse, listing, now) };
  return { kind: 'scanned', request, ...scanKeys(store, listing, now) };
}

/**
 * The replica side of a key listing: returns the first `limit` selected keys that have a value, and the
 * deleted keys between them, which may outrank the values of other replicas.
 * @param now values that have expired by this time are listed as deleted
 */
export function scanKeys(store: OrderedRecords, listing: RangeListing, now: Tick): ScannedKeys {
  const { prefix, after, limit, range: { start = '', end } = {} } = listing;
  const keys: ListedKey[] = [];
  let liveCount = 0;
  let characters = 0;
  for (const record of findRecords(store, listing)) {
    const { key } = record;
    if (key === after) continue;
    if (!isUnderPrefix(key, prefix) || key < start || (end !== undefined && key >= end)) break;
    if (liveCount === limit || keys.length - liveCount === MAX_DELETED_KEYS) return { keys, done: false };
    if (characters >= MAX_KEY_CHARACTERS) return { keys, done: false };
    characters += key.length;
    const hasExpired = isExpired(record, now);
    const live = record.valueLength !== null && !hasExpired;
    keys.push({ key, version: hasExpired ? getExpiredVersion(record) : record.version, live });
    if (live) liveCount += 1;
  }
  return { keys, done: true };
}

/** Yields records in the order of the listing, from its first key or its cursor on. */
function findRecords(store: OrderedRecords, { prefix, after, range }: RangeListing): Iterable<RecordOutline> {
  if (range?.isReversed !== true)
    return store.recordsFrom([prefix, after ?? '', range?.start ?? ''].reduce((a, b) => (a < b ? b : a)));
  const upperBounds = [after, range.end].filter((bound) => bound !== undefined);
  return store.recordsDescending(
    (key) => (key < prefix || isUnderPrefix(key, prefix)) && upperBounds.every((bound) => key < bound),
  );
}
