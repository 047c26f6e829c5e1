import type { Version } from '../../base/model/version.ts';
import { formatValue, formatVersion, nodeName } from '../../sim/trace/format/name.ts';
import type { Settings } from '../../store/node/settings.ts';
import { formatWrittenValue } from './operation-facts.ts';
import type { OperationTrace, ReplicaResult } from './operation-trace.ts';
import { findReplicaRequest, type ReplicaRequest } from './replica-request.ts';
import { draftMergeableLine, type LineDraft } from './steps/line.ts';

/** The setting that decides whether a replica waits for the disk before it acknowledges a write. */
export type Durability = Pick<Settings, 'acknowledgeDurable'>;

/**
 * Drafts the line of a failure explanation for how one replica handled a read, a Paxos prepare or a write.
 * The lines of replicas that replied alike merge into one sentence.
 */
export function draftReplicaLine(
  trace: OperationTrace,
  result: ReplicaResult,
  durability: Durability,
): LineDraft {
  const [singularVerb, pluralVerb, complement] = describeReply(trace, result, durability);
  return draftMergeableLine(
    result,
    `${trace.id} ${singularVerb} ${complement}`,
    (nodes, isPlural) => `${nodes} ${isPlural ? pluralVerb : singularVerb} ${complement}`,
  );
}

/** A sentence without its subject, with both verb forms: `['promises', 'promise', 'ballot 3@n1.1']`. */
type VerbPhrase = readonly [singularVerb: string, pluralVerb: string, complement: string];

function describeReply(trace: OperationTrace, result: ReplicaResult, durability: Durability): VerbPhrase {
  const { note } = result;
  const replicaRequest = findReplicaRequest(trace, result);
  const heldValue = note.value === null ? 'no value' : formatValue(note.value);
  if (replicaRequest?.kind === 'prepare')
    return ['promises', 'promise', `ballot ${formatVersion(replicaRequest.ballot)}, holding ${heldValue}`];
  // Without a matching request, as when the coordinator is the only replica, its own report has the verb.
  if (replicaRequest?.kind === 'read' || (replicaRequest === undefined && note.verb === 'read'))
    return ['reports', 'report', heldValue];
  const writtenValue = note.value === null ? 'the deletion' : heldValue;
  if (!note.success) return ['refuses', 'refuse', `${writtenValue}: ${explainRefusal(trace, result)}`];
  if (!durability.acknowledgeDurable)
    return ['acknowledges', 'acknowledge', `${writtenValue} without waiting for the disk to have it`];
  return ['has', 'have', `${writtenValue}${formatNewerClause(replicaRequest)} on disk`];
}

/** In an atomic write, a replica also acknowledges if it already has a newer record. */
function formatNewerClause(replicaRequest: ReplicaRequest | undefined): string {
  return replicaRequest?.kind === 'store' && replicaRequest.acksIfNewerStored ? ', or something newer,' : '';
}

/** The reason for each `judgement` with which a replica can reject a write. */
const REFUSAL_REASONS = {
  absent: 'it holds no such key',
  exists: 'the key exists',
  superseded: 'it holds a newer version',
  promised: 'it has promised a higher ballot',
};

/** Returns the reason why a replica rejected a write, taken from its reply to the coordinator. */
function explainRefusal({ replicaReplies }: OperationTrace, { node, eventIndex }: ReplicaResult): string {
  for (const { sent } of replicaReplies) {
    if (sent.event.node !== node || sent.eventIndex < eventIndex) continue;
    const { message } = sent.event;
    if (message.kind === 'replicated' && message.judgement !== 'applied')
      return REFUSAL_REASONS[message.judgement];
    if (message.kind === 'accepted' && message.higher !== undefined)
      return formatHigherBallot(message.higher);
  }
  // No reply gives a reason, for example because the replica is the coordinator itself.
  return 'its own copy or a promise rules the write out';
}

/** Describes the Paxos prepares that replicas rejected, which their replies show by a `higher` ballot. */
export function draftRefusedBallotLines({ replicaReplies, id }: OperationTrace): readonly LineDraft[] {
  return replicaReplies.flatMap(({ sent }): LineDraft[] => {
    const { message, node } = sent.event;
    if (message.kind !== 'promised' || message.higher === undefined) return [];
    const text = `ballot ${formatVersion(message.ballot)}: ${formatHigherBallot(message.higher)}`;
    const format = (nodes: string, isPlural: boolean) =>
      `${nodes} ${isPlural ? 'refuse' : 'refuses'} ${text}`;
    return [draftMergeableLine({ ...sent, node }, `${id} ${text}`, format)];
  });
}

function formatHigherBallot(higher: Version): string {
  return `it has promised, or holds, the higher ${formatVersion(higher)}`;
}

/** Names a request from the coordinator to a replica, for sentences about messages that did not arrive. */
export function formatRequestName(replicaRequest: ReplicaRequest | undefined, trace: OperationTrace): string {
  const coordinator = nodeName(trace.coordinator);
  if (replicaRequest === undefined || replicaRequest.kind === 'read') return `${coordinator}'s read request`;
  if (replicaRequest.kind === 'prepare')
    return `${coordinator}'s ballot ${formatVersion(replicaRequest.ballot)}`;
  const { value } = replicaRequest.record;
  return `${coordinator}'s copy of ${value === null ? formatWrittenValue(trace) : formatValue(value)}`;
}
