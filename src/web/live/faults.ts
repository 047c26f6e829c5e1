import type { ClusterState, ClusterUpdate } from './updates.ts';

/**
 * A pause or exit of a node's process in a live cluster, with the times at which the cluster detected it and
 * recovered. All times are Unix time in seconds.
 */
export interface Fault {
  readonly node: number;
  /** `ended` means that the process exited. */
  readonly kind: 'paused' | 'ended';
  readonly beganAt: number;
  /** Whether the page has been connected since the fault began. If not, missing times stay unknown. */
  readonly isObserved: boolean;
  /** When all other nodes had suspected or removed the node; undefined if that has not happened. */
  readonly detectedAt: number | undefined;
  /** When the process was running again. */
  readonly resumedAt: number | undefined;
  /** When all nodes were up again and on the same ring, with no suspicions or pending hints. */
  readonly recoveredAt: number | undefined;
}

/** A fault counts as observed if the page learned of it within this time. */
const MAX_OBSERVATION_DELAY_SECONDS = 3;

/**
 * Returns the faults of the last hour, newest first. The controller reports only when a fault began and
 * ended, so detection and recovery times are recorded here, the first time `state` shows them.
 * @param previousFaults the result of the previous call
 */
export function trackFaults(
  previousFaults: readonly Fault[],
  now: number,
  state: ClusterState,
): readonly Fault[] {
  const { update, statuses } = state;
  const isClusterRecovered = isRecovered(update, statuses);
  return update.faults.map(({ node_id: node, kind, since: beganAtMs, until: resumedAtMs }): Fault => {
    const beganAt = beganAtMs / 1_000;
    const previous = previousFaults.find((fault) => fault.node === node && fault.beganAt === beganAt);
    const isObserved = previous?.isObserved ?? now - beganAt < MAX_OBSERVATION_DELAY_SECONDS;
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

/** Returns whether every other online node has stopped considering `node` alive. */
function isDetected(node: number, { update, statuses }: ClusterState): boolean {
  const otherNodes = update.nodes.filter(({ node_id: id, status }) => id !== node && status === 'online');
  return (
    otherNodes.length > 0 &&
    otherNodes.every(({ address }) =>
      statuses.get(address)?.members.every((member) => member.node_id !== node || member.status !== 'alive'),
    )
  );
}

/** Returns whether all nodes are online in the same epoch, consider each other alive, and hold no hints. */
function isRecovered({ nodes }: ClusterUpdate, statuses: ClusterState['statuses']): boolean {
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
