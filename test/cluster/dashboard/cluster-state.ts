import type { ClusterUpdate, NodeStatus, ProcessInfo } from '../../../src/cluster/dashboard/updates.ts';

/** What a controller tells of processes, one after the other n1, n2 …, at addresses 1, 2 … */
export function processes(
  ...states: readonly (readonly [ProcessInfo['status'], starts?: number])[]
): ClusterUpdate {
  const ids = states.map((_, nth) => nth + 1);
  return {
    replica_count: 3,
    nodes: states.map(([status, starts = 1], nth) => ({
      node_id: nth + 1,
      address: `${nth + 1}`,
      status,
      starts,
      pid: 100 + starts,
    })),
    ring: {
      epoch: 1,
      pending: null,
      members: ids.map((id) => ({ node_id: id, state: 'owner' as const, share: 1 / ids.length })),
    },
    faults: [],
    losses: [],
    in_memory: false,
    replays_faults: false,
  };
}

/** What a node says of itself, and of the others: those in `alive` and those in `suspected`. */
export function self(
  node: number,
  alive: readonly number[],
  more: { readonly suspected?: readonly number[]; readonly hints?: number; readonly epoch?: number } = {},
): readonly [address: string, status: NodeStatus] {
  const { suspected = [], hints = 0, epoch = 1 } = more;
  const members = [
    ...alive.map((id) => ({ node_id: id, status: 'alive' as const })),
    ...suspected.map((id) => ({ node_id: id, status: 'suspected' as const })),
  ];
  const requests = { reads: 0, writes: 0, within: [[null, 0]] as const };
  return [
    `${node}`,
    {
      node_id: node,
      status: 'ready',
      keys: 0,
      copies: 0,
      hints,
      epoch: { number: epoch, pending: false },
      members,
      requests,
    },
  ];
}
