import type { FaultStretch } from '../band/fault-stretches.ts';
import type { ClusterUpdate, NodeStatus } from './updates.ts';

/**
 * A process that was paused or ended, and how long the other nodes took to notice and to agree again. Times: seconds since
 * 1970.
 */
export interface Fault {
  readonly node: number;
  readonly kind: 'paused' | 'ended';
  readonly at: number;
  /** Whether this page was open when it began. If not, `noticedAt` and `settledAt` are unknown. */
  readonly isWatched: boolean;
  /** When all other nodes suspected or had removed the node; undefined if it came back first. */
  readonly noticedAt: number | undefined;
  readonly backAt: number | undefined;
  /** When all nodes were up again, without suspicions and hints, and saw the same ring. */
  readonly settledAt: number | undefined;
}

/** A fault that began at most this long before the page learned of it counts as watched. */
const MAX_UNWATCHED_SECONDS = 3;

/** The state of the cluster as far as it is known. */
export interface ClusterState {
  readonly update: ClusterUpdate;
  /** By address. */
  readonly statuses: ReadonlyMap<string, NodeStatus>;
}

/** Updates the faults from the state of the cluster. @param faults the previous result @param now in seconds since 1970 @returns the faults of the last hour, newest first */
export function followFaults(faults: readonly Fault[], now: number, state: ClusterState): readonly Fault[] {
  const { update, statuses } = state;
  const isClusterSettled = isSettled(update, statuses);
  return update.faults.map(({ node_id: node, kind, since, until }): Fault => {
    const beganAt = since / 1_000;
    const known = faults.find((fault) => fault.node === node && fault.at === beganAt);
    const isWatched = known?.isWatched ?? now - beganAt < MAX_UNWATCHED_SECONDS;
    const backAt = until === null ? undefined : until / 1_000;
    const isNoticedNow = isWatched && backAt === undefined && isNoticed(node, state);
    const isSettledNow = isWatched && backAt !== undefined && isClusterSettled;
    return {
      node,
      kind,
      at: beganAt,
      isWatched,
      backAt,
      noticedAt: known?.noticedAt ?? (isNoticedNow ? now : undefined),
      settledAt: known?.settledAt ?? (isSettledNow ? now : undefined),
    };
  });
}

const FAULT_WORDS = { paused: 'paused', ended: 'down' } as const;

/** The lengths that the band can have, and the distance of the labels of its axis. Unit: seconds. */
const HOUR_SCALE = { span: 3_600, labelInterval: 600 };
const SCALES = [
  { span: 120, labelInterval: 60 },
  { span: 300, labelInterval: 60 },
  { span: 900, labelInterval: 300 },
];

/** The shortest band that shows all faults from their beginning, an hour at most. */
export function chooseScale(faults: readonly Fault[], now: number): typeof HOUR_SCALE {
  return SCALES.find(({ span }) => faults.every(({ at }) => now - at < span)) ?? HOUR_SCALE;
}

/** Faults that begin and end this close to each other are one stretch: a tenth of the band, and a minute at most. */
const SAME_STRETCH = { share: 0.1, maxSeconds: 60 };

/** The stretches of some faults on the band, oldest first. @param faults newest first @param span the length of the band, in seconds */
export function listStretches(
  faults: readonly Fault[],
  now: number,
  span = HOUR_SCALE.span,
): readonly FaultStretch[] {
  const maxDistance = Math.min(SAME_STRETCH.maxSeconds, span * SAME_STRETCH.share);
  const groups: {
    readonly kind: Fault['kind'];
    readonly from: number;
    to: number;
    readonly nodes: Set<number>;
  }[] = [];
  for (const { node, kind, at, backAt = now } of faults.toReversed()) {
    const group = groups.find(
      (other) =>
        other.kind === kind && at - other.from < maxDistance && Math.abs(backAt - other.to) < maxDistance,
    );
    if (group === undefined) groups.push({ kind, from: at, to: backAt, nodes: new Set([node]) });
    else {
      group.to = Math.max(group.to, backAt);
      group.nodes.add(node);
    }
  }
  return groups.map(({ kind, from, to, nodes }, at) => ({
    at,
    from,
    to,
    text: `${[...nodes]
      .sort((a, b) => a - b)
      .map((node) => `n${node}`)
      .join(' ')} ${FAULT_WORDS[kind]}`,
  }));
}

function isNoticed(node: number, { update, statuses }: ClusterState): boolean {
  const others = update.nodes.filter(({ node_id: id, status }) => id !== node && status === 'online');
  return (
    others.length > 0 &&
    others.every(({ address }) =>
      statuses.get(address)?.members.every((one) => one.node_id !== node || one.status !== 'alive'),
    )
  );
}

function isSettled({ nodes }: ClusterUpdate, statuses: ClusterState['statuses']): boolean {
  const epochs = new Set([...statuses.values()].map(({ epoch }) => epoch?.number));
  return nodes.every(({ address, status }) => {
    const self = statuses.get(address);
    return (
      status === 'online' &&
      self?.epoch?.pending === false &&
      epochs.size === 1 &&
      self.hints === 0 &&
      self.members.length === nodes.length &&
      self.members.every((one) => one.status === 'alive')
    );
  });
}
