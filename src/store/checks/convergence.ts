import { formatCount } from '../../base/lib/words.ts';
import type { Key, NodeId } from '../../base/model/ids.ts';
import type { Judgement, TraceWitness } from '../../check/trace/witness.ts';
import { broken, holds, undecided, vacuous } from '../../check/verdict.ts';
import { formatVersion } from '../../sim/trace/format/name.ts';
import { type FinalCopy, findCopiesByKey, toFinalStateEvent } from './final-copies.ts';
import { PurgedTombstones } from './purged-tombstones.ts';
import { checkRingAgreement } from './ring-agreement.ts';
import type { StoreTrace } from './store-trace.ts';
import { compareVersions } from './writes.ts';

/**
 * Checks that the store has converged at the end of the run: all live nodes see the same ring, the live
 * replicas of each key have the same version and value, and no other node has the key. A replica may lack a
 * tombstone that it has already purged. `checkExactReplicas` also checks the number of replicas.
 */
export function checkConvergence(trace: StoreTrace): Judgement {
  const liveNodes = new Set(trace.finalStates.map(({ node }) => node));
  let keptCopy: TraceWitness | undefined;
  const judgement = checkEachFinalKey(trace, (key, copies, tombstones) => {
    // Each copy lists the nodes that its holder takes for the key's replicas.
    const replicas = copies.flatMap(({ record }) => record.replicas);
    const liveReplicas = replicas.filter((node) => liveNodes.has(node));
    const surplus = findSurplusCopy(key, copies);
    // A former replica keeps its copy until all new ones have confirmed theirs.
    if (surplus !== undefined && liveReplicas.length === replicas.length) return surplus;
    keptCopy ??= surplus;
    return findMissingCopy(key, copies, liveReplicas, tombstones) ?? findDifferingCopies(key, copies);
  });
  if (judgement.verdict.kind !== 'holds' || keptCopy === undefined) return judgement;
  return { ...judgement, verdict: undecided(`${keptCopy.why}, which it may while one of those is down`) };
}

/** Checks that the live nodes agree on the ring at the end, and then their copies of each key. */
export function checkEachFinalKey(
  trace: StoreTrace,
  findViolation: (
    key: Key,
    copies: readonly FinalCopy[],
    tombstones: PurgedTombstones,
  ) => TraceWitness | undefined,
): Judgement {
  const copiesByKey = findCopiesByKey(trace);
  const seen = formatCount(copiesByKey.size, 'key');
  const ringVerdict = checkRingAgreement(trace).verdict;
  if (ringVerdict.kind !== 'holds') return { verdict: ringVerdict, seen };
  if (copiesByKey.size === 0) return { verdict: vacuous('no live node holds any key'), seen };
  const tombstones = new PurgedTombstones(trace);
  for (const [key, copies] of copiesByKey) {
    const witness = findViolation(key, copies, tombstones);
    if (witness !== undefined) return { verdict: broken(witness), seen };
  }
  return { verdict: holds, seen };
}

/** Returns a witness if a node stores the key without being one of its replicas. */
export function findSurplusCopy(key: Key, copies: readonly FinalCopy[]): TraceWitness | undefined {
  const surplusCopy = copies.find(({ isReplica }) => !isReplica);
  if (surplusCopy === undefined) return undefined;
  const why = `node ${surplusCopy.node} holds ${key} but is not one of its replicas`;
  return createCopyWitness('a surplus copy', why, copies);
}

/** Returns a witness if one of `replicas` lacks the key, and a purged tombstone does not explain that. */
export function findMissingCopy(
  key: Key,
  copies: readonly FinalCopy[],
  replicas: readonly NodeId[],
  tombstones: PurgedTombstones,
): TraceWitness | undefined {
  const replica = replicas.find(
    (node) => !copies.some((copy) => copy.node === node) && !tombstones.explainsMissingKey(key, node, copies),
  );
  if (replica === undefined) return undefined;
  const why = `node ${replica} is a replica of ${key} and does not hold it`;
  return createCopyWitness('a missing copy', why, copies);
}

/** Returns a witness if two replicas differ in version or value. A former replica gets no further writes. */
export function findDifferingCopies(key: Key, allCopies: readonly FinalCopy[]): TraceWitness | undefined {
  const copies = allCopies.filter(({ isReplica }) => isReplica);
  const [firstCopy] = copies;
  if (firstCopy === undefined) return undefined;
  const otherCopy = copies.find(({ record }) => !isSameRecord(firstCopy.record, record));
  if (otherCopy === undefined) return undefined;
  const texts = [firstCopy, otherCopy].map(
    ({ node, record }) => `node ${node} holds ${formatVersion(record.version)}`,
  );
  const order = compareVersions(firstCopy.record.version, otherCopy.record.version);
  const kind = order === 0 ? 'one version with different values' : 'replicas with different versions';
  return createCopyWitness(kind, `for key ${key}, ${texts.join(' and ')}`, [firstCopy, otherCopy]);
}

export function createCopyWitness(kind: string, why: string, copies: readonly FinalCopy[]): TraceWitness {
  return { kind, why, events: copies.map(toFinalStateEvent) };
}

function isSameRecord(a: FinalCopy['record'], b: FinalCopy['record']): boolean {
  return compareVersions(a.version, b.version) === 0 && a.value === b.value;
}
