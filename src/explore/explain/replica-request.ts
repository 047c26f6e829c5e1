import type { StoredRecord } from '../../core/record.ts';
import type { Version } from '../../core/version.ts';
import { compareVersion } from '../../core/version.ts';
import type { AnyMessage } from '../../trace/custom-protocol.ts';
import type { OperationTrace, ReplicaResult } from './operation-trace.ts';

/**
 * A coordinator's request to a replica, normalized across message types: read a record, promise a Paxos
 * ballot, or store a record.
 */
export type ReplicaRequest =
  | { readonly kind: 'read' }
  | { readonly kind: 'prepare'; readonly ballot: Version }
  | {
      readonly kind: 'store';
      readonly record: StoredRecord;
      /** Whether this is a Paxos accept (phase 2). The record's version is the ballot. */
      readonly underBallot: boolean;
      /** Whether a replica that already has a newer record acknowledges too. */
      readonly acceptsNewer: boolean;
    };

/** Converts a message to a `ReplicaRequest`. Returns undefined for other kinds of messages. */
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
 * Returns the request that a replica was handling when it produced `result`: the prepare that its reply
 * names, or else the latest matching request before the result. Returns undefined if there is none.
 *
 * The coordinator sends no packet to itself, so for its own result, the requests to the other replicas stand
 * in.
 */
export function findReplicaRequest(
  { requested, replicaRequests, replicaReplies }: OperationTrace,
  result: ReplicaResult,
): ReplicaRequest | undefined {
  const { eventIndex, node, note } = result;
  const isCoordinator = node === requested.event.node;
  const earlierRequests = replicaRequests.flatMap(({ sent }) => {
    const replicaRequest =
      isCoordinator || sent.event.to === node ? parseReplicaRequest(sent.event.message) : undefined;
    return sent.eventIndex < eventIndex && replicaRequest !== undefined ? [replicaRequest] : [];
  });
  const reply = replicaReplies.find(({ sent }) => sent.event.node === node && sent.eventIndex > eventIndex)
    ?.sent.event.message;
  if (reply?.kind === 'promised') return { kind: 'prepare', ballot: reply.ballot };
  const isStoreReply = reply?.kind === 'accepted' || reply?.kind === 'replicated';
  // A store matches by version. A read and a prepare are both traced with the verb `read`.
  const matchesResult = (replicaRequest: ReplicaRequest): boolean =>
    replicaRequest.kind === 'store'
      ? note.version !== undefined && compareVersion(replicaRequest.record.version, note.version) === 0
      : note.verb === 'read' && !isStoreReply;
  return earlierRequests.findLast(matchesResult);
}

/**
 * Whether the result is from storing or rejecting the written record, rather than from a preceding read or
 * prepare.
 */
export function isStoreResult(operation: OperationTrace, result: ReplicaResult): boolean {
  return result.note.verb !== 'read' || findReplicaRequest(operation, result)?.kind === 'store';
}
