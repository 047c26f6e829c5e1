import type { Key } from '../../core/ids.ts';
import { count } from '../../lib/words.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds, vacuous } from '../verdict.ts';
import { createCopyWitness, findDifferingCopies, findMissingCopy, findSurplusCopy } from './convergence.ts';
import { checkRingAgreement } from './ring-agreement.ts';
import type { Copy } from './survey.ts';
import { findCopiesByKey } from './survey.ts';
import { Tombstones } from './tombstones.ts';
import type { TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';

export interface ReplicaOptions {
  /** The replication factor, N. */
  readonly replicas: number;
}

/**
 * Checks that at the end of the run, each key is stored on exactly min(N, members) nodes, all with the same
 * version and value. Tombstones count as records until they are purged. Assumes that the cluster had time to
 * settle after the last fault. `checkConvergence` is the weaker form that does not check the number of
 * replicas.
 */
export function checkExactReplicas(trace: TraceIndex, { replicas }: ReplicaOptions): Judgement {
  const copies = findCopiesByKey(trace);
  const ringVerdict = checkRingAgreement(trace).verdict;
  const seen = count(copies.size, 'key');
  if (ringVerdict.kind !== 'holds') return { verdict: ringVerdict, seen };
  if (copies.size === 0) return { verdict: vacuous('no live node holds any key'), seen };
  // All nodes agree on the members at this point, so any survey will do.
  const expectedCount = Math.min(replicas, trace.surveys[0]?.members.length ?? 0);
  return { verdict: judge(copies, expectedCount, new Tombstones(trace)), seen };
}

function judge(
  copiesByKey: ReadonlyMap<Key, readonly Copy[]>,
  expectedCount: number,
  tombstones: Tombstones,
): Verdict<TraceWitness> {
  for (const [key, copies] of copiesByKey) {
    const witness =
      findSurplusCopy(key, copies) ??
      findWrongPreferenceList(key, copies, expectedCount) ??
      // The copies agree on the replicas at this point, so the first list stands for all.
      findMissingCopy(key, copies, copies[0]?.record.replicas ?? [], tombstones) ??
      findDifferingCopies(key, copies);
    if (witness !== undefined) return broken(witness);
  }
  return holds;
}

/**
 * Returns a witness if the nodes that store a key disagree on its replicas, or list the wrong number of
 * replicas.
 */
function findWrongPreferenceList(
  key: Key,
  copies: readonly Copy[],
  expectedCount: number,
): TraceWitness | undefined {
  if (new Set(copies.map(({ record }) => record.replicas.join())).size > 1)
    return createCopyWitness(
      'preference lists that differ',
      `the holders of ${key} disagree on its replicas`,
      copies,
    );
  const { length } = copies[0]?.record.replicas ?? [];
  if (length === expectedCount) return undefined;
  return createCopyWitness(
    'a list of the wrong length',
    `${key} has ${length} of ${expectedCount} replicas`,
    copies,
  );
}
