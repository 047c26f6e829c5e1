/** Topologies for Maelstrom's `broadcast` workload, which tells each node who its neighbors are. */

import type { ProgramCall } from '../../sim/acts/act.ts';
import type { TopologyName } from './call-workload.ts';
import { getNodeName } from './node-names.ts';

/** Maps each node name to the names of its neighbors. */
type Topology = Readonly<Record<string, readonly string[]>>;

/** Builds the named topology. Source: maelstrom/workload/broadcast.clj. */
export function createTopology(name: TopologyName, nodes: readonly string[]): Topology {
  const areNeighbors = NEIGHBOR_TESTS[name](nodes.length);
  return Object.fromEntries(
    nodes.map((node, index) => [
      node,
      nodes.filter((_, otherIndex) => otherIndex !== index && areNeighbors(index, otherIndex)),
    ]),
  );
}

/** Tells whether the nodes at two different indexes are neighbors. */
type NeighborTest = (a: number, b: number) => boolean;

const NEIGHBOR_TESTS: Readonly<Record<TopologyName, (nodeCount: number) => NeighborTest>> = {
  line: () => (a, b) => Math.abs(a - b) === 1,
  grid: (nodeCount) => {
    // The smallest square that holds all nodes, filled row by row.
    let sideLength = 1;
    while (sideLength * sideLength < nodeCount) sideLength += 1;
    const getRow = (index: number) => Math.floor(index / sideLength);
    return (a, b) => Math.abs(a - b) === sideLength || (Math.abs(a - b) === 1 && getRow(a) === getRow(b));
  },
  tree: () => createTreeTest(2),
  tree2: () => createTreeTest(2),
  tree3: () => createTreeTest(3),
  tree4: () => createTreeTest(4),
  total: () => () => true,
};

/** A tree in heap layout: the children of node i start at i · branches + 1. */
function createTreeTest(branches: number): NeighborTest {
  const isParent = (a: number, b: number) => Math.floor((b - 1) / branches) === a;
  return (a, b) => (b > a ? isParent(a, b) : isParent(b, a));
}

/** The bodies that the workload generates have `type` first, so they can be recognized without parsing. */
const TOPOLOGY_PREFIX = '{"type":"topology",';

/** Returns whether a call is a `topology` message. */
export function isTopology({ body }: Pick<ProgramCall, 'body'>): boolean {
  return body.startsWith(TOPOLOGY_PREFIX);
}

/**
 * Rewrites a call's body for a scenario from which `removedHost` was deleted, with later hosts renumbered.
 * Only topology messages contain node names. The removed node's neighbors are linked to each other, so that
 * the graph stays connected.
 */
export function withoutNode(body: string, removedHost: number, hostCount: number): string {
  if (!isTopology({ body })) return body;
  const { topology } = JSON.parse(body) as { readonly topology: Topology };
  const firstNode = 'n0' in topology ? 0 : 1;
  const removedName = getNodeName(removedHost, hostCount, firstNode);
  const removedNeighbors = topology[removedName] ?? [];
  const newNames = new Map(
    Array.from({ length: hostCount }, (_, index) => index + 1)
      .filter((host) => host !== removedHost)
      .map((host) => [
        getNodeName(host, hostCount, firstNode),
        getNodeName(host > removedHost ? host - 1 : host, hostCount - 1, firstNode),
      ]),
  );
  const getNewName = (node: string): string => newNames.get(node) ?? node;
  const remaining = Object.entries(topology)
    .filter(([node]) => node !== removedName)
    .map(([node, oldNeighbors]) => {
      const addedNeighbors = removedNeighbors.includes(node) ? removedNeighbors : [];
      const neighbors = new Set([...oldNeighbors, ...addedNeighbors]);
      neighbors.delete(removedName);
      neighbors.delete(node);
      return [getNewName(node), [...neighbors].map(getNewName)] as const;
    });
  return JSON.stringify({ type: 'topology', topology: Object.fromEntries(remaining) });
}
