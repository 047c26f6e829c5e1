import type { Key } from '../../base/model/ids.ts';
import type { Judgement, TraceWitness } from '../../check/trace/witness.ts';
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
}

/**
 * Checks that at the end of the run, each key is stored on exactly min(N, members) nodes, all with the same
 * version and value. Tombstones count as records until they are purged. Assumes that the cluster had time to
 * settle after the last fault. `checkConvergence` is the weaker form that does not check the number of
 * replicas.
 */
export function checkExactReplicas(
  trace: StoreTrace,
  { replicas, createPreferenceLists }: ReplicaOptions,
): Judgement {
  // Used only once all nodes are known to agree on the members, so any node's list will do.
  const members = trace.finalStates[0]?.members ?? [];
  const expectedCount = Math.min(replicas, members.length);
  const getReplicas = createPreferenceLists(members);
  return checkEachFinalKey(
    trace,
    (key, copies, tombstones) =>
      findSurplusCopy(key, copies) ??
      findWrongReplicaList(key, copies, expectedCount) ??
      // The copies agree on the replicas at this point, so the first list stands for all.
      findMissingCopy(key, copies, copies[0]?.record.replicas ?? [], tombstones) ??
      findDifferingCopies(key, copies) ??
      findWrongPlace(key, copies, getReplicas(key)),
  );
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
