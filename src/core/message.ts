import type { Key, NodeId, RequestId } from './ids.ts';
import type { ListedKey, Listing } from './listing/listing.ts';
import type { MembershipMessage } from './membership/membership-message.ts';
import type { OperationKind } from './operation.ts';
import type { OwnershipMessage } from './ownership/ownership-message.ts';
import type { StoredRecord } from './record.ts';
import type { TargetIncarnations } from './replication/target-incarnations.ts';
import type { KeyVersion, Version } from './version.ts';
import type { Selection } from './watch/watch-event.ts';

/**
 * How a replica judged a write; only `applied` is an acknowledgement. `superseded`: it holds a newer version.
 * `promised`: it has promised a ballot for the key, so it either refuses or cannot acknowledge the version.
 */
export type WriteJudgement = 'applied' | 'absent' | 'exists' | 'superseded' | 'promised';

/** A message between two nodes. Deeply immutable, because its sender and many receivers may keep it. */
export type Message = (
  | SingleMessage
  /** Several messages about operations that a client sent together; processed in order. */
  | { readonly kind: 'bundle'; readonly messages: readonly SingleMessage[] }
) & {
  /**
   * The epoch that the message is meant for. A node in a later epoch refuses it; a node in an earlier one lets
   * it wait.
   */
  readonly inEpoch?: number;
};

/** A message that is no bundle. */
export type SingleMessage =
  | MembershipMessage
  | OwnershipMessage
  | RequestMessage
  | WatchMessage
  | CacheMessage
  | RepairMessage;

/** Messages between a coordinator and replicas about the request of a client. */
type RequestMessage =
  /**
   * A client's write, from its coordinator. `replicas` is the preference list of the key as the coordinator sees it.
   */
  | ({
      readonly kind: 'replicate';
      readonly request: RequestId;
      readonly verb: Exclude<OperationKind, 'read' | 'cas'>;
      readonly record: StoredRecord;
      readonly replicas: readonly NodeId[];
      /**
       * Set for level `linearizable`: a replica that holds a newer version acknowledges the write too, which then
       * counts as overwritten.
       */
      readonly atomic?: true;
      // Why a write names target incarnations: if one incarnation refused it, the client may know already that it
      // failed, so a later incarnation must not apply a delayed copy.
    } & TargetIncarnations)
  | {
      readonly kind: 'replicated';
      readonly request: RequestId;
      readonly judgement: WriteJudgement;
      /** The version that was applied, or the newest one that the replica knows of this key. */
      readonly version: Version | undefined;
    }
  /**
   * Reply to a write whose coordinator did not know the incarnation of this replica: the write must be sent again, to
   * this incarnation.
   */
  | { readonly kind: 'unheard'; readonly request: RequestId; readonly incarnation: number }
  /** A client's read, from its coordinator. */
  | ({ readonly kind: 'fetch'; readonly request: RequestId; readonly key: Key } & TargetIncarnations)
  | {
      readonly kind: 'fetched';
      readonly request: RequestId;
      readonly record: StoredRecord | undefined;
      /** The highest ballot that the replica has promised for the key. */
      readonly promised?: Version;
    }
  /**
   * Records for a replica that lacks them; it stores those that are newer than its own. With a request number
   * this is read repair, and the reply is `stored`. Without one it comes from stabilization, and the reply is
   * `offered`.
   */
  | ({
      readonly kind: 'store';
      readonly request: RequestId | undefined;
      readonly records: readonly StoredRecord[];
    } & TargetIncarnations)
  | {
      readonly kind: 'stored';
      readonly request: RequestId;
      /** Set if the record was refused: the promise that forbids it. */
      readonly promised?: Version;
    }
  /**
   * Phase 1 of a consensus register: promise to store nothing below the ballot, and send your record. Without
   * a request number it is a repair.
   */
  | ({
      readonly kind: 'prepare';
      readonly request: RequestId | undefined;
      readonly key: Key;
      readonly ballot: Version;
    } & TargetIncarnations)
  | {
      readonly kind: 'promised';
      readonly request: RequestId | undefined;
      readonly ballot: Version;
      readonly record: StoredRecord | undefined;
      /** Set if there is no promise: the higher ballot that was promised or stored. */
      readonly higher?: Version;
    }
  /** Phase 2: store the record under its ballot. `verb` is `read` if the record is the one that phase 1 found. */
  | ({
      readonly kind: 'accept';
      readonly request: RequestId | undefined;
      readonly verb: OperationKind;
      readonly record: StoredRecord;
      readonly replicas: readonly NodeId[];
    } & TargetIncarnations)
  | {
      readonly kind: 'accepted';
      readonly request: RequestId | undefined;
      readonly ballot: Version;
      /** Set if the record was not accepted: the higher ballot that was promised or stored. */
      readonly higher?: Version;
    }
  /**
   * Keep this record for a replica that is away. For a sloppy write, which has a request number, `hinted`
   * confirms that the hint is durable.
   */
  | {
      readonly kind: 'hint';
      readonly request: RequestId | undefined;
      readonly owner: NodeId;
      readonly record: StoredRecord;
    }
  | { readonly kind: 'hinted'; readonly request: RequestId; readonly owner: NodeId }
  /** To every member: list your first keys of this range. */
  | { readonly kind: 'scan'; readonly request: RequestId; readonly listing: Listing }
  /** The first keys in order, including tombstones, up to the limit. `done` if there are no more. */
  | {
      readonly kind: 'scanned';
      readonly request: RequestId;
      readonly keys: readonly ListedKey[];
      readonly done: boolean;
    };

/** Messages between a watch and the members that report changes to it. */
export type WatchMessage =
  /**
   * For a watch: list up to `limit` keys that changed after the change with number `after`, now or as soon as there
   * is one.
   */
  | {
      readonly kind: 'follow';
      readonly watch: RequestId;
      readonly selection: Selection;
      /** The incarnation of the receiver that `after` belongs to. */
      readonly incarnation: number;
      readonly after: number;
      /**
       * Maximum number of keys; 0 together with an unknown incarnation only asks for the number of the latest
       * change.
       */
      readonly limit: number;
    }
  /** The keys that changed in this incarnation after `after`, up to `upTo`, each once. */
  | {
      readonly kind: 'followed';
      readonly watch: RequestId;
      readonly incarnation: number;
      readonly after: number;
      readonly upTo: number;
      readonly changed: readonly KeyVersion[];
    }
  /** For a watch: send your durable records of these keys. */
  | {
      readonly kind: 'peek';
      readonly watch: RequestId;
      readonly poll: number;
      readonly keys: readonly Key[];
    }
  /** The reply to `peek`. A key that is in neither list may be among those that the sender has lost. */
  | {
      readonly kind: 'peeked';
      readonly watch: RequestId;
      readonly poll: number;
      readonly records: readonly StoredRecord[];
      /** Keys of which the sender holds no record. */
      readonly absentKeys: readonly Key[];
    };

/** Messages between caches and replicas. */
export type CacheMessage =
  /** From a cache: send your durable record of this key, and promise to report when it changes. */
  | ({
      readonly kind: 'borrow';
      /** The number of a client's request, or a negative number for a prefetch. */
      readonly queryNumber: RequestId;
      /** The incarnation of the sender. */
      readonly incarnation: number;
      readonly key: Key;
      /** Set if a client waits for the result. */
      readonly isRead?: true;
      /** The version that the cache holds already; the replica need not send it again. */
      readonly known?: Version;
    } & TargetIncarnations)
  /** The reply to `borrow`. */
  | {
      readonly kind: 'lent';
      readonly queryNumber: RequestId;
      /** The incarnation of the receiver that asked. */
      readonly incarnation: number;
      readonly record: StoredRecord | undefined;
      /** Set if the replica holds the `known` version. */
      readonly isUnchanged?: true;
      /** Whether the sender will report the next change. */
      readonly willNotify: boolean;
    }
  /** To the holder of a copy: this record has a newer version. With coherence `update` the record is included. */
  | {
      readonly kind: 'revoke';
      readonly key: Key;
      readonly version: Version;
      readonly record?: StoredRecord;
    }
  /** The sender uses no copy older than this version any more, nor one that is still on its way to it. */
  | { readonly kind: 'revoked'; readonly key: Key; readonly version: Version }
  /** To another cache: which keys do your clients read? */
  | { readonly kind: 'hot-keys-wanted' }
  /** The most recently read key comes first. */
  | { readonly kind: 'hot-keys'; readonly keys: readonly Key[] };

/** Messages between replicas: stabilization, relearning after a damaged disk, and anti-entropy. */
type RepairMessage =
  /** Keys and versions that the receiver should hold. It replies which of them it lacks. */
  | {
      readonly kind: 'offer';
      readonly entries: readonly KeyVersion[];
      /** For the next owners of the keys: the highest promised ballots, with or without a record. */
      readonly promises?: readonly KeyVersion[];
    }
  /** From a replica that has lost log entries: which records should I hold? Lists keys after this one. */
  | { readonly kind: 'recall'; readonly after: Key | undefined; readonly incarnation: number }
  /**
   * The reply to `recall`, one page with keys in ascending order. Only sent by replicas that know which keys they have lost
   * themselves; `members` is the ring as the sender sees it.
   */
  | {
      readonly kind: 'recalled';
      readonly after: Key | undefined;
      readonly entries: readonly KeyVersion[];
      /** The highest promised ballots for keys of this page, with or without a record. */
      readonly promises: readonly KeyVersion[];
      /** The last key of the page, if there are more pages. */
      readonly upTo: Key | undefined;
      /**
       * Set if the sender has lost entries too: its own lost keys of this page. Such a replica has no purge
       * floors either.
       */
      readonly lostKeys?: readonly Key[];
      readonly members: readonly NodeId[];
    }
  /** The reply to `offer`: which of the records the sender holds, and which it requests. */
  | { readonly kind: 'offered'; readonly held: readonly KeyVersion[]; readonly wanted: readonly KeyVersion[] }
  /** Anti-entropy: hashes of the sender's tree over the keys that both nodes own. `round` numbers the request. */
  | {
      readonly kind: 'compare';
      readonly round: number;
      /** Fingerprint of the ring that the sender sees. */
      readonly ring: number;
      /** The sender will begin no write with a lower counter. */
      readonly counter: number;
      readonly nodes: readonly TreeHash[];
    }
  /** The reply to `compare`: for each difference the hashes one level below, or the contents of a slice. */
  | {
      readonly kind: 'compared';
      readonly round: number;
      readonly ring: number;
      readonly counter: number;
      /** Whether the sender sees all nodes, has no records to send, and has lost none. */
      readonly settled: boolean;
      readonly nodes: readonly TreeHash[];
      readonly slices: readonly SliceList[];
      /** Tree nodes of differing slices that did not fit into this message. They are requested again. */
      readonly omittedSlices: readonly number[];
    };

/** Kinds of messages between owners, which carry the epoch that they are meant for. */
export const KINDS_WITH_EPOCH: ReadonlySet<Message['kind']> = new Set<Message['kind']>([
  'bundle',
  'replicate',
  'replicated',
  'fetch',
  'fetched',
  'store',
  'stored',
  'unheard',
  'prepare',
  'promised',
  'accept',
  'accepted',
  'hint',
  'hinted',
  'scan',
  'scanned',
  'offer',
  'offered',
  'recall',
  'recalled',
  'compare',
  'compared',
  'peek',
  'peeked',
  'borrow',
  'lent',
]);

/**
 * One node of a hash tree: its number, counted level by level from the root, and the 64-bit hash of everything
 * below it.
 */
export interface TreeHash {
  readonly treeNode: number;
  readonly high: number;
  readonly low: number;
}

/** The keys and versions that a node holds in one slice of the key space. */
export interface SliceList {
  readonly slice: number;
  /**
   * The purge floor: the sender has purged the records of this slice that it does not hold, at or below this
   * version.
   */
  readonly floor?: Version;
  readonly entries: readonly KeyVersion[];
}
