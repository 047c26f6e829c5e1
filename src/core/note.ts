import type { Key, NodeId, RequestId } from './ids.ts';
import type { OperationKind } from './operation.ts';
import type { StoredRecord } from './record.ts';
import type { Version } from './version.ts';

/** How the view of a member has changed. `cleared`: it is no longer suspected. */
export type MemberChange = 'joined' | 'suspected' | 'cleared' | 'removed';

/** A report of a node about itself, for the trace. Notes have no effect on the run. */
export type Note =
  | { readonly kind: 'group-started' }
  | { readonly kind: 'join-requested'; readonly introducer: NodeId }
  /** The introducer belongs to another cluster. */
  | { readonly kind: 'join-refused'; readonly introducer: NodeId; readonly cluster: string }
  /** The other owners have granted that this process is the node, so it starts to work. */
  | { readonly kind: 'claim-granted'; readonly incarnation: number }
  /**
   * An owner refuses the claim of this process: `taken`: another process runs as the node; `outdated`: it remembers a
   * newer disk of the node.
   */
  | { readonly kind: 'claim-refused'; readonly by: NodeId; readonly because: 'taken' | 'outdated' }
  /** A majority of the owners knows a later process as this node, so this one must end. */
  | { readonly kind: 'superseded'; readonly incarnation: number }
  | { readonly kind: 'member-joined'; readonly member: NodeId }
  | { readonly kind: 'member-suspected'; readonly member: NodeId }
  | { readonly kind: 'member-cleared'; readonly member: NodeId }
  | { readonly kind: 'member-removed'; readonly member: NodeId }
  /** The ring leader proposes a change without waiting for owners that an operator has declared lost. */
  | {
      readonly kind: 'owners-given-up';
      readonly owners: readonly NodeId[];
      /**
       * `arcs` of the ring's `of` arcs have fewer than N − W + 1 replicas left, so that their latest writes may be
       * lost.
       */
      readonly arcs: number;
      readonly of: number;
    }
  /** An epoch takes effect at this node. `target` are the owners of a pending change. */
  | {
      readonly kind: 'epoch-adopted';
      readonly epoch: number;
      readonly owners: readonly NodeId[];
      readonly target?: readonly NodeId[];
    }
  /** A replica judged a client's operation. */
  | OperationNote<'operation-judged'>
  /** A coordinator knows the result of a client's operation. */
  | OperationNote<'operation-decided'>
  /** Stabilization sent this many records to `target`. */
  | { readonly kind: 'records-sent'; readonly target: NodeId; readonly records: number }
  /** Stabilization dropped a surplus copy after all replicas had confirmed theirs. */
  | { readonly kind: 'record-dropped'; readonly key: Key }
  /** The replica has relearned its lost entries from this many members, and answers for all keys again. */
  | { readonly kind: 'losses-relearned'; readonly members: number }
  /** A hint was stored for a replica that was away, or dropped for the given reason. */
  | { readonly kind: 'hint-kept'; readonly owner: NodeId; readonly key: Key }
  | {
      readonly kind: 'hint-dropped';
      readonly owner: NodeId;
      readonly key: Key;
      readonly reason: 'full' | 'expired' | 'owner-left';
    }
  /** Hints for `target` were sent to it. */
  | { readonly kind: 'hints-sent'; readonly target: NodeId; readonly records: number }
  /** The PRIMARY of a key deleted a value whose time to live had passed. */
  | { readonly kind: 'record-expired'; readonly key: Key; readonly version: Version }
  /** A tombstone that no node needs any more was deleted. */
  | { readonly kind: 'tombstone-purged'; readonly key: Key; readonly version: Version }
  /** A value was dropped, because another owner has purged the tombstone that had deleted it. */
  | { readonly kind: 'value-refuted'; readonly key: Key; readonly version: Version }
  /** A snapshot of `to` entries replaced `from` entries of the log. */
  | { readonly kind: 'log-shortened'; readonly from: number; readonly to: number }
  /** A replica at its size limit evicted a value. */
  | { readonly kind: 'record-evicted'; readonly key: Key }
  /** A coordinator cached a copy, after a read or by prefetching. */
  | { readonly kind: 'copy-kept'; readonly key: Key; readonly prefetched: boolean }
  /** A copy was evicted to make room. */
  | { readonly kind: 'copy-evicted'; readonly key: Key }
  /** A replica with a newer record waited until the lease of `holder` had expired. */
  | { readonly kind: 'lease-waited-out'; readonly key: Key; readonly holder: NodeId };

interface OperationNote<Kind> {
  readonly kind: Kind;
  readonly request: RequestId;
  readonly verb: OperationKind;
  readonly success: boolean;
  readonly key: Key;
  /** The value that was read or written; null for a deletion or if nothing was found. */
  readonly value: string | null;
  /** The version of the record that was read or written, if there is one. */
  readonly version?: Version | undefined;
  /** Only for decisions: the preference list that the coordinator used. */
  readonly replicas?: readonly NodeId[] | undefined;
  /** Only for decisions on writes: how many replicas are known to hold the record durably. */
  readonly copies?: number | undefined;
  /** Only for decisions on reads: the coordinator replied from its cache. */
  readonly cached?: true | undefined;
}

/** The note of a replica that has read its record of a key for a client's request. */
export function createReadNote(
  request: RequestId,
  key: Key,
  record: StoredRecord | undefined,
  version?: Version,
): Note {
  const value = record?.value ?? null;
  const note = {
    kind: 'operation-judged',
    request,
    verb: 'read',
    success: value !== null,
    key,
    value,
  } as const;
  return version === undefined ? note : { version, ...note };
}

/**
 * The kind of note for each change. A table, since large groups record millions of changes, and texts that are put
 * together at run time are slow to compare.
 */
export const NOTE_KINDS = {
  joined: 'member-joined',
  suspected: 'member-suspected',
  cleared: 'member-cleared',
  removed: 'member-removed',
} as const satisfies Record<MemberChange, Note['kind']>;
