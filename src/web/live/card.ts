import type { ClusterUpdate, NodeStatus, ProcessInfo } from './updates.ts';

/** The view model of one node of a live cluster, rendered as a card and as a node on the ring. */
export interface NodeCard {
  /** The node ID; undefined until the node has finished its first start. */
  readonly node: number | undefined;
  readonly address: string;
  readonly pid: number | undefined;
  /** How many times the node's process has been started. */
  readonly startCount: number;
  /** `gone` means that the process has exited. It is shown briefly even after an immediate restart. */
  readonly nodeState: 'up' | 'paused' | 'gone' | 'starting';
  /** The node's role in the ring; undefined if it has none. */
  readonly ringRole: 'owner' | 'joining' | 'leaving' | undefined;
  /** The fraction of the ring that the node owns, from 0 to 1. */
  readonly share: number | undefined;
  /** The latest status that the node reported. */
  readonly reportedStatus: NodeStatus | undefined;
  /** The nodes that suspect this node or have removed it. Empty unless this node is an owner. */
  readonly suspectedBy: readonly number[];
  /** Whether another node knows a newer epoch of the ring. */
  readonly isBehind: boolean;
}

/**
 * Builds a card for each node from the controller's process list and the statuses that the nodes report.
 * @param statuses node statuses by address
 * @param recentlyExited the addresses whose process has just exited
 */
export function createCards(
  { nodes, ring }: ClusterUpdate,
  statuses: ReadonlyMap<string, NodeStatus>,
  recentlyExited: ReadonlySet<string>,
): readonly NodeCard[] {
  const newestEpoch = Math.max(0, ...[...statuses.values()].map(({ epoch }) => epoch?.number ?? 0));
  const onlineStatuses = nodes.flatMap(({ address, status }) =>
    status === 'online' ? (statuses.get(address) ?? []) : [],
  );
  return nodes.map((processInfo) => {
    const { node_id: id, address, starts: startCount, pid } = processInfo;
    const reportedStatus = statuses.get(address);
    const member = ring?.members.find((candidate) => candidate.node_id === id);
    // A node that is missing from another's member list has been removed by it.
    const suspectingNodes = onlineStatuses.filter(
      ({ members }) =>
        member?.state === 'owner' &&
        !members.some((candidate) => candidate.node_id === id && candidate.status === 'alive'),
    );
    return {
      address,
      startCount,
      reportedStatus,
      node: id ?? undefined,
      pid: pid ?? undefined,
      nodeState: getNodeState(processInfo, recentlyExited),
      ringRole: member?.state,
      share: member?.share,
      suspectedBy: suspectingNodes.map(({ node_id }) => node_id),
      isBehind: reportedStatus?.epoch != null && reportedStatus.epoch.number < newestEpoch,
    };
  });
}

function getNodeState(
  { node_id: id, address, status }: ProcessInfo,
  recentlyExited: ReadonlySet<string>,
): NodeCard['nodeState'] {
  if (id === null) return 'starting';
  if (status === 'offline' || recentlyExited.has(address)) return 'gone';
  return status === 'paused' ? 'paused' : 'up';
}

/** A node that still owns part of the ring although no process runs as that node. */
export interface LostOwner {
  readonly node: number;
  readonly share: number;
}

/** Returns the ring owners that have no process; none while a process starts, which could be one of them. */
export function findLostOwners({ nodes, ring }: ClusterUpdate): readonly LostOwner[] {
  const nodeIds = new Set(nodes.map(({ node_id: id }) => id));
  if (ring === null || nodeIds.has(null)) return [];
  return ring.members.flatMap(({ node_id: node, state, share }) =>
    state === 'owner' && !nodeIds.has(node) ? [{ node, share }] : [],
  );
}

/** Returns the addresses whose process is offline or has been restarted since the previous update. */
export function findExitedProcesses(
  previousUpdate: ClusterUpdate | undefined,
  { nodes }: ClusterUpdate,
): readonly string[] {
  return nodes.flatMap(({ address, status, starts, node_id: id }) => {
    const previous = previousUpdate?.nodes.find((node) => node.address === address);
    const wasRestarted = previous !== undefined && previous.starts < starts;
    return id !== null && (status === 'offline' || wasRestarted) ? [address] : [];
  });
}
