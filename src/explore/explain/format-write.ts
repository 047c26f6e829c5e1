import { list } from '../../lib/words.ts';
import { formatDrop } from '../../trace/format/event.ts';
import { nodeName } from '../../trace/format/name.ts';
import { formatOperation } from '../../trace/format/operation.ts';
import type { Durability } from './format-replica.ts';
import { formatRefusedBallots, formatReplica, formatRequestName } from './format-replica.ts';
import { formatFirstRequest, formatLaterRequests } from './format-replica-requests.ts';
import type { LineDraft } from './line.ts';
import { formatNodes } from './line.ts';
import { findAcknowledgers, formatClient, formatWrittenValue } from './operation-facts.ts';
import type { Delivery, OperationTrace } from './operation-trace.ts';
import { isStoreResult, parseReplicaRequest } from './replica-request.ts';

/**
 * Describes a client write for a failure explanation: the request, each replica's response, lost packets, and
 * the reply.
 */
export function formatWrite(operation: OperationTrace, durability: Durability): readonly LineDraft[] {
  const { requested, replicaRequests, replicaReplies, replicaResults, id } = operation;
  const operationText = formatOperation(requested.event.operation);
  const requestLine: LineDraft = {
    tick: requested.tick,
    eventIndex: requested.eventIndex,
    weight: 'plain',
    format: () =>
      `${formatClient(operation)} asks ${nodeName(requested.event.node)} to ${operationText} (operation ${id})${formatFirstRequest(operation)}`,
  };
  return [
    requestLine,
    ...formatLaterRequests(operation),
    ...replicaRequests.flatMap((request) =>
      formatLoss(request, formatRequestName(parseReplicaRequest(request.sent.event.message), operation)),
    ),
    ...replicaResults.map((result) => formatReplica(operation, result, durability)),
    ...formatRefusedBallots(operation),
    ...replicaReplies.flatMap((reply) => formatLoss(reply, `${nodeName(reply.sent.event.node)}'s answer`)),
    ...formatEnd(operation),
  ];
}

/** Returns a line about a dropped packet, or nothing if it was not dropped. `subject` names the packet. */
export function formatLoss({ sent, fate }: Delivery, subject: string): readonly LineDraft[] {
  if (fate.kind !== 'dropped') return [];
  const { node, to } = sent.event;
  const text = `${subject} never reaches ${nodeName(to)}: ${formatDrop(fate.reason)}, on the link ${nodeName(node)} → ${nodeName(to)}`;
  return [{ tick: fate.tick, eventIndex: fate.eventIndex, weight: 'strong', format: () => text }];
}

/** Describes the reply to the client, or the client's timeout. */
function formatEnd(operation: OperationTrace): readonly LineDraft[] {
  const { requested, replied, gaveUp, id } = operation;
  const coordinator = nodeName(requested.event.node);
  const drafts: LineDraft[] = [];
  if (replied !== undefined) {
    const { outcome } = replied.event;
    const acknowledgers = findAcknowledgers(operation);
    const acknowledgements =
      acknowledgers.length === 0
        ? ''
        : ` has the acknowledgement of ${formatNodes(acknowledgers, requested.event.node)} and`;
    const answer = outcome.kind === 'ok' ? 'ok' : `${outcome.kind} (${outcome.reason})`;
    const text = `${coordinator}${acknowledgements} answers ${formatClient(operation)}: ${formatWrittenValue(operation)} ${answer}`;
    drafts.push({ tick: replied.tick, eventIndex: replied.eventIndex, weight: 'plain', format: () => text });
  }
  if (gaveUp !== undefined) {
    const text = `${formatClient(operation)} waits no longer for operation ${id}: whether ${formatWrittenValue(operation)} was written, it does not know`;
    drafts.push({ tick: gaveUp.tick, eventIndex: gaveUp.eventIndex, weight: 'plain', format: () => text });
  }
  return drafts;
}

/** Summarizes in one line a write that is not part of the failure, but explains where a value came from. */
export function formatEarlierWrite(operation: OperationTrace): LineDraft {
  const { requested, replicaResults, id, replied } = operation;
  const { operation: clientOperation, node } = requested.event;
  const storeResults = replicaResults.filter(
    (result) => result.note.success && isStoreResult(operation, result),
  );
  const holders = [...new Set(storeResults.map((result) => result.node))].sort((a, b) => a - b);
  const replyText = replied === undefined ? '' : `, answered at tick ${replied.tick}`;
  const holdersText =
    holders.length === 0
      ? ''
      : `; ${list(holders.map(nodeName))} ${holders.length > 1 ? 'hold' : 'holds'} it`;
  const text = `first, ${formatClient(operation)} asks ${nodeName(node)} to ${formatOperation(clientOperation)} (operation ${id}${replyText})${holdersText}`;
  return { tick: requested.tick, eventIndex: requested.eventIndex, weight: 'plain', format: () => text };
}
