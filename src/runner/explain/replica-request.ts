import type { StoredRecord } from '../../base/model/record.ts';
import { compareVersion, type Version } from '../../base/model/version.ts';
import type { AnyMessage } from '../../sim/trace/kinds.ts';
import type { Delivery, OperationTrace, ReplicaResult } from './operation-trace.ts';

/** A coordinator's request to a replica: read a record, promise a Paxos ballot, or store a record. */
export type ReplicaRequest =
  | { readonly kind: 'read' }
  | { readonly kind: 'prepare'; readonly ballot: Version }
  | {
      readonly kind: 'store';
      readonly record: StoredRecord;
      /** Whether this is a Paxos accept (phase 2). The record's version is the ballot. */
      readonly isPaxosAccept: boolean;
      /** Whether a replica that already has a newer record acknowledges too, as in a linearizable write. */
      readonly acksIfNewerStored: boolean;
    };

/** Converts a message to a `ReplicaRequest`. Returns undefined for other kinds of messages. */
export function parseReplicaRequest(message: AnyMessage): ReplicaRequest | undefined {
  switch (message.kind) {
    case 'fetch':
      return { kind: 'read' };
    case 'prepare':
      return { kind: 'prepare', ballot: message.ballot };
    case 'accept':
      return { kind: 'store', record: message.record, isPaxosAccept: true, acksIfNewerStored: false };
    case 'replicate':
      return {
        kind: 'store',
        record: message.record,
        isPaxosAccept: false,
        acksIfNewerStored: message.atomic === true,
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
  { coordinator, replicaRequests, replicaReplies }: OperationTrace,
  result: ReplicaResult,
): ReplicaRequest | undefined {
  const { eventIndex, node, note } = result;
  const reply = findReplyAfter(replicaReplies, result)?.sent.event.message;
  if (reply?.kind === 'promised') return { kind: 'prepare', ballot: reply.ballot };
  const isStoreReply = reply?.kind === 'accepted' || reply?.kind === 'replicated';
  // A store matches by version. A read and a prepare are both traced with the verb `read`.
  const matchesResult = (replicaRequest: ReplicaRequest): boolean =>
    replicaRequest.kind === 'store'
      ? note.version !== undefined && compareVersion(replicaRequest.record.version, note.version) === 0
      : note.verb === 'read' && !isStoreReply;
  return replicaRequests
    .filter(({ sent }) => sent.eventIndex < eventIndex && (node === coordinator || sent.event.to === node))
    .flatMap(({ sent }) => parseReplicaRequest(sent.event.message) ?? [])
    .findLast(matchesResult);
}

/** Returns the reply with which a replica passed on its result. */
export function findReplyAfter(
  replies: readonly Delivery[],
  { node, eventIndex }: ReplicaResult,
): Delivery | undefined {
  return replies.find(({ sent }) => sent.event.node === node && sent.eventIndex > eventIndex);
}

/** Whether the result is from storing or rejecting the record, and not from an earlier read or prepare. */
export function isStoreResult(trace: OperationTrace, result: ReplicaResult): boolean {
  return result.note.verb !== 'read' || findReplicaRequest(trace, result)?.kind === 'store';
}
