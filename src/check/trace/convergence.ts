import type { Key, NodeId } from '../../core/ids.ts';
import { count } from '../../lib/words.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds, vacuous } from '../verdict.ts';
import { checkRingAgreement } from './ring-agreement.ts';
import type { Copy } from './survey.ts';
import { findCopiesByKey, toSurveyEvent } from './survey.ts';
import { Tombstones } from './tombstones.ts';
import type { TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';
import { compareVersions, formatVersion } from './writes.ts';

/**
 * Checks that the store has converged at the end of the run: all live nodes see the same ring, the live
 * replicas of each key have the same version and value, and no other node has the key. A replica may lack a
 * tombstone that it has already purged. `checkExactReplicas` also checks the number of replicas.
 */
export function checkConvergence(trace: TraceIndex): Judgement {
  const copies = findCopiesByKey(trace);
  const seen = count(copies.size, 'key');
  const ringVerdict = checkRingAgreement(trace).verdict;
  if (ringVerdict.kind !== 'holds') return { verdict: ringVerdict, seen };
  if (copies.size === 0) return { verdict: vacuous('no live node holds any key'), seen };
  const runningNodes = new Set(trace.surveys.map(({ node }) => node));
  return { verdict: judge(copies, runningNodes, new Tombstones(trace)), seen };
}

function judge(
  copiesByKey: ReadonlyMap<Key, readonly Copy[]>,
  runningNodes: ReadonlySet<NodeId>,
  tombstones: Tombstones,
): Verdict<TraceWitness> {
  for (const [key, copies] of copiesByKey) {
    // Each copy lists the nodes that its holder takes for the key's replicas.
    const listedNodes = copies.flatMap(({ record }) => record.replicas);
    const runningReplicas = listedNodes.filter((node) => runningNodes.has(node));
    const witness =
      findSurplusCopy(key, copies) ??
      findMissingCopy(key, copies, runningReplicas, tombstones) ??
      findDifferingCopies(key, copies);
    if (witness !== undefined) return broken(witness);
  }
  return holds;
}

/** Returns a witness if a node stores the key without being one of its replicas. */
export function findSurplusCopy(key: Key, copies: readonly Copy[]): TraceWitness | undefined {
  const surplusCopy = copies.find(({ isReplica }) => !isReplica);
  return (
    surplusCopy &&
    createCopyWitness(
      'a surplus copy',
      `node ${surplusCopy.node} is no replica of ${key} and holds it`,
      copies,
    )
  );
}

/** Returns a witness if one of `replicas` lacks the key, and a purged tombstone does not explain that. */
export function findMissingCopy(
  key: Key,
  copies: readonly Copy[],
  replicas: readonly NodeId[],
  tombstones: Tombstones,
): TraceWitness | undefined {
  const replica = replicas.find(
    (node) => !copies.some((copy) => copy.node === node) && !tombstones.werePurged(key, node, copies),
  );
  if (replica === undefined) return undefined;
  return createCopyWitness(
    'a missing copy',
    `node ${replica} is a replica of ${key} and does not hold it`,
    copies,
  );
}

/** Returns a witness if two copies differ in version or value. */
export function findDifferingCopies(key: Key, copies: readonly Copy[]): TraceWitness | undefined {
  const [firstCopy] = copies;
  const otherCopy = copies.find(
    ({ record }) => firstCopy !== undefined && !isSameRecord(firstCopy.record, record),
  );
  if (firstCopy === undefined || otherCopy === undefined) return undefined;
  const texts = [firstCopy, otherCopy].map(
    ({ node, record }) => `node ${node} holds ${formatVersion(record.version)}`,
  );
  const order = compareVersions(firstCopy.record.version, otherCopy.record.version);
  const kind = order === 0 ? 'one version with different values' : 'replicas with different versions';
  return createCopyWitness(kind, `of ${key} ${texts.join(', ')}`, [firstCopy, otherCopy]);
}

export function createCopyWitness(kind: string, why: string, copies: readonly Copy[]): TraceWitness {
  return { kind, why, events: copies.map(toSurveyEvent) };
}

function isSameRecord(a: Copy['record'], b: Copy['record']): boolean {
  return compareVersions(a.version, b.version) === 0 && a.value === b.value;
}
