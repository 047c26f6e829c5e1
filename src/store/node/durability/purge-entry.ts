/**
 * The log entries that date tombstones, and those that hold the purge history. Both are disguised as the removal of a
 * hint that no node has, which 0.14.0 ignores. It would take a new kind of entry for disk damage.
 */
import type { Key, NodeId } from '../../../base/model/ids.ts';
import { isPurgeEntry, type LogEntry, PURGE_ENTRY } from '../log-entry.ts';
import type { Erasure, PurgeHistory } from '../repair/purge-history.ts';

export type PurgeEntry =
  /** All tombstones before this entry were stored by this date. */
  | { readonly kind: 'tombstone-date'; readonly date: number }
  | { readonly kind: 'purge-history'; readonly history: PurgeHistory };

const DATE_KEY = `${PURGE_ENTRY.prefix}date`;
/** Any valid ID will do. */
const SOME_NODE = 1 as NodeId;

export function encodePurgeEntry(entry: PurgeEntry): LogEntry {
  const [key, counter] =
    entry.kind === 'tombstone-date'
      ? [DATE_KEY, entry.date]
      : [PURGE_ENTRY.prefix + JSON.stringify(entry.history.erasure ?? null), entry.history.horizon];
  const version = { counter, writer: SOME_NODE, incarnation: PURGE_ENTRY.incarnation };
  return { kind: 'hint-over', owner: SOME_NODE, key: key as Key, version };
}

/** Returns undefined for any other entry. */
export function decodePurgeEntry(entry: LogEntry): PurgeEntry | undefined {
  if (entry.kind !== 'hint-over' || !isPurgeEntry(entry)) return undefined;
  const { key, version } = entry;
  if (key === DATE_KEY) return { kind: 'tombstone-date', date: version.counter };
  const erasure = (JSON.parse(key.slice(PURGE_ENTRY.prefix.length)) as Erasure | null) ?? undefined;
  return { kind: 'purge-history', history: { horizon: version.counter, erasure } };
}
