import type { StoredRecord } from '../../core/record.ts';
import type { Version } from '../../core/version.ts';
import { compareVersion } from '../../core/version.ts';
import type { AnyMessage } from '../../trace/custom-protocol.ts';
import type { OperationTrace, ReplicaResult } from './operation-trace.ts';

/** A request of a coordinator to a replica: to return its record, to promise a ballot, or to store a record. */
export type ReplicaRequest =
  | { readonly kind: 'read' }
  | { readonly kind: 'prepare'; readonly ballot: Version }
  | {
      readonly kind: 'store';
      readonly record: StoredRecord;
      /** Phase 2 of an atomic register, with the version of the record as the ballot. */
      readonly underBallot: boolean;
      /** Whether a replica with a newer record also acknowledges. */
      readonly acceptsNewer: boolean;
    };

/** `undefined` for messages that are not coordinator requests. */
export function parseReplicaRequest(message: AnyMessage): ReplicaRequest | undefined {
  switch (message.kind) {
    case 'fetch':
      return { kind: 'read' };
    case 'prepare':
      return { kind: 'prepare', ballot: message.ballot };
    case 'accept':
      return { kind: 'store', record: message.record, underBallot: true, acceptsNewer: false };
    case 'replicate':
      return {
        kind: 'store',
        record: message.record,
        underBallot: false,
        acceptsNewer: message.atomic === true,
      };
    default:
      return undefined;
  }
}

/**
 * The request to which the decision of a replica belongs: the one that its answer names, or else the newest
 * request of that type. Requests of a coordinator to itself are not in the trace, but equal those to the other
 * replicas. `undefined` if nothing was sent.
 */
export function findReplicaRequest(
  { requested, replicaRequests, replicaReplies }: OperationTrace,
  judged: ReplicaResult,
): ReplicaRequest | undefined {
  const { eventIndex, node, note } = judged;
  const isCoordinator = node === requested.event.node;
  const earlierRequests = replicaRequests.flatMap(({ sent }) => {
    const replicaRequest =
      isCoordinator || sent.event.to === node ? parseReplicaRequest(sent.event.message) : undefined;
    return sent.eventIndex < eventIndex && replicaRequest !== undefined ? [replicaRequest] : [];
  });
  const answer = replicaReplies.find(({ sent }) => sent.event.node === node && sent.eventIndex > eventIndex)
    ?.sent.event.message;
  if (answer?.kind === 'promised') return { kind: 'prepare', ballot: answer.ballot };
  const isStoreAnswer = answer?.kind === 'accepted' || answer?.kind === 'replicated';
  const belongs = (replicaRequest: ReplicaRequest): boolean =>
    replicaRequest.kind === 'store'
      ? note.version !== undefined && compareVersion(replicaRequest.record.version, note.version) === 0
      : note.verb === 'read' && !isStoreAnswer;
  return earlierRequests.findLast(belongs);
}

/** Whether this is the decision to store or to reject the written record, and not an earlier step. */
export function isStoreResult(operation: OperationTrace, judged: ReplicaResult): boolean {
  return judged.note.verb !== 'read' || findReplicaRequest(operation, judged)?.kind === 'store';
}
