import type { Key, NodeId } from '../../base/model/ids.ts';
import { FaultTimeline } from '../../check/trace/fault-timeline.ts';
import type { Judgement, TraceWitness } from '../../check/trace/witness.ts';
import { undecided } from '../../check/verdict.ts';
import { readFaultChange } from '../../sim/trace/fault-periods.ts';
import {
  checkEachFinalKey,
  createCopyWitness,
  findDifferingCopies,
  findMissingCopy,
  findSurplusCopy,
} from './convergence.ts';
import type { FinalCopy } from './final-copies.ts';
import type { CreatePreferenceLists } from './preference-lists.ts';
import type { StoreTrace } from './store-trace.ts';

export interface ReplicaOptions {
  /** The replication factor, N. */
  readonly replicas: number;
  /** Must not use the node's ring, whose result it checks. */
  readonly createPreferenceLists: CreatePreferenceLists;
  /** Says why crashed nodes may still be in the ring, given how long each has been down. By default they may not. */
  readonly explainRepairDelay?: (
    ringSize: number,
    downTicks: readonly number[],
    calmTicks: number,
  ) => string | undefined;
}

/**
 * Checks that at the end of the run, each key is stored on exactly min(N, members) nodes, all with the same
 * version and value. Tombstones count as records until they are purged. Assumes that the cluster had time to
 * settle after the last fault. `checkConvergence` is the weaker form that does not check the number of
 * replicas.
 */
export function checkExactReplicas(
  trace: StoreTrace,
  { replicas, createPreferenceLists, explainRepairDelay }: ReplicaOptions,
): Judgement {
  // Used only once all nodes are known to agree on the members, so any node's list will do.
  const members = trace.finalStates[0]?.members ?? [];
  const expectedCount = Math.min(replicas, members.length);
  const getReplicas = createPreferenceLists(members);
  const downTicks = listDownTicks(trace, members);
  const lastFault = trace.faultAndMemberEvents.findLast(({ event }) => readFaultChange(event) !== undefined);
  const calmTicks = trace.lastTick - (lastFault?.event.tick ?? 0);
  const delay = explainRepairDelay?.(members.length, [...downTicks.values()], calmTicks);
  let isRepairAwaited = false;
  const judgement = checkEachFinalKey(trace, (key, copies, tombstones) => {
    // `findWrongReplicaList` makes sure that the copies agree on the replicas, so the first list stands for all.
    const listed = copies[0]?.record.replicas ?? [];
    const live = listed.filter((node) => !downTicks.has(node));
    const down = listed.find((node) => downTicks.has(node));
    isRepairAwaited ||= down !== undefined;
    return (
      // A former replica keeps its copy until all new ones have confirmed theirs.
      (down === undefined ? findSurplusCopy(key, copies) : undefined) ??
      findWrongReplicaList(key, copies, expectedCount) ??
      findMissingCopy(key, copies, live, tombstones) ??
      findDifferingCopies(key, copies) ??
      findWrongPlace(key, copies, getReplicas(key)) ??
      (down === undefined || delay !== undefined ? undefined : reportLateRepair(key, copies, down))
    );
  });
  if (judgement.verdict.kind !== 'holds' || !isRepairAwaited) return judgement;
  return { ...judgement, verdict: undecided(`the run ends before the repair, since ${delay}`) };
}

/** Returns for how long each of the members that are down at the end has been so. */
function listDownTicks(trace: StoreTrace, members: readonly number[]): ReadonlyMap<number, number> {
  const timeline = new FaultTimeline(trace);
  return new Map(
    members.flatMap((node) => {
      const outage = timeline
        .faultsOf(node as NodeId)
        .find(({ kind, to }) => kind === 'down' && to === Infinity);
      return outage === undefined ? [] : [[node, trace.lastTick - outage.from]];
    }),
  );
}

function reportLateRepair(key: Key, copies: readonly FinalCopy[], down: NodeId): TraceWitness {
  const why = `no node has taken over ${key} from the crashed node ${down}, although the repair is overdue`;
  return createCopyWitness('a missing copy', why, copies);
}

/** Returns a witness if the nodes that store a key disagree on its replicas, or list too many or too few. */
function findWrongReplicaList(
  key: Key,
  copies: readonly FinalCopy[],
  expectedCount: number,
): TraceWitness | undefined {
  if (new Set(copies.map(({ record }) => record.replicas.join())).size > 1) {
    const why = `the holders of ${key} disagree on its replicas`;
    return createCopyWitness('preference lists that differ', why, copies);
  }
  const { length } = copies[0]?.record.replicas ?? [];
  if (length === expectedCount) return undefined;
  const why = `${key} has ${length} of ${expectedCount} replicas`;
  return createCopyWitness('a list of the wrong length', why, copies);
}

/** Returns a witness if the holders agree on other replicas than the definition of the ring gives. */
function findWrongPlace(
  key: Key,
  copies: readonly FinalCopy[],
  expected: readonly number[],
): TraceWitness | undefined {
  const [listed, wanted] = [copies[0]?.record.replicas.join(', '), expected.join(', ')];
  if (listed === wanted) return undefined;
  const why = `${key} belongs on the nodes [${wanted}], but its holders take [${listed}] for its replicas`;
  return createCopyWitness('a key on the wrong nodes', why, copies);
}
