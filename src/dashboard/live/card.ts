import type { ClusterUpdate, NodeStatus } from './updates.ts';

/** The state of a node for its card and for the ring. */
export interface Card {
  /** undefined until its first start is complete. */
  readonly node: number | undefined;
  readonly address: string;
  readonly pid: number | undefined;
  readonly starts: number;
  /** `gone`: its process has ended, possibly a moment ago. */
  readonly life: 'up' | 'paused' | 'gone' | 'starting';
  /** The node's role in the ring; undefined if it has none. */
  readonly part: 'owner' | 'joining' | 'leaving' | undefined;
  /** The share of the ring that it owns, 0 … 1. */
  readonly share: number | undefined;
  /** Its latest status. */
  readonly self: NodeStatus | undefined;
  /** The nodes that suspect this owner, or have removed it. */
  readonly suspectedBy: readonly number[];
  /** Whether another node knows a newer epoch of the ring. */
  readonly isBehind: boolean;
}

/**
 * Combines what the controller and the nodes report.
 * @param statuses by address
 * @param recentlyEnded addresses whose process ended a moment ago
 */
export function createCards(
  { nodes, ring }: ClusterUpdate,
  statuses: ReadonlyMap<string, NodeStatus>,
  recentlyEnded: ReadonlySet<string>,
): readonly Card[] {
  const newestEpoch = Math.max(0, ...[...statuses.values()].map(({ epoch }) => epoch?.number ?? 0));
  const running = nodes.flatMap(({ address, status }) =>
    status === 'online' ? (statuses.get(address) ?? []) : [],
  );
  return nodes.map(({ node_id: id, address, status, starts, pid }) => {
    const self = statuses.get(address);
    const member = ring?.members.find((one) => one.node_id === id);
    const suspecting = running.filter(
      ({ members }) =>
        member?.state === 'owner' && !members.some((one) => one.node_id === id && one.status === 'alive'),
    );
    const hasProcess = status !== 'offline' && !recentlyEnded.has(address);
    return {
      address,
      starts,
      self,
      node: id ?? undefined,
      pid: pid ?? undefined,
      life: id === null ? 'starting' : !hasProcess ? 'gone' : status === 'paused' ? 'paused' : 'up',
      part: member?.state,
      share: member?.share,
      suspectedBy: suspecting.map(({ node_id: by }) => by),
      isBehind: self?.epoch != null && self.epoch.number < newestEpoch,
    };
  });
}

/** An owner of the ring without a process. */
export interface LostOwner {
  readonly node: number;
  readonly share: number;
}

/**
 * Finds owners without a process.
 * @returns an empty list while a starting process could still turn out to be one of them
 */
export function findLostOwners({ nodes, ring }: ClusterUpdate): readonly LostOwner[] {
  const known = new Set(nodes.map(({ node_id: id }) => id));
  if (ring === null || known.has(null)) return [];
  return ring.members.flatMap(({ node_id: node, state, share }) =>
    state === 'owner' && !known.has(node) ? [{ node, share }] : [],
  );
}

/** Finds the addresses whose process has ended since `before`, even if it was restarted since. */
export function findEndedProcesses(
  before: ClusterUpdate | undefined,
  { nodes }: ClusterUpdate,
): readonly string[] {
  return nodes.flatMap(({ address, status, starts, node_id: id }) => {
    const previous = before?.nodes.find((node) => node.address === address);
    const wasRestarted = previous !== undefined && previous.starts < starts;
    return id !== null && (status === 'offline' || wasRestarted) ? [address] : [];
  });
}
