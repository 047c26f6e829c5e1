import type { NodeId } from '../../base/model/ids.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import { formatKey, nodeName } from '../../sim/trace/format/name.ts';
import { findReplicas } from './operation-facts.ts';
import type { OperationTrace } from './operation-trace.ts';
import { draftLine, type LineDraft } from './steps/line.ts';

/**
 * Describes the membership changes that made two operations on the same key use different replicas. Only
 * changes seen by the later operation's coordinator count.
 */
export function draftReplicaChangeLines(
  events: readonly TraceEvent[],
  operations: readonly OperationTrace[],
): readonly LineDraft[] {
  const drafts: LineDraft[] = [];
  for (const [eventIndex, event] of events.entries()) {
    if (event.kind !== 'noted') continue;
    const { note, node } = event;
    if (note.kind !== 'member-removed' && note.kind !== 'member-joined') continue;
    const isRemoval = note.kind === 'member-removed';
    const key = findAffectedKey(operations, { eventIndex, node, member: note.member, isRemoval });
    if (key === undefined) continue;
    const text = isRemoval
      ? `${nodeName(node)} removes ${nodeName(note.member)} from its members, and so from the replicas of ${formatKey(key)}`
      : `${nodeName(node)} adds ${nodeName(note.member)} to its members, and so to the replicas of ${formatKey(key)}`;
    drafts.push(draftLine({ tick: event.tick, eventIndex }, text, 'strong'));
  }
  return drafts;
}

/** A member that was added to or removed from the membership list of `node`. */
interface MembershipChange {
  readonly eventIndex: number;
  readonly node: NodeId;
  readonly member: NodeId;
  readonly isRemoval: boolean;
}

/** Returns a key that lost or gained the member as a replica, judging by the operations before and after the change. */
function findAffectedKey(
  operations: readonly OperationTrace[],
  { eventIndex, node, member, isRemoval }: MembershipChange,
): string | undefined {
  for (const later of operations) {
    if (later.requested.eventIndex < eventIndex || later.coordinator !== node) continue;
    const { key } = later.operation;
    const earlier = operations.findLast(
      ({ operation, requested }) => operation.key === key && requested.eventIndex < eventIndex,
    );
    if (earlier === undefined) continue;
    const replicasBefore = findReplicas(earlier);
    const replicasAfter = findReplicas(later);
    // An empty list means that the trace does not show the operation's replicas.
    if (replicasBefore.length === 0 || replicasAfter.length === 0) continue;
    const wasReplica = replicasBefore.includes(member);
    const isReplica = replicasAfter.includes(member);
    if (isRemoval ? wasReplica && !isReplica : !wasReplica && isReplica) return key;
  }
  return undefined;
}
