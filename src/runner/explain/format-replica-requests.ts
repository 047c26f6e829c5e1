import { formatValue, formatVersion, nodeName } from '../../sim/trace/format/name.ts';
import { findReplicas } from './operation-facts.ts';
import type { OperationTrace } from './operation-trace.ts';
import { parseReplicaRequest, type ReplicaRequest } from './replica-request.ts';
import { draftLine, formatNodes, type LineDraft } from './steps/line.ts';

/**
 * Describes the first phase of a write, as a clause to append to a sentence: `; n1 sends it to the replicas
 * n2 and n3`. Returns '' if nothing was sent.
 */
export function formatFirstPhase(trace: OperationTrace): string {
  const [firstPhase] = listPhases(trace);
  const { coordinator } = trace;
  if (firstPhase === undefined) return '';
  const replicasText = `the replicas ${formatNodes(findReplicas(trace))}`;
  const { request } = firstPhase;
  // A plain write goes out at once. Otherwise the first phase is a read, or belongs to Paxos.
  if (request.kind === 'store' && !request.isPaxosAccept)
    return `; ${nodeName(coordinator)} sends it to ${replicasText}`;
  return `; ${nodeName(coordinator)} asks ${replicasText} ${formatReplicaRequest(request)}`;
}

/** Drafts a line for each phase after the first, such as the accept phase of Paxos or a retry. */
export function draftLaterPhaseLines(trace: OperationTrace): readonly LineDraft[] {
  const coordinator = nodeName(trace.coordinator);
  const phases = listPhases(trace);
  return phases.flatMap((phase, index) => {
    const previousPhase = phases[index - 1];
    if (previousPhase === undefined) return [];
    return [draftLine(phase, `${coordinator} ${formatLaterPhase(phase.request, previousPhase.request)}`)];
  });
}

function formatLaterPhase(request: ReplicaRequest, previousRequest: ReplicaRequest): string {
  if (request.kind !== 'store' || request.isPaxosAccept)
    return `asks the replicas ${formatReplicaRequest(request)}`;
  const version = formatVersion(request.record.version);
  return previousRequest.kind === 'store'
    ? `hears of a newer version and sends the write again as ${version}`
    : `sends ${formatContent(request)} to the replicas as ${version}`;
}

function formatReplicaRequest(replicaRequest: ReplicaRequest): string {
  switch (replicaRequest.kind) {
    case 'read':
      return 'what they hold';
    case 'prepare':
      return `to promise ballot ${formatVersion(replicaRequest.ballot)}`;
    case 'store':
      return `to accept ${formatContent(replicaRequest)} under ballot ${formatVersion(replicaRequest.record.version)}`;
  }
}

function formatContent({ record }: Extract<ReplicaRequest, { kind: 'store' }>): string {
  return record.value === null ? 'the deletion' : formatValue(record.value);
}

/** A round of an operation, in which the coordinator sends the same request to all replicas. */
interface Phase {
  readonly request: ReplicaRequest;
  readonly eventIndex: number;
  readonly tick: number;
}

/** Groups an operation's replica requests into phases. Each phase has the position of its first packet. */
function listPhases({ replicaRequests }: OperationTrace): readonly Phase[] {
  const seenPhaseKeys = new Set<string>();
  return replicaRequests.flatMap(({ sent }): Phase[] => {
    const request = parseReplicaRequest(sent.event.message);
    if (request === undefined) return [];
    // Requests belong to the same phase if they have the same kind and the same version or ballot.
    const phaseKey =
      request.kind === 'read' ? request.kind : request.kind + formatVersion(getVersion(request));
    if (seenPhaseKeys.has(phaseKey)) return [];
    seenPhaseKeys.add(phaseKey);
    return [{ request, eventIndex: sent.eventIndex, tick: sent.tick }];
  });
}

function getVersion(replicaRequest: Exclude<ReplicaRequest, { kind: 'read' }>) {
  return replicaRequest.kind === 'prepare' ? replicaRequest.ballot : replicaRequest.record.version;
}
