import { addToList } from '../../check/collections.ts';
import type { NodeId } from '../../core/ids.ts';
import type { StoredRecord } from '../../core/record.ts';
import { compareVersion } from '../../core/version.ts';
import { list } from '../../lib/words.ts';
import { formatDrop } from '../../trace/format/event.ts';
import { nodeName, valueName } from '../../trace/format/name.ts';
import { formatOperation } from '../../trace/format/operation.ts';
import { formatRequestName } from './format-replica.ts';
import { formatLoss } from './format-write.ts';
import type { LineDraft } from './line.ts';
import { formatNodes } from './line.ts';
import {
  findReplicas,
  findWrittenRecord,
  formatClient,
  formatWrittenValue,
  getSentRecord,
} from './operation-facts.ts';
import type { OperationTrace, ReplicaResult } from './operation-trace.ts';
import { isStoreResult, parseReplicaRequest } from './replica-request.ts';

/** A replica's answer to a read that reached the coordinator in time to count. */
interface ReplicaAnswer {
  readonly result: ReplicaResult;
  /**
   * The record in the reply. Undefined if there was none, and for the coordinator's own copy, which is never
   * sent.
   */
  readonly record: StoredRecord | undefined;
}

/**
 * Describes a client read for a failure explanation: the request, lost packets, replicas that answered with
 * outdated values, read repairs, and the reply.
 * @param writes the writes to the same key that a replica may have missed
 */
export function formatRead(
  operation: OperationTrace,
  writes: readonly OperationTrace[],
): readonly LineDraft[] {
  const { requested, replicaRequests, replicaReplies, id } = operation;
  const coordinator = requested.event.node;
  // At level `one` the coordinator tries replicas one at a time, so list only those that it actually asked.
  const replicas = findReplicas(operation).filter(
    (replica) => replica === coordinator || replicaRequests.some(({ sent }) => sent.event.to === replica),
  );
  const determiner = replicas.length > 1 ? 'the replicas ' : '';
  const requestText =
    replicas.length === 0
      ? ''
      : `; ${nodeName(coordinator)} asks ${determiner}${formatNodes(replicas, coordinator)}`;
  const requestLine: LineDraft = {
    tick: requested.tick,
    eventIndex: requested.eventIndex,
    weight: 'plain',
    format: () =>
      `${formatClient(operation)} asks ${nodeName(coordinator)} to ${formatOperation(requested.event.operation)} (operation ${id})${requestText}`,
  };
  const replicaAnswers = listAnswers(operation);
  return [
    requestLine,
    ...replicaRequests.flatMap((request) =>
      formatLoss(request, formatRequestName(parseReplicaRequest(request.sent.event.message), operation)),
    ),
    ...replicaReplies.flatMap((reply) => formatLoss(reply, `${nodeName(reply.sent.event.node)}'s answer`)),
    ...replicaAnswers.flatMap((replicaAnswer) => formatOutdatedAnswer(replicaAnswer, writes)),
    ...formatRepairs(operation),
    ...formatEnd(operation, replicaAnswers),
  ];
}

/** Returns the answers that the coordinator had received when it decided the result. */
function listAnswers(operation: OperationTrace): readonly ReplicaAnswer[] {
  const { requested, replicaResults, replicaReplies, decided } = operation;
  const decisionIndex = decided?.eventIndex ?? Number.POSITIVE_INFINITY;
  return replicaResults.flatMap((result): ReplicaAnswer[] => {
    // The coordinator's own result needs no message.
    if (result.node === requested.event.node)
      return result.eventIndex < decisionIndex ? [{ result, record: undefined }] : [];
    const reply = replicaReplies.find(
      ({ sent }) => sent.event.node === result.node && sent.eventIndex > result.eventIndex,
    );
    if (reply === undefined || reply.fate.kind !== 'received' || reply.fate.eventIndex >= decisionIndex)
      return [];
    const { message } = reply.sent.event;
    return [{ result, record: message.kind === 'fetched' ? message.record : undefined }];
  });
}

/** If a replica's answer missed any of the writes, explains why. */
function formatOutdatedAnswer(
  answer: ReplicaAnswer,
  writes: readonly OperationTrace[],
): readonly LineDraft[] {
  const { result } = answer;
  const reasons = writes.flatMap((write) => explainMissingWrite(answer, write) ?? []);
  if (reasons.length === 0) return [];
  const text = `${nodeName(result.node)} still answers ${valueName(result.note.value)}: ${reasons.join('; ')}`;
  return [{ tick: result.tick, eventIndex: result.eventIndex, weight: 'strong', format: () => text }];
}

/**
 * Explains why an answer does not reflect a write. Returns undefined if it does, or if the trace shows no
 * reason.
 */
function explainMissingWrite({ result, record }: ReplicaAnswer, write: OperationTrace): string | undefined {
  const { requested, replicaRequests } = write;
  const { node } = result;
  const delivery = replicaRequests.findLast(
    ({ sent }) => sent.event.to === node && sent.eventIndex < result.eventIndex,
  );
  const writtenRecord = delivery === undefined ? findWrittenRecord(write) : getSentRecord(delivery);
  if (requested.eventIndex > result.eventIndex || includesWrite(result, record, writtenRecord, write))
    return undefined;
  const valueText = formatWrittenValue(write);
  const coordinator = nodeName(requested.event.node);
  // The write's coordinator sent this replica nothing: either it is the coordinator, or it did not count as a
  // replica.
  if (delivery === undefined) {
    if (node === requested.event.node) return explainLateWrite(write, result, valueText);
    return findReplicas(write).includes(node) || writtenRecord === undefined
      ? undefined
      : `${coordinator} counted the replicas ${formatNodes(findReplicas(write))} and never sent it ${valueText}`;
  }
  const { sent, fate } = delivery;
  const copyText = `the copy of ${valueText} that ${coordinator} sent it at tick ${sent.tick}`;
  if (fate.kind === 'dropped') return `${copyText} did not arrive (${formatDrop(fate.reason)})`;
  if (fate.kind === 'under-way') return `${copyText} has not arrived and never will in this run`;
  if (fate.eventIndex > result.eventIndex) return `${copyText} arrives only at tick ${fate.tick}`;
  // The write arrived before the replica answered, but may not have been stored yet.
  return explainLateWrite(write, result, valueText);
}

/**
 * Whether a replica's answer reflects this write or a newer one. Compares values if a version is unavailable.
 */
function includesWrite(
  { note }: ReplicaResult,
  record: StoredRecord | undefined,
  writtenRecord: StoredRecord | undefined,
  { requested }: OperationTrace,
): boolean {
  if (record !== undefined && writtenRecord !== undefined)
    return compareVersion(record.version, writtenRecord.version) >= 0;
  const { operation } = requested.event;
  return note.value === ('value' in operation ? operation.value : null);
}

/** Explains a missed write that the replica stored only after it had answered the read. */
function explainLateWrite(
  write: OperationTrace,
  { node, eventIndex }: ReplicaResult,
  valueText: string,
): string | undefined {
  const storeResult = write.replicaResults.find(
    (result) => result.node === node && result.note.success && isStoreResult(write, result),
  );
  if (storeResult === undefined || storeResult.eventIndex < eventIndex) return undefined;
  return `it has taken ${valueText} only from tick ${storeResult.tick} on`;
}

function formatRepairs(operation: OperationTrace): readonly LineDraft[] {
  const { repairs, id, requested } = operation;
  return repairs.flatMap(({ sent, fate }): LineDraft[] => {
    const { message } = sent.event;
    const value = message.kind === 'store' ? (message.records[0]?.value ?? null) : null;
    const coordinator = nodeName(requested.event.node);
    const repair: LineDraft = {
      tick: sent.tick,
      eventIndex: sent.eventIndex,
      weight: 'plain',
      group: `${id} repair`,
      node: sent.event.to,
      format: (subject) => `${coordinator} writes ${valueName(value)} back to ${subject}`,
    };
    return [repair, ...formatLoss({ sent, fate }, `what ${coordinator} writes back`)];
  });
}

/** Describes the reply to the client, or the client's timeout. */
function formatEnd(
  operation: OperationTrace,
  replicaAnswers: readonly ReplicaAnswer[],
): readonly LineDraft[] {
  const { requested, replied, gaveUp, decided, id } = operation;
  const drafts: LineDraft[] = [];
  if (replied !== undefined) {
    const { outcome } = replied.event;
    const answer = outcome.kind === 'ok' ? valueName(outcome.value) : `${outcome.kind} (${outcome.reason})`;
    const answersText =
      replicaAnswers.length === 0
        ? ''
        : ` has heard ${formatAnswers(replicaAnswers, requested.event.node)} and`;
    const cacheText = decided?.event.cached === true ? ' from a copy that it kept' : '';
    const text = `${nodeName(requested.event.node)}${answersText} answers ${formatClient(operation)}${cacheText}: ${answer}`;
    drafts.push({ tick: replied.tick, eventIndex: replied.eventIndex, weight: 'plain', format: () => text });
  }
  if (gaveUp !== undefined) {
    const text = `${formatClient(operation)} waits no longer for operation ${id}`;
    drafts.push({ tick: gaveUp.tick, eventIndex: gaveUp.eventIndex, weight: 'plain', format: () => text });
  }
  return drafts;
}

/** Formats answers grouped by value: `'a' from n1 and n2, 'b' from n5`. */
function formatAnswers(replicaAnswers: readonly ReplicaAnswer[], coordinator: NodeId): string {
  const nodesByValue = new Map<string, NodeId[]>();
  for (const { result } of replicaAnswers) addToList(nodesByValue, valueName(result.note.value), result.node);
  return list([...nodesByValue].map(([value, nodes]) => `${value} from ${formatNodes(nodes, coordinator)}`));
}
