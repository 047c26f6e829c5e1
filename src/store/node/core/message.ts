import type { Key, NodeId, RequestId } from '../../../base/model/ids.ts';
import type { OperationKind } from '../../../base/model/operation.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import type { KeyVersion, Version } from '../../../base/model/version.ts';
import type { TargetIncarnations } from './incarnation.ts';
import type { MembershipMessage } from './membership/membership-message.ts';

/**
 * A message between two nodes. It is deeply immutable, because the simulator passes the same object to every receiver.
 * A reply is usually named by the past tense of its request. `src/store/format/messages` declares the bytes and the text
 * of each kind.
 */
export type CoreMessage =
  | MembershipMessage
  /** Asks a replica for its record of a key. */
  | ({ readonly kind: 'fetch'; readonly request: RequestId; readonly key: Key } & TargetIncarnations)
  | { readonly kind: 'fetched'; readonly request: RequestId; readonly record: StoredRecord | undefined }
  /**
   * Asks a replica to apply a client write. `replicas` is the coordinator's preference list for the key.
   *
   * Only the targeted incarnation may apply the write: if it refused, the client may already have been told
   * that the write failed, so a delayed duplicate must not be applied after a restart.
   */
  | ({
      readonly kind: 'replicate';
      readonly request: RequestId;
      readonly verb: Exclude<OperationKind, 'read' | 'cas'>;
      readonly record: StoredRecord;
      readonly replicas: readonly NodeId[];
    } & TargetIncarnations)
  | {
      readonly kind: 'replicated';
      readonly request: RequestId;
      readonly judgement: WriteJudgement;
      /** The applied version or, after a refusal, the newest version of the key that the replica knows. */
      readonly version: Version | undefined;
    }
  /**
   * Sends records to a replica, which stores any that are newer than its own. With `request` this is a read
   * repair and the reply is `stored`. Without it this is a background repair and the reply is `offered`.
   */
  | ({
      readonly kind: 'store';
      readonly request: RequestId | undefined;
      readonly records: readonly StoredRecord[];
    } & TargetIncarnations)
  | { readonly kind: 'stored'; readonly request: RequestId }
  /** Lists keys and versions that the receiver should have. */
  | { readonly kind: 'offer'; readonly entries: readonly KeyVersion[] }
  /** The reply to `offer` or to a background `store`: the records that the sender has, and those it wants. */
  | {
      readonly kind: 'offered';
      readonly held: readonly KeyVersion[];
      readonly wanted: readonly KeyVersion[];
    };

export type CoreMessageOf<Kind extends CoreMessage['kind']> = Extract<CoreMessage, { kind: Kind }>;

/**
 * A replica's verdict on a client write. Only `applied` counts as an acknowledgement.
 *
 * - `absent`, `exists`: the precondition of an update, delete or create failed.
 * - `superseded`: the replica has a newer version.
 * - `promised`: the replica has promised a consensus ballot for the key that rules out this version.
 */
export type WriteJudgement = 'applied' | 'absent' | 'exists' | 'superseded' | 'promised';
