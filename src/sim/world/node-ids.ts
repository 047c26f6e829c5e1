import { assert } from '../../base/lib/assert.ts';
import type { NodeId } from '../../base/lib/numbers.ts';

// Maps between host numbers and node IDs. A host's first node has the host's number as its ID. Each time the
// host loses its disk, the ID grows by the number of hosts, so an ID always identifies its host. For example,
// host 2 of 3 runs nodes 2, 5, 8 and so on.

const MAX_NODE_ID = 0x7fff_ffff;

/** Returns the ID of the first node that runs on a host. */
export function firstNodeId(host: number): NodeId {
  return toNodeId(host);
}

/** Returns the ID that replaces `node` when its host loses its disk. */
export function nextNodeId(node: number, hostCount: number): NodeId {
  return toNodeId(node + hostCount);
}

/** Returns the number of the host on which `node` runs or ran. */
export function hostNumber(node: number, hostCount: number): number {
  return ((node - 1) % hostCount) + 1;
}

/** Returns the IDs of the nodes that ran on the same host before `node`, in ascending order. */
export function earlierNodeIds(node: number, hostCount: number): readonly NodeId[] {
  const firstId = hostNumber(node, hostCount);
  return Array.from({ length: (node - firstId) / hostCount }, (_, index) =>
    toNodeId(firstId + index * hostCount),
  );
}

function toNodeId(value: number): NodeId {
  assert(Number.isInteger(value) && value >= 1 && value <= MAX_NODE_ID, 'not a node identity:', value);
  return value as NodeId;
}
