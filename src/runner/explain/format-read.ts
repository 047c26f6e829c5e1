import { joinWithAnd } from '../../base/lib/words.ts';
import type { NodeId } from '../../base/model/ids.ts';
import type { StoredRecord } from '../../base/model/record.ts';
import { compareVersion } from '../../base/model/version.ts';
import { addToList } from '../../check/collections.ts';
import { formatValue, nodeName } from '../../sim/trace/format/name.ts';
import type { Wording } from '../../sim/trace/format/wording.ts';
import { formatDrop } from '../../sim/trace/format-event.ts';
import {
  draftLossLine,
  draftLostReplyLines,
  draftLostRequestLines,
  draftRequestLine,
} from './format-write.ts';
import {
  findReplicas,
  findWrittenRecord,
  formatClient,
  formatWrittenValue,
  getSentRecord,
} from './operation-facts.ts';
import type { Delivery, OperationTrace, ReplicaResult } from './operation-trace.ts';
import { findReplyAfter, isStoreResult } from './replica-request.ts';
import { draftLine, draftMergeableLine, formatNodes, type LineDraft } from './steps/line.ts';

/** A replica's answer to a read that reached the coordinator in time to count. */
interface ReplicaAnswer {
  readonly result: ReplicaResult;
  /** The record in the reply. Undefined if there was none, and for the coordinator, which sends no reply. */
  readonly record: StoredRecord | undefined;
}

/**
 * Describes a client read for a failure explanation: the request, lost packets, replicas that answered with
 * outdated values, read repairs, and the reply.
 * @param writes the writes to the same key that a replica may have missed
 */
export function draftReadLines(
  trace: OperationTrace,
  writes: readonly OperationTrace[],
  wording: Wording,
): readonly LineDraft[] {
  const answers = listAnswers(trace);
  return [
    draftRequestLine(trace, formatAskedReplicas(trace), wording),
    ...draftLostRequestLines(trace),
    ...draftLostReplyLines(trace),
    ...answers.flatMap((answer) => draftOutdatedAnswerLine(answer, writes)),
    ...draftRepairLines(trace),
    ...draftEndLines(trace, answers, wording),
  ];
}

/** At level `one` the coordinator tries replicas one at a time, so this lists only those that it did ask. */
function formatAskedReplicas(trace: OperationTrace): string {
  const { coordinator, replicaRequests } = trace;
  const replicas = findReplicas(trace).filter(
    (replica) => replica === coordinator || replicaRequests.some(({ sent }) => sent.event.to === replica),
  );
  if (replicas.length === 0) return '';
  const asked =
    replicas.length > 1 ? `the replicas ${formatNodes(replicas)}` : formatNodes(replicas, coordinator);
  return `; ${nodeName(coordinator)} asks ${asked}`;
}

/** Returns the answers that the coordinator had received when it decided the result. */
function listAnswers({
  coordinator,
  replicaResults,
  replicaReplies,
  decided,
}: OperationTrace): readonly ReplicaAnswer[] {
  const decisionIndex = decided?.eventIndex ?? Number.POSITIVE_INFINITY;
  return replicaResults.flatMap((result): ReplicaAnswer[] => {
    // The coordinator's own result needs no message.
    if (result.node === coordinator)
      return result.eventIndex < decisionIndex ? [{ result, record: undefined }] : [];
    const reply = findReplyAfter(replicaReplies, result);
    if (reply?.fate.kind !== 'received' || reply.fate.eventIndex >= decisionIndex) return [];
    const { message } = reply.sent.event;
    return [{ result, record: message.kind === 'fetched' ? message.record : undefined }];
  });
}

/** If a replica's answer missed any of the writes, explains why. */
function draftOutdatedAnswerLine(
  answer: ReplicaAnswer,
  writes: readonly OperationTrace[],
): readonly LineDraft[] {
  const { result } = answer;
  const reasons = writes.flatMap((write) => explainMissingWrite(answer, write) ?? []);
  if (reasons.length === 0) return [];
  const text = `${nodeName(result.node)} still answers ${formatValue(result.note.value)}: ${reasons.join('; ')}`;
  return [draftLine(result, text, 'strong')];
}

/** Explains why an answer lacks a write. Returns undefined if it does not, or the trace shows no reason. */
function explainMissingWrite(answer: ReplicaAnswer, write: OperationTrace): string | undefined {
  const { result } = answer;
  if (write.requested.eventIndex > result.eventIndex) return undefined;
  const delivery = write.replicaRequests.findLast(
    ({ sent }) => sent.event.to === result.node && sent.eventIndex < result.eventIndex,
  );
  const writtenRecord = delivery === undefined ? findWrittenRecord(write) : getSentRecord(delivery);
  if (includesWrite(answer, writtenRecord, write)) return undefined;
  if (delivery !== undefined) return explainSentWrite(write, delivery, result);
  // The write's coordinator sends no packet to itself, nor to a node that it does not take for a replica.
  if (result.node === write.coordinator) return explainLateWrite(write, result);
  const replicas = findReplicas(write);
  if (replicas.includes(result.node) || writtenRecord === undefined) return undefined;
  return `${nodeName(write.coordinator)} took ${formatNodes(replicas)} for the replicas and never sent it ${formatWrittenValue(write)}`;
}

function explainSentWrite(
  write: OperationTrace,
  { sent, fate }: Delivery,
  result: ReplicaResult,
): string | undefined {
  const copyText = `the copy of ${formatWrittenValue(write)} that ${nodeName(write.coordinator)} sent it at tick ${sent.tick}`;
  if (fate.kind === 'dropped') return `${copyText} did not arrive (${formatDrop(fate.reason)})`;
  if (fate.kind === 'in-flight') return `${copyText} has not arrived and never will in this run`;
  if (fate.eventIndex > result.eventIndex) return `${copyText} arrives only at tick ${fate.tick}`;
  return explainLateWrite(write, result);
}

/** Whether an answer reflects this write or a newer one. Compares values if a version is unavailable. */
function includesWrite(
  { result, record }: ReplicaAnswer,
  writtenRecord: StoredRecord | undefined,
  { operation }: OperationTrace,
): boolean {
  if (record !== undefined && writtenRecord !== undefined)
    return compareVersion(record.version, writtenRecord.version) >= 0;
  return result.note.value === ('value' in operation ? operation.value : null);
}

/** Explains a missed write that the replica stored only after it had answered the read. */
function explainLateWrite(write: OperationTrace, { node, eventIndex }: ReplicaResult): string | undefined {
  const storeResult = write.replicaResults.find(
    (result) => result.node === node && result.note.success && isStoreResult(write, result),
  );
  if (storeResult === undefined || storeResult.eventIndex < eventIndex) return undefined;
  return `it stores ${formatWrittenValue(write)} only at tick ${storeResult.tick}`;
}

function draftRepairLines({ repairs, id, coordinator }: OperationTrace): readonly LineDraft[] {
  return repairs.flatMap((repair) => {
    const { message, to } = repair.sent.event;
    const value = message.kind === 'store' ? (message.records[0]?.value ?? null) : null;
    const format = (nodes: string) =>
      `${nodeName(coordinator)} writes ${formatValue(value)} back to ${nodes}`;
    return [
      draftMergeableLine({ ...repair.sent, node: to }, `${id} repair`, format),
      ...draftLossLine(repair, `what ${nodeName(coordinator)} writes back`),
    ];
  });
}

/** Describes the reply to the client, or the client's timeout. */
function draftEndLines(
  trace: OperationTrace,
  answers: readonly ReplicaAnswer[],
  wording: Wording,
): readonly LineDraft[] {
  const { coordinator, replied, gaveUp, decided, id } = trace;
  const drafts: LineDraft[] = [];
  if (replied !== undefined) {
    const { outcome } = replied.event;
    const outcomeText =
      outcome.kind === 'ok' ? formatValue(outcome.value) : `${outcome.kind} (${outcome.reason})`;
    const cacheText = decided?.event.cached === true ? ' from a copy that it kept' : '';
    const clauses = [`replies to ${formatClient(trace)}${cacheText}: ${outcomeText}`];
    if (answers.length > 0) clauses.unshift(`has heard ${formatAnswers(answers, coordinator)}`);
    drafts.push(draftLine(replied, `${wording.name(coordinator)} ${clauses.join(' and ')}`));
  }
  if (gaveUp !== undefined)
    drafts.push(draftLine(gaveUp, `${formatClient(trace)} gives up on operation ${id}`));
  return drafts;
}

/** Formats answers grouped by value: `'a' from n1 and n2, 'b' from n5`. */
function formatAnswers(replicaAnswers: readonly ReplicaAnswer[], coordinator: NodeId): string {
  const nodesByValue = new Map<string, NodeId[]>();
  for (const { result } of replicaAnswers)
    addToList(nodesByValue, formatValue(result.note.value), result.node);
  return joinWithAnd(
    [...nodesByValue].map(([value, nodes]) => `${value} from ${formatNodes(nodes, coordinator)}`),
  );
}
