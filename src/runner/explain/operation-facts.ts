/** Answers questions about one client operation of a run, for the lines that explain a failure. */
import type { NodeId } from '../../base/model/ids.ts';
import type { StoredRecord } from '../../base/model/record.ts';
import { formatValue } from '../../sim/trace/format/name.ts';
import type { AnyMessage } from '../../sim/trace/kinds.ts';
import type { Delivery, OperationTrace } from './operation-trace.ts';
import { isStoreResult } from './replica-request.ts';

/** Names who sent an operation: a workload client, or the scenario for a scripted request. */
export function formatClient({ requested }: OperationTrace): string {
  return requested.event.client === undefined ? 'the scenario' : `client ${requested.event.client}`;
}

/** Returns the replicas in preference order, or else the nodes that were asked. */
export function findReplicas({ decided, replicaRequests }: OperationTrace): readonly NodeId[] {
  const notedReplicas = decided?.event.replicas;
  if (notedReplicas !== undefined) return notedReplicas;
  const firstRequest = replicaRequests[0]?.sent.event;
  if (firstRequest?.message.kind === 'replicate') return firstRequest.message.replicas;
  return [...new Set(replicaRequests.map(({ sent }) => sent.event.to))];
}

/** Returns the record in the last request that a write sent to a replica, or undefined if there is none. */
export function findWrittenRecord({ replicaRequests }: OperationTrace): StoredRecord | undefined {
  const lastRequest = replicaRequests.at(-1);
  return lastRequest === undefined ? undefined : getSentRecord(lastRequest);
}

export function getSentRecord({ sent }: Delivery): StoredRecord | undefined {
  const { message } = sent.event;
  return message.kind === 'replicate' || message.kind === 'accept' ? message.record : undefined;
}

/** Returns the nodes whose acknowledgment of a write reached the coordinator before it decided the result. */
export function findAcknowledgers(trace: OperationTrace): readonly NodeId[] {
  const { coordinator, replicaReplies, decided, replicaResults } = trace;
  const decisionIndex = decided?.eventIndex ?? Number.POSITIVE_INFINITY;
  const acknowledgers = replicaReplies.flatMap(({ sent, fate }) =>
    fate.kind === 'received' && fate.eventIndex < decisionIndex && isAcknowledgement(sent.event.message)
      ? [sent.event.node]
      : [],
  );
  // The coordinator sends no reply to itself, so look at what it reported as a replica.
  const isAcknowledgedLocally = replicaResults.some(
    (result) =>
      result.node === coordinator &&
      result.eventIndex < decisionIndex &&
      result.note.success &&
      isStoreResult(trace, result),
  );
  return [...new Set([...(isAcknowledgedLocally ? [coordinator] : []), ...acknowledgers])];
}

/** A replica rejects a write with a `judgement` other than `applied`, or by naming a `higher` ballot. */
function isAcknowledgement(message: AnyMessage): boolean {
  if (message.kind === 'replicated') return message.judgement === 'applied';
  return message.kind === 'accepted' && message.higher === undefined;
}

/** Formats the value that an operation writes, or `the deletion` for a delete. */
export function formatWrittenValue({ operation }: OperationTrace): string {
  return 'value' in operation && operation.value !== null ? formatValue(operation.value) : 'the deletion';
}
