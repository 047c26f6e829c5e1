import { seesAlive } from './card.ts';
import type { ClusterState, NodeFault } from './updates.ts';

/**
 * A fault of a node in a live cluster, with the times at which the cluster detected it and
 * recovered. All times are Unix time in seconds.
 */
export interface Fault {
  readonly node: number;
  readonly kind: NodeFault['kind'];
  readonly beganAt: number;
  /** Whether the page has been connected since the fault began. If not, missing times stay unknown. */
  readonly isObserved: boolean;
  /** When all other nodes had suspected or removed the node; undefined if that has not happened. */
  readonly detectedAt: number | undefined;
  /** When the node was back, replaced or removed. */
  readonly resumedAt: number | undefined;
  /** When all nodes were up again and on the same ring, with no suspicions or pending hints. */
  readonly recoveredAt: number | undefined;
}

export const FAULT_LABELS = { paused: 'paused', silent: 'not replying', ended: 'down' } as const;

/**
 * Returns the faults of the last hour, newest first. The controller reports only when a fault began and
 * ended, so detection and recovery times are recorded here, the first time `state` shows them.
 * @param previousFaults the result of the previous call
 * @param connectedAt since when the page has been connected
 */
export function trackFaults(
  previousFaults: readonly Fault[],
  now: number,
  state: ClusterState,
  connectedAt: number,
): readonly Fault[] {
  const isClusterRecovered = isRecovered(state);
  return state.update.faults.map(({ node_id: node, kind, since: beganAtMs, until: resumedAtMs }): Fault => {
    const beganAt = beganAtMs / 1_000;
    const previous = previousFaults.find((fault) => fault.node === node && fault.beganAt === beganAt);
    const isObserved = previous?.isObserved ?? beganAt >= connectedAt;
    const resumedAt = resumedAtMs === null ? undefined : resumedAtMs / 1_000;
    const isDetectedNow = isObserved && resumedAt === undefined && isDetected(node, state);
    const isRecoveredNow = isObserved && resumedAt !== undefined && isClusterRecovered;
    return {
      node,
      kind,
      beganAt,
      isObserved,
      resumedAt,
      detectedAt: previous?.detectedAt ?? (isDetectedNow ? now : undefined),
      recoveredAt: previous?.recoveredAt ?? (isRecoveredNow ? now : undefined),
    };
  });
}

/** Returns whether every other node that answers has stopped considering `node` alive. */
function isDetected(node: number, { statuses }: ClusterState): boolean {
  const others = [...statuses.values()].filter(({ node_id: id }) => id !== node);
  return others.length > 0 && !others.some((status) => seesAlive(status, node));
}

/** Returns whether all nodes are online in the same epoch, consider each other alive, and hold no hints. */
function isRecovered({ update: { nodes }, statuses }: ClusterState): boolean {
  const epochs = new Set([...statuses.values()].map(({ epoch }) => epoch?.number));
  return nodes.every(({ address, status }) => {
    const nodeStatus = statuses.get(address);
    return (
      status === 'online' &&
      nodeStatus?.epoch?.pending === false &&
      epochs.size === 1 &&
      nodeStatus.hints === 0 &&
      nodeStatus.members.length === nodes.length &&
      nodeStatus.members.every((member) => member.status === 'alive')
    );
  });
}
