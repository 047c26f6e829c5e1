import { formatCount } from '../../base/lib/words.ts';
import type { Operation } from '../../base/model/operation.ts';
import type { IndexedNote } from '../../check/trace/trace-index.ts';
import { listRequestAndReply } from '../../check/trace/trace-index.ts';
import type { Judgement, TraceWitness } from '../../check/trace/witness.ts';
import { broken, holds, type Verdict, vacuous } from '../../check/verdict.ts';
import type { CreatePreferenceLists } from './preference-lists.ts';
import { type Quorum, RequiredReplicas } from './required-replicas.ts';
import type { Decision, StoreRequest, StoreTrace } from './store-trace.ts';
import { compareVersions } from './writes.ts';

export interface QuorumOptions {
  /** Returns how many distinct replicas must reply before the coordinator may report success. */
  readonly requiredReplies: (operation: Operation | undefined) => number;
  /** Returns true if one replica suffices even during a ring change, as at level `one`. Defaults to false. */
  readonly usesSingleReplica?: (operation: Operation | undefined) => boolean;
  readonly createPreferenceLists: CreatePreferenceLists;
}

/**
 * Checks that every successful operation was backed by a quorum of distinct replicas, called voters here.
 *
 * - For a write, each voter applied the decided version or already had a newer version that includes it.
 * - For a read, each voter looked up the key, and at least one of them had the returned value.
 * - Every voter is a replica of the key in a ring that the coordinator used during the operation.
 * - While a ring change is pending, the voters form a quorum in both the current and the target ring.
 *
 * Sloppy-quorum writes and cached reads promise no quorum and are skipped. Relies on each replica recording
 * its result in the trace before it replies.
 */
export function checkQuorumArithmetic(trace: StoreTrace, options: QuorumOptions): Judgement {
  const { requiredReplies, usesSingleReplica = () => false, createPreferenceLists } = options;
  const required = new RequiredReplicas(trace.adoptedEpochs, createPreferenceLists);
  const findQuorums = (decision: Decision, operation: Operation | undefined): readonly Quorum[] =>
    usesSingleReplica(operation)
      ? [{ replicas: decision.note.replicas, needed: 1 }]
      : required.findQuorums(decision, requiredReplies(operation));
  let successCount = 0;
  let verdict: Verdict<TraceWitness> = holds;
  for (const request of trace.requests.values()) {
    const decision = request.decided.find(({ note }) => note.success);
    if (decision === undefined && request.replied[0]?.event.outcome.kind !== 'ok') continue;
    const operation = request.requested[0]?.event.operation;
    // A cached read relies on an earlier quorum. `checkStaleness` checks its age.
    if (operation?.sloppy === true || decision?.note.cached === true) continue;
    successCount += 1;
    if (verdict.kind !== 'holds') continue;
    const witness =
      decision === undefined
        ? createMissingDecisionWitness(request)
        : findViolation(request, decision, findQuorums(decision, operation), required);
    if (witness !== undefined) verdict = broken(witness);
  }
  if (successCount === 0) verdict = vacuous('no operation succeeded with a quorum');
  return { verdict, seen: formatCount(successCount, 'success', 'successes') };
}

function createMissingDecisionWitness(request: StoreRequest): TraceWitness {
  const why = `operation ${request.id} was answered with ok, and no coordinator noted a decision`;
  return { kind: 'ok without a decision', why, events: listRequestAndReply(request) };
}

/** Checks that all voters are replicas, that each quorum has enough, and that one had the value read. */
function findViolation(
  request: StoreRequest,
  decision: Decision,
  quorums: readonly Quorum[],
  required: RequiredReplicas,
): TraceWitness | undefined {
  const { note, position } = decision;
  const votes = request.replicaResults.filter(
    (replicaResult) => replicaResult.position < position && isVote(replicaResult, decision),
  );
  const voters = [...new Set(votes.map(({ event }) => event.node))];
  const createWitness = (kind: string, why: string): TraceWitness => ({
    kind,
    why: `operation ${request.id} (${note.verb} of ${note.key}) ${why}`,
    events: [...request.requested, ...votes, decision, ...request.replied].map(({ event }) => event),
  });
  const contactedReplicas = required.findContactedReplicas(decision, request.requested[0]?.position ?? 0);
  const outsider = voters.find((node) => !mayInclude(contactedReplicas, node));
  if (outsider !== undefined) {
    const why = `counted node ${outsider}, which is none of the replicas ${contactedReplicas?.join(', ')}`;
    return createWitness('a vote of a node that is no replica', why);
  }
  for (const { replicas, needed } of quorums) {
    const voteCount = voters.filter((node) => mayInclude(replicas, node)).length;
    if (voteCount >= needed) continue;
    const kind = `a ${note.verb === 'read' ? 'read' : 'write'} without a quorum`;
    return createWitness(kind, `succeeded with ${formatCount(voteCount, 'replica')} of ${needed} required`);
  }
  if (note.verb !== 'read' || votes.some((vote) => vote.note.value === note.value)) return undefined;
  return createWitness('a read value that no replica had', `returned '${note.value}', which no replica had`);
}

/** The replicas are undefined if the trace does not record them. Any node may then be one. */
function mayInclude(replicas: Quorum['replicas'], node: number): boolean {
  return replicas === undefined || replicas.includes(node);
}

/** Returns true if a replica's result counts toward the quorum of the decision. */
function isVote(replicaResult: IndexedNote<'operation-judged'>, { note }: Decision): boolean {
  if (note.verb === 'read') return true;
  if (!replicaResult.note.success) return false;
  const { version } = replicaResult.note;
  // A replica that only read the key confirms a write only by a newer version, which includes that write.
  if (replicaResult.note.verb === 'read')
    return version !== undefined && note.version !== undefined && compareVersions(version, note.version) > 0;
  // If either note lacks a version, there is nothing to compare, so the vote counts.
  return version === undefined || note.version === undefined || compareVersions(version, note.version) === 0;
}
