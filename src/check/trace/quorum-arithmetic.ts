import type { Operation } from '../../core/operation.ts';
import { count } from '../../lib/words.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds } from '../verdict.ts';
import type { PreferenceLists } from './movement-needs.ts';
import type { Quorum } from './request-rings.ts';
import { RequestRings } from './request-rings.ts';
import type { IndexedNote, RequestEvents, TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';
import { compareVersions, formatVersion } from './writes.ts';

export interface QuorumOptions {
  /** Number of distinct replicas that must have replied before a coordinator may report success. */
  readonly requiredReplies: (operation: Operation | undefined) => number;
  /** Whether a single replica decides, in any ring: level `one`. Default: never. */
  readonly usesSingleReplica?: (operation: Operation | undefined) => boolean;
  /** Returns the preference lists of the ring with these members, ascending. */
  readonly createPreferenceLists: (members: readonly number[]) => PreferenceLists;
}

/**
 * An operation succeeds only after a quorum of distinct nodes has replied.
 *
 * - For a write, they noted that they applied the decided version, or that they have a version which includes it.
 * - For a read, they looked up the key, and one of them found the returned value.
 * - All of them are on the preference list that the coordinator used, if the trace has it.
 * - While a change of an agreed ring is pending, they include a quorum of the current ring and one of the future ring.
 * - If the ring changed during the operation, all of them are replicas in one of the rings involved.
 *
 * Sloppy writes and reads from a cache have no guarantee, and are ignored. Requires that the note of a replica precedes
 * its reply, and so the decision.
 */
export function checkQuorumArithmetic(trace: TraceIndex, options: QuorumOptions): Judgement {
  const { requiredReplies, usesSingleReplica = () => false, createPreferenceLists } = options;
  const rings = new RequestRings(trace.adoptedEpochs, createPreferenceLists);
  const findQuorums = (decision: Decision, operation: Operation | undefined): readonly Quorum[] =>
    usesSingleReplica(operation)
      ? [{ replicas: decision.note.replicas, needed: 1 }]
      : rings.findQuorums(decision, requiredReplies(operation));
  let successes = 0;
  let verdict: Verdict<TraceWitness> = holds;
  for (const request of trace.requests.values()) {
    const decision = request.decided.find(({ note }) => note.success);
    if (decision === undefined && request.replied[0]?.event.outcome.kind !== 'ok') continue;
    const operation = request.requested[0]?.event.operation;
    // A cached copy counts for the quorum from which it came; its age is checked by staleness.
    if (operation?.sloppy === true || decision?.note.cached === true) continue;
    successes += 1;
    if (verdict.kind !== 'holds') continue;
    const witness =
      decision === undefined
        ? createMissingDecisionWitness(request)
        : findViolation(request, decision, findQuorums(decision, operation), rings);
    if (witness !== undefined) verdict = broken(witness);
  }
  return { verdict, seen: count(successes, 'success', 'successes') };
}

type Decision = IndexedNote<'operation-decided'>;

function createMissingDecisionWitness({ id, requested, replied }: RequestEvents): TraceWitness {
  return {
    kind: 'ok without a decision',
    why: `operation ${id} was answered with ok, and no coordinator noted a decision`,
    events: [...requested, ...replied].map(({ event }) => event),
  };
}

function findViolation(
  request: RequestEvents,
  decision: Decision,
  quorums: readonly Quorum[],
  rings: RequestRings,
): TraceWitness | undefined {
  const { note, position } = decision;
  const votes = request.judged.filter((judged) => judged.position < position && isVote(judged, decision));
  const voters = [...new Set(votes.map(({ event }) => event.node))];
  const createWitness = (kind: string, why: string): TraceWitness => ({
    kind,
    why: `operation ${request.id} (${note.verb} of ${note.key}) ${why}`,
    events: [...request.requested, ...votes, decision].map(({ event }) => event),
  });
  const contacted = rings.findContactedReplicas(decision, request.requested[0]?.position ?? 0);
  const outsider = voters.find((node) => contacted?.includes(node) === false);
  if (outsider !== undefined) {
    const why = `counted node ${outsider}, which is none of the replicas ${contacted?.join(', ')}`;
    return createWitness('a vote of a node that is no replica', why);
  }
  for (const { replicas, needed } of quorums) {
    const size = voters.filter((node) => replicas?.includes(node) !== false).length;
    if (size >= needed) continue;
    const kind = `a ${note.verb === 'read' ? 'read' : 'write'} without a quorum`;
    return createWitness(kind, `succeeded with ${count(size, 'replica')} of ${needed}`);
  }
  if (note.verb !== 'read' || votes.some((judged) => judged.note.value === note.value)) return undefined;
  return createWitness('a read value that no replica had', `returned '${note.value}', which no replica had`);
}

/** Whether the result of a replica counts for the quorum of a decision. */
function isVote(judged: IndexedNote<'operation-judged'>, { note }: Decision): boolean {
  if (note.verb === 'read') return true;
  if (!judged.note.success) return false;
  const { version } = judged.note;
  // The write was already complete: nodes with a newer version that includes it confirm it. A node that only
  // replied whether the key exists has not applied it.
  if (judged.note.verb === 'read')
    return version !== undefined && note.version !== undefined && compareVersions(version, note.version) > 0;
  return (
    version === undefined ||
    note.version === undefined ||
    formatVersion(version) === formatVersion(note.version)
  );
}
