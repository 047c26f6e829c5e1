import { joinWithAnd } from '../../base/lib/words.ts';
import type { NodeCard } from './card.ts';
import { type ControllerResponse, describeFailure } from './controller-client.ts';

/** What the live cluster page knows about the keys and the nodes that store them. */
export interface ClusterSnapshot {
  /** The state of each node's process. */
  readonly nodes: readonly NodeCard[];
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
export function describeSafety(cluster: ClusterSnapshot): Safety {
  const { nodes, lostNodes, replicaCount, keys, isPartial = false, replicasByKey } = cluster;
  if (nodes.length === 0) return { text: 'Looking for the cluster …', state: 'unknown' };
  const unresponsive = findUnresponsiveNodes(nodes);
  if (unresponsive.length === nodes.length)
    return { text: 'Nothing can be read: no node replies', state: 'unreadable' };
  const lostOrUnresponsive = [...lostNodes, ...unresponsive];
  const outage = describeOutage(lostNodes, unresponsive);
  if (keys === undefined) return { text: outage ?? 'Every node replies', state: 'unknown' };
  // A cluster with fewer nodes than the replication factor has one replica per node.
  const spareCount = countSpareReplicas(Math.min(replicaCount, nodes.length + lostNodes.length));
  // Only keys whose replicas are known can be judged.
  const locatedKeys = keys.filter((key) => replicasByKey.has(key));
  const unreadableKeys = locatedKeys.filter(
    (key) => countAmong(replicasByKey.get(key), lostOrUnresponsive) > spareCount,
  );
  if (unreadableKeys.length > 0) {
    const subject =
      unreadableKeys.length === 1
        ? unreadableKeys[0]
        : `${unreadableKeys.length} of ${locatedKeys.length} keys`;
    return { text: `${subject} cannot be read: ${outage}`, state: 'unreadable' };
  }
  // With this many nodes out, any key that was not judged may have lost its majority.
  if (lostOrUnresponsive.length > spareCount && (isPartial || locatedKeys.length < keys.length))
    return { text: `Some keys may not be readable: ${outage}`, state: 'degraded' };
  return { text: describeReadableKeys(keys, outage), state: outage === undefined ? 'safe' : 'degraded' };
}

function describeReadableKeys(keys: readonly string[], outage: string | undefined): string {
  if (keys.length === 0) return outage ?? 'Every node replies, and there are no keys yet';
  const subject = keys.length === 1 ? `${keys[0]} is` : `All ${keys.length} keys are`;
  return outage === undefined ? `${subject} safe` : `${subject} readable, though ${outage}`;
}

/** Returns undefined if all nodes reply. */
function describeOutage(lostNodes: readonly number[], unresponsive: readonly number[]): string | undefined {
  const clauses: string[] = [];
  if (lostNodes.length > 0)
    clauses.push(`${formatNodeList(lostNodes)} ${lostNodes.length === 1 ? 'is' : 'are'} lost`);
  if (unresponsive.length > 0)
    clauses.push(`${formatNodeList(unresponsive)} ${unresponsive.length === 1 ? 'does' : 'do'} not reply`);
  return clauses.length === 0 ? undefined : clauses.join(', and ');
}

/** Builds the line below the headline: whether data may be lost, and when it is readable again; or ''. */
export function describeOutlook(cluster: ClusterSnapshot): string {
  const { nodes, lostNodes, replicaCount } = cluster;
  if (lostNodes.length > 0) return `Writes that only ${formatNodeList(lostNodes)} had may be lost.`;
  const unresponsive = findUnresponsiveNodes(nodes);
  if (unresponsive.length === 0) return '';
  if (unresponsive.length <= countSpareReplicas(Math.min(replicaCount, nodes.length)))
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
  nodes: readonly NodeCard[],
): string {
  const unresponsive = findUnresponsiveNodes(nodes).filter((node) => replicas.includes(node));
  // A pattern instead of `JSON.parse`, because the body is empty if the request got no response.
  const outcome = /"outcome":"(failed|unknown)"/.exec(response.text)?.[1];
  if (outcome === undefined || unresponsive.length <= Math.max(0, countSpareReplicas(replicas.length)))
    return describeFailure(response);
  const effect = outcome === 'failed' ? 'nothing was changed' : 'it may still take effect';
  return `it needs a majority of the ${replicas.length} replicas, and got no reply from ${formatNodeList(unresponsive)}; ${effect}; retry when they are back`;
}

function findUnresponsiveNodes(nodes: readonly NodeCard[]): readonly number[] {
  return nodes.flatMap(({ node, nodeState }) => (nodeState === 'up' || node === undefined ? [] : [node]));
}

function countAmong(replicas: readonly number[] = [], nodeIds: readonly number[]): number {
  return replicas.filter((node) => nodeIds.includes(node)).length;
}

/** Formats node IDs as a sorted list, such as `n2 and n3`. */
export function formatNodeList(nodes: readonly number[]): string {
  return joinWithAnd([...nodes].sort((a, b) => a - b).map((node) => `n${node}`));
}
