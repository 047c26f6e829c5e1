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
 * At the end, all running replicas of each key have the same version and value, no other node has the key, and
 * all running nodes see the same ring. A tombstone may be missing if it was purged already. The number of
 * replicas is not checked: see `exact-replicas.ts`.
 */
export function checkConvergence(trace: TraceIndex): Judgement {
  const copies = findCopiesByKey(trace);
  const seen = count(copies.size, 'key');
  const agreed = checkRingAgreement(trace).verdict;
  if (agreed.kind !== 'holds') return { verdict: agreed, seen };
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

/** The witness of a copy at a node that is not a replica of its key. */
export function findSurplusCopy(key: Key, copies: readonly Copy[]): TraceWitness | undefined {
  const surplus = copies.find(({ isReplica }) => !isReplica);
  return (
    surplus &&
    createCopyWitness('a surplus copy', `node ${surplus.node} is no replica of ${key} and holds it`, copies)
  );
}

/** The witness of one of these replicas that has no copy, and did not purge it as a tombstone. */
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

/** The witness of copies that differ in version or value. */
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
