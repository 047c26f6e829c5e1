import { list } from '../../lib/words.ts';
import type { NodeCard } from './card.ts';
import type { ControllerResponse } from './controller-client.ts';
import { describeFailure } from './controller-client.ts';

/** What the live cluster page knows about the keys and the nodes that store them. */
export interface ClusterKeys {
  readonly cards: readonly NodeCard[];
  /** Ring owners that are permanently gone, for example after a restart without their disk. */
  readonly lostNodes: readonly number[];
  /** The replication factor. */
  readonly replicaCount: number;
  /** Undefined until the keys have been listed. */
  readonly keys: readonly string[] | undefined;
  /** Whether `keys` covers only the nodes that respond. */
  readonly isPartial?: boolean;
  /** The replicas of each key, as far as they are known. */
  readonly replicasByKey: ReadonlyMap<string, readonly number[]>;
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

/**
 * Builds the headline of the live cluster page: one sentence on whether all keys are safe and readable. A key
 * is readable while a majority of its replicas responds.
 */
export function describeSafety(cluster: ClusterKeys): Safety {
  const { cards, lostNodes, replicaCount, keys, isPartial = false, replicasByKey } = cluster;
  const unresponsive = findUnresponsiveNodes(cards);
  const unavailable = [...lostNodes, ...unresponsive];
  if (cards.length === 0) return { text: 'Looking for the cluster …', state: 'unknown' };
  if (unresponsive.length === cards.length)
    return { text: 'Nothing can be read: no node replies', state: 'unreadable' };
  // A cluster with fewer nodes than the replication factor has one replica per node.
  const spareReplicas = countSpareReplicas(Math.min(replicaCount, cards.length + lostNodes.length));
  const reason = describeOutage(lostNodes, unresponsive);
  if (keys === undefined)
    return { text: unavailable.length === 0 ? 'Every node replies' : reason, state: 'unknown' };
  // Only keys whose replicas are known can be judged.
  const locatedKeys = keys.filter((key) => replicasByKey.has(key));
  const unreadableKeys = locatedKeys.filter(
    (key) => countUnavailable(replicasByKey.get(key), unavailable) > spareReplicas,
  );
  const [firstUnreadable] = unreadableKeys;
  if (firstUnreadable !== undefined) {
    const subject =
      unreadableKeys.length === 1
        ? firstUnreadable
        : `${unreadableKeys.length} of ${locatedKeys.length} keys`;
    return { text: `${subject} cannot be read: ${reason}`, state: 'unreadable' };
  }
  // With this many nodes out, any key that was not judged may have lost its majority.
  if (unavailable.length > spareReplicas && (isPartial || locatedKeys.length < keys.length))
    return { text: `Some keys may not be readable: ${reason}`, state: 'degraded' };
  if (keys.length === 0)
    return unavailable.length === 0
      ? { text: 'Every node replies, and there are no keys yet', state: 'safe' }
      : { text: reason, state: 'degraded' };
  const subject = keys.length === 1 ? `${keys[0]} is` : `All ${keys.length} keys are`;
  return unavailable.length === 0
    ? { text: `${subject} safe`, state: 'safe' }
    : { text: `${subject} readable, though ${reason}`, state: 'degraded' };
}

function describeOutage(lostNodes: readonly number[], unresponsive: readonly number[]): string {
  const clauses: string[] = [];
  if (lostNodes.length > 0)
    clauses.push(`${formatNodeList(lostNodes)} ${lostNodes.length === 1 ? 'is' : 'are'} lost`);
  if (unresponsive.length > 0)
    clauses.push(`${formatNodeList(unresponsive)} ${unresponsive.length === 1 ? 'does' : 'do'} not reply`);
  return clauses.join(', and ');
}

/**
 * Builds the line below the headline: whether data may be lost, and when it will be readable again. Returns
 * '' if all is well.
 */
export function describeOutlook(cluster: ClusterKeys): string {
  const { cards, lostNodes, replicaCount } = cluster;
  if (lostNodes.length > 0) return `Writes that only ${formatNodeList(lostNodes)} had may be lost.`;
  const unresponsive = findUnresponsiveNodes(cards);
  if (unresponsive.length === 0) return '';
  if (unresponsive.length <= countSpareReplicas(Math.min(replicaCount, cards.length)))
    return 'Nothing is known to be lost.';
  const verb = unresponsive.length === 1 ? 'replies' : 'reply';
  return `Nothing is known to be lost. What cannot be read now is readable again when ${formatNodeList(unresponsive)} ${verb}.`;
}

/**
 * Explains a failed request for a key. The server's error lists every possible cause, so a more specific
 * message is used when the page knows that a majority of the replicas is unresponsive.
 */
export function describeKeyFailure(
  response: ControllerResponse,
  replicas: readonly number[],
  cards: readonly NodeCard[],
): string {
  const unresponsive = findUnresponsiveNodes(cards).filter((node) => replicas.includes(node));
  const outcome = /"outcome":"(failed|unknown)"/.exec(response.text)?.[1];
  if (outcome === undefined || unresponsive.length <= Math.max(0, countSpareReplicas(replicas.length)))
    return describeFailure(response);
  const effect = outcome === 'failed' ? 'nothing was changed' : 'it may still take effect';
  return `it needs a majority of the ${replicas.length} replicas, and got no reply from ${formatNodeList(unresponsive)}; ${effect}; retry when they are back`;
}

function findUnresponsiveNodes(cards: readonly NodeCard[]): readonly number[] {
  return cards.flatMap(({ node, nodeState }) => (nodeState === 'up' || node === undefined ? [] : [node]));
}

function countUnavailable(replicas: readonly number[] = [], unavailable: readonly number[]): number {
  return replicas.filter((node) => unavailable.includes(node)).length;
}

/** Formats node IDs as a sorted list, such as `n2 and n3`. */
export function formatNodeList(nodes: readonly number[]): string {
  return list([...nodes].sort((a, b) => a - b).map((node) => `n${node}`));
}
