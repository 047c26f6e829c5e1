/**
 * The log entries that 0.14.0 does not know. It would take a new kind for disk damage, so each is written as the removal
 * of a hint that no node has, whose key holds the entry as JSON. That release ignores it, and drops it with its next snapshot.
 */
import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { Ticks } from '../../../base/model/time.ts';
import { DISGUISE, isDisguised, type LogEntry } from '../log-entry.ts';
import type { PurgeHistory } from '../repair/purge-history.ts';

/** The names of kinds and fields are a stored format. */
export type DisguisedEntry =
  /** All tombstones before this entry were stored by this date. */
  | { readonly kind: 'tombstone-date'; readonly date: number }
  | { readonly kind: 'purge-history'; readonly history: PurgeHistory }
  /** How long a restart must wait for this node's leases. See `EarlierLeases`. */
  | { readonly kind: 'lease-wait'; readonly ticks: Ticks };

const ANY_NODE = 1 as NodeId;
const VERSION = { counter: 0, writer: ANY_NODE, incarnation: DISGUISE.incarnation };

export function disguise(entry: DisguisedEntry): LogEntry {
  const key = (DISGUISE.prefix + JSON.stringify(entry)) as Key;
  return { kind: 'hint-over', owner: ANY_NODE, key, version: VERSION };
}

/** Returns undefined for any other entry. */
export function reveal(entry: LogEntry): DisguisedEntry | undefined {
  if (entry.kind !== 'hint-over' || !isDisguised(entry)) return undefined;
  return JSON.parse(entry.key.slice(DISGUISE.prefix.length)) as DisguisedEntry;
}
