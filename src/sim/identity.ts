import { assert } from '../lib/assert.ts';
import type { NodeId } from '../lib/numbers.ts';

// The first node of a host has the number of the host. Each time the host loses its disk, the number of its next node
// is higher by the number of hosts. So each node number identifies a host: of three hosts, the second runs the nodes 2,
// 5, 8 and so on.

export function firstNodeId(host: number): NodeId {
  return nodeId(host);
}

export function nextNodeId(node: number, hosts: number): NodeId {
  return nodeId(node + hosts);
}

export function hostNumber(node: number, hosts: number): number {
  return ((node - 1) % hosts) + 1;
}

/** The node numbers that a host had before this one, ascending. */
export function earlierNodeIds(node: number, hosts: number): readonly NodeId[] {
  const first = hostNumber(node, hosts);
  return Array.from({ length: (node - first) / hosts }, (_, index) => nodeId(first + index * hosts));
}

function nodeId(value: number): NodeId {
  assert(Number.isInteger(value) && value >= 1 && value <= 0x7fff_ffff, 'not a node identity:', value);
  return value as NodeId;
}
