import type { FaultInterval } from '../band/fault-intervals.ts';
import type { ClusterUpdate, NodeStatus } from './updates.ts';

/**
 * A pause or exit of a node's process in a live cluster, with the times at which the cluster detected it and
 * recovered. All times are Unix time in seconds.
 */
export interface Fault {
  readonly node: number;
  readonly kind: 'paused' | 'ended';
  readonly beganAt: number;
  /** Whether the page was open when the fault began. If not, `noticedAt` and `settledAt` stay unknown. */
  readonly isWatched: boolean;
  /** When all other nodes had suspected or removed the node; undefined if that has not happened. */
  readonly noticedAt: number | undefined;
  /** When the process was running again. */
  readonly backAt: number | undefined;
  /**
   * When the cluster had fully recovered: all nodes up and on the same ring, with no suspicions or pending
   * hints.
   */
  readonly settledAt: number | undefined;
}

/** A fault counts as observed if the page learned of it within this time. */
const MAX_UNWATCHED_SECONDS = 3;

/** The latest reports from the controller and the nodes. */
export interface ClusterState {
  readonly update: ClusterUpdate;
  /** Node statuses by address. */
  readonly statuses: ReadonlyMap<string, NodeStatus>;
}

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
  const isClusterSettled = isSettled(update, statuses);
  return update.faults.map(({ node_id: node, kind, since: beganAtMs, until: backAtMs }): Fault => {
    const beganAt = beganAtMs / 1_000;
    const previous = previousFaults.find((fault) => fault.node === node && fault.beganAt === beganAt);
    const isWatched = previous?.isWatched ?? now - beganAt < MAX_UNWATCHED_SECONDS;
    const backAt = backAtMs === null ? undefined : backAtMs / 1_000;
    const isNoticedNow = isWatched && backAt === undefined && isNoticed(node, state);
    const isSettledNow = isWatched && backAt !== undefined && isClusterSettled;
    return {
      node,
      kind,
      beganAt,
      isWatched,
      backAt,
      noticedAt: previous?.noticedAt ?? (isNoticedNow ? now : undefined),
      settledAt: previous?.settledAt ?? (isSettledNow ? now : undefined),
    };
  });
}

const FAULT_LABELS = { paused: 'paused', ended: 'down' } as const;

/** Zoom levels of the fault timeline: its length and the interval between axis labels, in seconds. */
const HOUR_SCALE = { span: 3_600, labelInterval: 600 };
const SCALES = [
  { span: 120, labelInterval: 60 },
  { span: 300, labelInterval: 60 },
  { span: 900, labelInterval: 300 },
];

/** Returns the shortest scale that includes the start of every fault, up to one hour. */
export function chooseScale(faults: readonly Fault[], now: number): typeof HOUR_SCALE {
  return SCALES.find(({ span }) => faults.every(({ beganAt }) => now - beganAt < span)) ?? HOUR_SCALE;
}

/**
 * Faults are drawn as one interval if their starts and ends are this close: a tenth of the timeline, but at
 * most a minute.
 */
const MERGE_DISTANCE = { spanFraction: 0.1, maxSeconds: 60 };

/**
 * Converts faults to labeled intervals for the timeline, oldest first, merging nearly simultaneous faults of
 * the same kind.
 * @param faults newest first
 * @param span the length of the timeline in seconds
 */
export function listIntervals(
  faults: readonly Fault[],
  now: number,
  span = HOUR_SCALE.span,
): readonly FaultInterval[] {
  const maxDistance = Math.min(MERGE_DISTANCE.maxSeconds, span * MERGE_DISTANCE.spanFraction);
  const groups: {
    readonly kind: Fault['kind'];
    readonly from: number;
    to: number;
    readonly nodes: Set<number>;
  }[] = [];
  for (const { node, kind, beganAt, backAt = now } of faults.toReversed()) {
    const group = groups.find(
      (candidate) =>
        candidate.kind === kind &&
        beganAt - candidate.from < maxDistance &&
        Math.abs(backAt - candidate.to) < maxDistance,
    );
    if (group === undefined) groups.push({ kind, from: beganAt, to: backAt, nodes: new Set([node]) });
    else {
      group.to = Math.max(group.to, backAt);
      group.nodes.add(node);
    }
  }
  return groups.map(({ kind, from, to, nodes }, index) => {
    const names = [...nodes].sort((a, b) => a - b).map((node) => `n${node}`);
    return { startEvent: index, from, to, text: `${names.join(' ')} ${FAULT_LABELS[kind]}` };
  });
}

/** Returns whether every other online node has stopped considering `node` alive. */
function isNoticed(node: number, { update, statuses }: ClusterState): boolean {
  const otherNodes = update.nodes.filter(({ node_id: id, status }) => id !== node && status === 'online');
  return (
    otherNodes.length > 0 &&
    otherNodes.every(({ address }) =>
      statuses.get(address)?.members.every((member) => member.node_id !== node || member.status !== 'alive'),
    )
  );
}

/** Returns whether all nodes are online in the same epoch, consider each other alive, and hold no hints. */
function isSettled({ nodes }: ClusterUpdate, statuses: ClusterState['statuses']): boolean {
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
