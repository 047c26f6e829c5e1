import { nodeName } from '../../sim/trace/format/name.ts';
import { formatOperation } from '../../sim/trace/format/operation.ts';
import type { Wording } from '../../sim/trace/format/wording.ts';
import { formatDrop } from '../../sim/trace/format-event.ts';
import type { Durability } from './format-replica.ts';
import { draftRefusedBallotLines, draftReplicaLine, formatRequestName } from './format-replica.ts';
import { draftLaterPhaseLines, formatFirstPhase } from './format-replica-requests.ts';
import { findAcknowledgers, formatClient, formatWrittenValue } from './operation-facts.ts';
import type { Delivery, OperationTrace } from './operation-trace.ts';
import { isStoreResult, parseReplicaRequest } from './replica-request.ts';
import { draftLine, formatNodes, type LineDraft } from './steps/line.ts';

/** Drafts the lines that explain a client write: the request, the replicas, lost packets and the reply. */
export function draftWriteLines(
  trace: OperationTrace,
  durability: Durability,
  wording: Wording,
): readonly LineDraft[] {
  return [
    draftRequestLine(trace, formatFirstPhase(trace), wording),
    ...draftLaterPhaseLines(trace),
    ...draftLostRequestLines(trace),
    ...trace.replicaResults.map((result) => draftReplicaLine(trace, result, durability)),
    ...draftRefusedBallotLines(trace),
    ...draftLostReplyLines(trace),
    ...draftEndLines(trace, wording),
  ];
}

/** Describes the client's request, followed by a clause about the replicas. */
export function draftRequestLine(trace: OperationTrace, replicasClause: string, wording: Wording): LineDraft {
  return draftLine(
    trace.requested,
    `${formatRequest(trace, wording)} (operation ${trace.id})${replicasClause}`,
  );
}

function formatRequest(trace: OperationTrace, wording: Wording): string {
  return `${formatClient(trace)} calls ${wording.name(trace.coordinator)}: ${formatOperation(trace.operation)}`;
}

export function draftLostRequestLines(trace: OperationTrace): readonly LineDraft[] {
  return trace.replicaRequests.flatMap((request) =>
    draftLossLine(request, formatRequestName(parseReplicaRequest(request.sent.event.message), trace)),
  );
}

export function draftLostReplyLines({ replicaReplies }: OperationTrace): readonly LineDraft[] {
  return replicaReplies.flatMap((reply) =>
    draftLossLine(reply, `${nodeName(reply.sent.event.node)}'s answer`),
  );
}

/** Returns a line about a dropped packet, or nothing if it was not dropped. `subject` names the packet. */
export function draftLossLine({ sent, fate }: Delivery, subject: string): readonly LineDraft[] {
  if (fate.kind !== 'dropped') return [];
  const { node, to } = sent.event;
  const text = `${subject} never reaches ${nodeName(to)}: ${formatDrop(fate.reason)} (${nodeName(node)} → ${nodeName(to)})`;
  return [draftLine(fate, text, 'strong')];
}

/** Describes the reply to the client, or the client's timeout. */
function draftEndLines(trace: OperationTrace, wording: Wording): readonly LineDraft[] {
  const { coordinator, replied, gaveUp, id } = trace;
  const client = formatClient(trace);
  const value = formatWrittenValue(trace);
  const drafts: LineDraft[] = [];
  if (replied !== undefined) {
    const { outcome } = replied.event;
    const acknowledgers = findAcknowledgers(trace);
    const outcomeText = outcome.kind === 'ok' ? 'ok' : `${outcome.kind} (${outcome.reason})`;
    const clauses = [`replies to ${client}: ${value} ${outcomeText}`];
    if (acknowledgers.length > 0)
      clauses.unshift(`has the acknowledgement of ${formatNodes(acknowledgers, coordinator)}`);
    drafts.push(draftLine(replied, `${wording.name(coordinator)} ${clauses.join(' and ')}`));
  }
  if (gaveUp !== undefined)
    drafts.push(
      draftLine(gaveUp, `${client} gives up on operation ${id}, not knowing whether ${value} was written`),
    );
  return drafts;
}

/** Summarizes in one line a write that is not part of the failure, but explains where a value came from. */
export function draftEarlierWriteLine(trace: OperationTrace, wording: Wording): LineDraft {
  const { requested, replicaResults, id, replied } = trace;
  const storeResults = replicaResults.filter((result) => result.note.success && isStoreResult(trace, result));
  const holders = [...new Set(storeResults.map((result) => result.node))].sort((a, b) => a - b);
  const replyText = replied === undefined ? '' : `, answered at ${wording.time(replied.tick)}`;
  const holdersText =
    holders.length === 0 ? '' : `; ${wording.names(holders)} ${holders.length > 1 ? 'hold' : 'holds'} it`;
  return draftLine(
    requested,
    `first, ${formatRequest(trace, wording)} (operation ${id}${replyText})${holdersText}`,
  );
}
