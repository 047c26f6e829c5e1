import { list } from '../../lib/words.ts';
import type { Card } from './card.ts';
import type { Answer } from './controller-client.ts';
import { describeFailure } from './controller-client.ts';

/** The keys of a cluster and the nodes that store them, as far as the page knows. */
export interface ClusterKeys {
  readonly cards: readonly Card[];
  /** Owners of the ring whose process is gone for good, such as after a restart without a disk. */
  readonly lostNodes: readonly number[];
  /** How many replicas each key has. */
  readonly replicaCount: number;
  /** undefined until they are listed. */
  readonly keys: readonly string[] | undefined;
  /** Whether `keys` has only the keys of the nodes that reply. */
  readonly isPartial?: boolean;
  /** The replicas of each key, as far as they are known. */
  readonly places: ReadonlyMap<string, readonly number[]>;
}

/** The answer to "is my data safe?". */
export interface Safety {
  readonly text: string;
  readonly state: 'safe' | 'degraded' | 'unreadable' | 'unknown';
}

/** How many replicas of a key can be lost while a majority remains. */
export function countSpareReplicas(replicaCount: number): number {
  return replicaCount - (Math.floor(replicaCount / 2) + 1);
}

/** Says in a sentence whether the data of a cluster is safe, and can be read. */
export function describeSafety(cluster: ClusterKeys): Safety {
  const { cards, lostNodes, replicaCount, keys, isPartial = false, places } = cluster;
  const silent = findSilentNodes(cards);
  const missing = [...lostNodes, ...silent];
  if (cards.length === 0) return { text: 'Looking for the cluster …', state: 'unknown' };
  if (silent.length === cards.length)
    return { text: 'Nothing can be read: no node replies', state: 'unreadable' };
  const spareReplicas = countSpareReplicas(Math.min(replicaCount, cards.length + lostNodes.length));
  const reason = [
    ...(lostNodes.length === 0
      ? []
      : [`${listNodes(lostNodes)} ${lostNodes.length === 1 ? 'is' : 'are'} lost`]),
    ...(silent.length === 0 ? [] : [`${listNodes(silent)} ${silent.length === 1 ? 'does' : 'do'} not reply`]),
  ].join(', and ');
  if (keys === undefined)
    return { text: missing.length === 0 ? 'Every node replies' : reason, state: 'unknown' };
  const placedKeys = keys.filter((key) => places.has(key));
  const unreadableKeys = placedKeys.filter((key) => countMissing(places.get(key), missing) > spareReplicas);
  const [first] = unreadableKeys;
  if (first !== undefined) {
    const what =
      unreadableKeys.length === 1 ? first : `${unreadableKeys.length} of ${placedKeys.length} keys`;
    return { text: `${what} cannot be read: ${reason}`, state: 'unreadable' };
  }
  if (missing.length > spareReplicas && (isPartial || placedKeys.length < keys.length))
    return { text: `Some keys may not be readable: ${reason}`, state: 'degraded' };
  if (keys.length === 0)
    return missing.length === 0
      ? { text: 'Every node replies, and there are no keys yet', state: 'safe' }
      : { text: reason, state: 'degraded' };
  const all = keys.length === 1 ? `${keys[0]} is` : `All ${keys.length} keys are`;
  return missing.length === 0
    ? { text: `${all} safe`, state: 'safe' }
    : { text: `${all} readable, though ${reason}`, state: 'degraded' };
}

/** Says whether data is lost, and when it can be read again. @returns '' while every node replies */
export function describeOutlook(cluster: ClusterKeys): string {
  const { cards, lostNodes, replicaCount } = cluster;
  if (lostNodes.length > 0) return `Writes that only ${listNodes(lostNodes)} had may be lost.`;
  const silent = findSilentNodes(cards);
  if (silent.length === 0) return '';
  if (silent.length <= countSpareReplicas(Math.min(replicaCount, cards.length)))
    return 'Nothing is known to be lost.';
  return `Nothing is known to be lost. What cannot be read now is readable again when ${listNodes(silent)} ${silent.length === 1 ? 'replies' : 'reply'}.`;
}

/**
 * Explains a failed request for a key. The node that coordinated it lists all possible causes; the page knows whether a
 * majority of the replicas is missing.
 */
export function describeKeyFailure(
  answer: Answer,
  replicas: readonly number[],
  cards: readonly Card[],
): string {
  const silent = findSilentNodes(cards).filter((node) => replicas.includes(node));
  const outcome = /"outcome":"(failed|unknown)"/.exec(answer.text)?.[1];
  if (outcome === undefined || silent.length <= Math.max(0, countSpareReplicas(replicas.length)))
    return describeFailure(answer);
  const effect = outcome === 'failed' ? 'nothing was changed' : 'it may still take effect';
  return `it needs a majority of the ${replicas.length} replicas, and got no reply from ${listNodes(silent)}; ${effect}; retry when they are back`;
}

function findSilentNodes(cards: readonly Card[]): readonly number[] {
  return cards.flatMap(({ node, life }) => (life === 'up' || node === undefined ? [] : [node]));
}

function countMissing(replicas: readonly number[] = [], missing: readonly number[]): number {
  return replicas.filter((node) => missing.includes(node)).length;
}

/** `n2 and n3`. */
export function listNodes(nodes: readonly number[]): string {
  return list([...nodes].sort((a, b) => a - b).map((node) => `n${node}`));
}
