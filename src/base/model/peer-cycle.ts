/**
 * Some periodic tasks of a store node concern every other node. In each of its intervals, such a task turns to a bounded
 * number of them, so an idle node's traffic does not grow with the cluster. A cycle is the time in which each has had a turn.
 */

/** Up to ten nodes, a cycle is one interval. */
export const MAX_PEERS_PER_INTERVAL = 9;

/** Returns how many intervals a cycle takes. */
export function countCycleIntervals(peerCount: number): number {
  return Math.max(1, peerCount / MAX_PEERS_PER_INTERVAL);
}
