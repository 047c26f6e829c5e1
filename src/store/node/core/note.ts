import type { Key, NodeId, RequestId } from '../../../base/model/ids.ts';
import type { OperationKind } from '../../../base/model/operation.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import type { Version } from '../../../base/model/version.ts';

/** A change in a member's status according to the failure detector. `cleared` means no longer suspected. */
export type MemberChange = 'joined' | 'suspected' | 'cleared' | 'removed';

/** What the core reports for the trace, and so for `dbg.log` and the checkers. Notes never affect the run. */
export type CoreNote =
  /** This node starts a new cluster instead of joining one. */
  | { readonly kind: 'group-started' }
  | { readonly kind: 'join-requested'; readonly introducer: NodeId }
  /** The introducer belongs to another cluster. */
  | { readonly kind: 'join-refused'; readonly introducer: NodeId; readonly cluster: string }
  | { readonly kind: 'member-joined'; readonly member: NodeId }
  | { readonly kind: 'member-suspected'; readonly member: NodeId }
  | { readonly kind: 'member-cleared'; readonly member: NodeId }
  | { readonly kind: 'member-removed'; readonly member: NodeId }
  /** A replica applied or refused a client operation. */
  | OperationNote<'operation-judged'>
  /** A coordinator determined the result of a client operation. */
  | OperationNote<'operation-decided'>
  /** Stabilization (rebalancing) sent this many records to `target`. */
  | { readonly kind: 'records-sent'; readonly target: NodeId; readonly records: number }
  /** Stabilization dropped a record that this node no longer owns, after all replicas confirmed having it. */
  | { readonly kind: 'record-dropped'; readonly key: Key };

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
  /** `operation-decided` only: the preference list that the coordinator used. */
  readonly replicas?: readonly NodeId[] | undefined;
  /** `operation-decided` writes only: the number of replicas known to have stored the record durably. */
  readonly copies?: number | undefined;
  /** `operation-decided` reads only: set if the coordinator replied from its cache. */
  readonly cached?: true | undefined;
  /** `operation-decided` only: the other request whose ballot has decided this one, and which the replicas' notes name. */
  readonly batchOf?: RequestId | undefined;
}

/** Creates the note that a replica records when it serves a client read. */
export function createReadNote(
  request: RequestId,
  key: Key,
  record: StoredRecord | undefined,
  version?: Version,
): CoreNote {
  const value = record?.value ?? null;
  const success = value !== null;
  const note = { kind: 'operation-judged', request, verb: 'read', success, key, value } as const;
  // The spread goes last, because V8 builds such objects much faster.
  return version === undefined ? note : { version, ...note };
}

/**
 * Maps each member change to its note kind. Large clusters record millions of these notes, and string
 * literals compare faster than strings concatenated at run time.
 */
export const MEMBER_NOTE_KINDS = {
  joined: 'member-joined',
  suspected: 'member-suspected',
  cleared: 'member-cleared',
  removed: 'member-removed',
} as const satisfies Record<MemberChange, CoreNote['kind']>;
