import { nodeName, valueName, versionName } from '../../trace/format/name.ts';
import type { LineDraft } from './line.ts';
import { formatNodes } from './line.ts';
import { findReplicas } from './operation-facts.ts';
import type { OperationTrace } from './operation-trace.ts';
import type { ReplicaRequest } from './replica-request.ts';
import { parseReplicaRequest } from './replica-request.ts';

/**
 * The first request of a write's coordinator to the replicas, as the end of a sentence; empty if nothing was
 * sent.
 */
export function formatFirstRequest(operation: OperationTrace): string {
  const [firstPhase] = listPhases(operation);
  const coordinator = operation.requested.event.node;
  if (firstPhase === undefined) return '';
  const replicas = `the replicas ${formatNodes(findReplicas(operation), coordinator)}`;
  const { request } = firstPhase;
  if (request.kind === 'store' && !request.underBallot)
    return `; ${nodeName(coordinator)} sends it to ${replicas}`;
  return `; ${nodeName(coordinator)} asks ${replicas} ${formatReplicaRequest(request)}`;
}

/** The later requests of the coordinator. */
export function formatLaterRequests(operation: OperationTrace): readonly LineDraft[] {
  const coordinator = nodeName(operation.requested.event.node);
  const phases = listPhases(operation);
  // `formatFirstRequest` covers the first phase, so an index into the remaining phases points at the previous
  // phase in `phases`.
  return phases.slice(1).map(({ request, eventIndex, tick }, previousIndex): LineDraft => {
    const text =
      request.kind !== 'store' || request.underBallot
        ? `${coordinator} asks the replicas ${formatReplicaRequest(request)}`
        : phases[previousIndex]?.request.kind === 'store'
          ? `${coordinator} hears of a newer version and sends the write again as ${versionName(request.record.version)}`
          : `${coordinator} sends ${formatContent(request)} to the replicas as ${versionName(request.record.version)}`;
    return { tick, eventIndex, weight: 'plain', format: () => text };
  });
}

function formatReplicaRequest(replicaRequest: ReplicaRequest): string {
  switch (replicaRequest.kind) {
    case 'read':
      return 'what they hold';
    case 'prepare':
      return `to promise ballot ${versionName(replicaRequest.ballot)}`;
    case 'store':
      return `to accept ${formatContent(replicaRequest)} under ballot ${versionName(replicaRequest.record.version)}`;
  }
}

function formatContent({ record }: Extract<ReplicaRequest, { kind: 'store' }>): string {
  return record.value === null ? 'the deletion' : valueName(record.value);
}

interface Phase {
  readonly request: ReplicaRequest;
  readonly eventIndex: number;
  readonly tick: number;
}

/** Equal requests to all replicas form one phase. */
function listPhases({ replicaRequests }: OperationTrace): readonly Phase[] {
  const knownPhases = new Set<string>();
  return replicaRequests.flatMap(({ sent }): Phase[] => {
    const request = parseReplicaRequest(sent.event.message);
    if (request === undefined) return [];
    const phaseKey = request.kind === 'read' ? request.kind : request.kind + versionName(getVersion(request));
    if (knownPhases.has(phaseKey)) return [];
    knownPhases.add(phaseKey);
    return [{ request, eventIndex: sent.eventIndex, tick: sent.tick }];
  });
}

function getVersion(replicaRequest: Exclude<ReplicaRequest, { kind: 'read' }>) {
  return replicaRequest.kind === 'prepare' ? replicaRequest.ballot : replicaRequest.record.version;
}
