import type { Key, NodeId } from './ids.ts';
import type { Seat } from './membership/seat.ts';
import type { Epoch } from './ownership/epoch.ts';
import type { EpochVote } from './ownership/epoch-proposal.ts';
import type { RingChangeRequest } from './ownership/ring-change-request.ts';
import type { StoredRecord } from './record.ts';
import type { Hint } from './repair/hint-store.ts';
import type { NodeIncarnation } from './replication/target-incarnations.ts';
import type { Version } from './version.ts';

/**
 * One entry of a node's write-ahead log. `DurableState.apply` says what each kind does, and the compiler demands a
 * case there for every kind.
 */
export type LogEntry =
  | { readonly kind: 'put'; readonly record: StoredRecord }
  /** The record is removed from this replica without leaving a tombstone. */
  | { readonly kind: 'drop'; readonly key: Key }
  /** A promise: this node stores nothing below the ballot under this key any more. */
  | { readonly kind: 'promise'; readonly key: Key; readonly ballot: Version }
  /**
   * A member joined or left the ring as this node sees it. After a restart the node continues with the last
   * known ring.
   */
  | { readonly kind: 'member'; readonly member: NodeId; readonly present: boolean; readonly seat: Seat }
  /**
   * An epoch takes effect. If `anew` is set, the node has lost ownership in between, and discards its records, promises
   * and hints.
   */
  | { readonly kind: 'epoch'; readonly epoch: Epoch; readonly anew: boolean }
  /** The promise or acceptance of this node in the Paxos instance for the next epoch. */
  | { readonly kind: 'vote'; readonly vote: EpochVote }
  /** A damaged disk may have lost votes on epochs up to this number, so the node must not vote on them again. */
  | { readonly kind: 'abstain'; readonly upTo: number }
  /** A ring change request from an operator. `isOver`: it is fulfilled or cancelled. */
  | { readonly kind: 'ring-change-request'; readonly request: RingChangeRequest; readonly isOver: boolean }
  /**
   * A hint: a record that this node keeps for an owner that was away. `hint-over` ends it, when the owner holds
   * the record or the hint is too old. A `hint-over` with an empty key says which process runs as a node: see
   * `identity/process-entry.ts`.
   */
  | ({ readonly kind: 'hint' } & Hint)
  | {
      readonly kind: 'hint-over';
      readonly owner: NodeId;
      readonly key: Key;
      readonly version: Version;
    }
  /**
   * This node has reported to others that it will begin no write at or below this counter. That binds its later
   * incarnations too.
   */
  | { readonly kind: 'counter'; readonly counter: number }
  /**
   * This node has helped another one to recover from a damaged disk. Requests that target an earlier incarnation of
   * that node are ignored from now on.
   */
  | ({ readonly kind: 'peer-relearned' } & NodeIncarnation)
  /**
   * This node met another one for the first time. All purge floors are void, because keys have other owners
   * now.
   */
  | { readonly kind: 'met'; readonly node: NodeId }
  /** Tombstones were purged. Records of their slice at or below the floor are not stored again. */
  | {
      readonly kind: 'purge';
      readonly slice: number;
      readonly floor: Version;
      readonly keys: readonly Key[];
    }
  /**
   * Replaces an entry that the disk can no longer read. Its key is only known if the entry was in a snapshot,
   * which lists its keys separately. The driver adds this entry when it recovers the log, and snapshots keep
   * it.
   */
  | { readonly kind: 'lost'; readonly key: Key | undefined }
  /**
   * The node has recovered from the other owners what its `lost` entries held. `losses` is the number of those entries.
   */
  | { readonly kind: 'relearned'; readonly losses: number };

/** The log that a starting node finds: the newest complete snapshot, and the entries after it. */
export interface RecoveredLog {
  /** The entries of the snapshot, then later ones, in order. Each unreadable entry is replaced by `lost`. */
  readonly entries: readonly LogEntry[];
  /** The index of the next entry to append. */
  readonly nextIndex: number;
}

/** The log of a node at its first start. */
export const EMPTY_LOG: RecoveredLog = { entries: [], nextIndex: 0 };

/** The entry that replaces an unreadable one of a snapshot. It keeps the key, if there was one. */
export function lostEntry(entry: LogEntry): LogEntry {
  const key = 'record' in entry ? entry.record.key : 'key' in entry ? entry.key : undefined;
  return { kind: 'lost', key };
}
