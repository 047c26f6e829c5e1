/** The topologies of Maelstrom's workload `broadcast`: which nodes are told that they are neighbours. */

import type { ProgramCall } from '../act.ts';
import type { TopologyName } from './call-workload.ts';
import { getNodeName } from './node-names.ts';

type Neighbours = Readonly<Record<string, readonly string[]>>;

/** The neighbours of each node. Source: the topologies of maelstrom/workload/broadcast.clj. */
export function createTopology(name: TopologyName, nodes: readonly string[]): Neighbours {
  const isNeighbour = NEIGHBOURS[name](nodes.length);
  return Object.fromEntries(
    nodes.map((node, index) => [
      node,
      nodes.filter((_, other) => other !== index && isNeighbour(index, other)),
    ]),
  );
}

type AreNeighbours = (a: number, b: number) => boolean;

const NEIGHBOURS: Readonly<Record<TopologyName, (count: number) => AreNeighbours>> = {
  line: () => (a, b) => Math.abs(a - b) === 1,
  grid: (count) => {
    let side = 1;
    while (side * side < count) side += 1;
    const getRow = (at: number) => Math.floor(at / side);
    return (a, b) => Math.abs(a - b) === side || (Math.abs(a - b) === 1 && getRow(a) === getRow(b));
  },
  tree: () => areInTree(2),
  tree2: () => areInTree(2),
  tree3: () => areInTree(3),
  tree4: () => areInTree(4),
  total: () => () => true,
};

/** The children of node i begin at i · branches + 1. */
function areInTree(branches: number): AreNeighbours {
  const isParent = (a: number, b: number) => Math.floor((b - 1) / branches) === a;
  return (a, b) => (b > a ? isParent(a, b) : isParent(b, a));
}

const TOPOLOGY_PREFIX = '{"type":"topology",';

/** Whether a call tells a program its neighbours. */
export function isTopology({ body }: Pick<ProgramCall, 'body'>): boolean {
  return body.startsWith(TOPOLOGY_PREFIX);
}

/**
 * The body of a call after one host is removed, and those above it have moved down by one. Only a topology
 * contains names of nodes: the neighbours of the removed node become neighbours of each other, so that no node
 * is cut off.
 */
export function withoutNode(body: string, removedHost: number, hosts: number): string {
  if (!isTopology({ body })) return body;
  const { topology } = JSON.parse(body) as { readonly topology: Neighbours };
  const removedName = getNodeName(removedHost, hosts);
  const formerNeighbours = topology[removedName] ?? [];
  const names = new Map(
    Array.from({ length: hosts }, (_, index) => index + 1)
      .filter((host) => host !== removedHost)
      .map((host) => [
        getNodeName(host, hosts),
        getNodeName(host > removedHost ? host - 1 : host, hosts - 1),
      ]),
  );
  const remaining = Object.entries(topology)
    .filter(([node]) => node !== removedName)
    .map(([node, neighbours]) => {
      const allNeighbours = formerNeighbours.includes(node)
        ? [...neighbours, ...formerNeighbours]
        : neighbours;
      const otherNeighbours = new Set(
        allNeighbours.filter((other) => other !== removedName && other !== node),
      );
      return [
        names.get(node) ?? node,
        [...otherNeighbours].map((other) => names.get(other) ?? other),
      ] as const;
    });
  return JSON.stringify({ type: 'topology', topology: Object.fromEntries(remaining) });
}
