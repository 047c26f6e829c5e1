import { joinWithAnd } from '../../base/lib/words.ts';
import type { ClusterState, ClusterUpdate, NodeStatus, ProcessInfo, RingInfo } from './updates.ts';

/** The view model of one node of a live cluster, rendered as a card and as a node on the ring. */
export interface NodeCard {
  /** The node ID; undefined until the node has finished its first start. */
  readonly node: number | undefined;
  readonly address: string;
  readonly pid: number | undefined;
  /** How many times the node's process has been started. */
  readonly startCount: number;
  /** A `silent` node runs but does not reply. The process of a node that is `gone` has exited. */
  readonly nodeState: 'up' | 'paused' | 'silent' | 'gone' | 'recovering' | 'starting';
  /** The node's role in the ring; undefined if it has none. It is `leaving` from the request to remove it. */
  readonly ringRole: 'owner' | 'joining' | 'leaving' | undefined;
  /** Whether the ring is known and lacks the node: it has been evicted, or has not joined yet. */
  readonly isOutsideRing: boolean;
  /** The nodes without which it cannot finish joining or leaving. */
  readonly waitsFor: readonly number[];
  /** The fraction of the ring that the node owns, from 0 to 1. */
  readonly share: number | undefined;
  /** Undefined unless the node is up. */
  readonly reportedStatus: NodeStatus | undefined;
  readonly unreadyReason: string | undefined;
  readonly failedStart: ProcessInfo['failed_start'];
  /** The nodes that suspect this node or have removed it. Empty unless this node is an owner. */
  readonly suspectedBy: readonly number[];
  /** Whether another node knows a newer epoch of the ring. */
  readonly isBehind: boolean;
}

/** Builds a card for each node from the controller's process list and the statuses that the nodes report. */
export function createCards({ update: { nodes, ring }, statuses }: ClusterState): readonly NodeCard[] {
  const getState = (info: ProcessInfo) => getNodeState(info, statuses.get(info.address));
  const upStatuses = nodes.flatMap((info) => (getState(info) === 'up' && statuses.get(info.address)) || []);
  // The ring is fetched after the statuses, so its epoch may be newer although no node was behind.
  const newestEpoch = Math.max(...upStatuses.map(({ epoch }) => epoch?.number ?? 0));
  // A new node does not know all members yet.
  const witnesses = upStatuses.filter(({ node_id: id }) =>
    ring?.members.some(({ node_id, state }) => node_id === id && state !== 'joining'),
  );
  return nodes.map((processInfo) => {
    const { node_id: id, address, starts: startCount, pid, leaving } = processInfo;
    const nodeState = getState(processInfo);
    const reportedStatus = nodeState === 'up' ? statuses.get(address) : undefined;
    const member = ring?.members.find((candidate) => candidate.node_id === id);
    const ringRole = leaving ? 'leaving' : member?.state;
    const awaited = nodeState === 'up' || id === null ? (ring?.pending?.waiting_for ?? []) : [id];
    // A node that is missing from another's member list has been removed by it.
    const suspecting = witnesses.filter((status) => member?.state === 'owner' && !seesAlive(status, id));
    return {
      address,
      startCount,
      reportedStatus,
      nodeState,
      ringRole,
      node: id ?? undefined,
      pid: pid ?? undefined,
      isOutsideRing: id !== null && ring !== null && member === undefined,
      waitsFor: ringRole === 'joining' || ringRole === 'leaving' ? awaited : [],
      share: member?.share,
      unreadyReason: reportedStatus && explainUnready(reportedStatus, nodes),
      failedStart: processInfo.failed_start,
      suspectedBy: suspecting.map(({ node_id }) => node_id),
      isBehind: reportedStatus?.epoch != null && reportedStatus.epoch.number < newestEpoch,
    };
  });
}

/** A node cannot tell a frozen or restarting owner from a lost one, and its own reason would advise removing it. */
function explainUnready(status: NodeStatus, processes: readonly ProcessInfo[]): string | undefined {
  const unreached = processes.flatMap(({ node_id: id, pid }) =>
    id === null || id === status.node_id || pid === null || seesAlive(status, id) ? [] : id,
  );
  if (status.detail === undefined || unreached.length === 0) return status.detail;
  return `it has no contact with ${formatNodeList(unreached)}`;
}

/** Whether the nodes evict keys when they are full. */
export function hasCapacity(cards: readonly NodeCard[]): boolean {
  return cards.some(({ reportedStatus }) => reportedStatus?.capacity !== undefined);
}

export function seesAlive({ members }: NodeStatus, node: number | null): boolean {
  return members.some(({ node_id: id, status }) => id === node && status === 'alive');
}

function getNodeState(
  { node_id: id, status: processStatus, pid }: ProcessInfo,
  status: NodeStatus | undefined,
): NodeCard['nodeState'] {
  if (id === null) return 'starting';
  if (processStatus === 'offline') return pid === null ? 'gone' : 'recovering';
  if (processStatus === 'paused') return 'paused';
  if (status === undefined) return 'silent';
  // A node of 0.12.0 does not say whether it is recovering.
  return (status.recovering ?? (status.status !== 'ready' && status.keys === 0)) ? 'recovering' : 'up';
}

/** Returns the members of the ring that this controller does not run, and so cannot ask. */
export function findForeignMembers({ nodes, ring }: ClusterUpdate): RingInfo['members'] {
  return ring?.members.filter((member) => nodes.every(({ node_id: id }) => id !== member.node_id)) ?? [];
}

/** A node that still owns part of the ring although no process runs as that node. */
export interface LostOwner {
  readonly node: number;
  readonly share: number;
}

/**
 * Returns the ring owners that have no process here, and that no node sees alive elsewhere. There are none while a
 * process starts, which could be one of them.
 */
export function findLostOwners({ update, statuses }: ClusterState): readonly LostOwner[] {
  if (update.nodes.some(({ node_id: id }) => id === null)) return [];
  const isAlive = (node: number) => [...statuses.values()].some((status) => seesAlive(status, node));
  return findForeignMembers(update).flatMap(({ node_id: node, state, share }) =>
    state === 'owner' && !isAlive(node) ? [{ node, share }] : [],
  );
}

/** Formats node IDs as a sorted list, such as `n2 and n3`. */
export function formatNodeList(nodes: readonly number[]): string {
  return joinWithAnd([...nodes].sort((a, b) => a - b).map((node) => `n${node}`));
}
