import { must } from '../../base/lib/assert.ts';
import { addToList } from '../collections.ts';
import { NO_RETURN } from '../history/history.ts';
import { getCallTime, getReturnTime, INITIAL, type KeyHistory } from './key-history.ts';

/** A constraint that write `from` precedes write `to`. `because` lists the operations that imply it. */
export interface OrderEdge {
  readonly from: number;
  readonly to: number;
  readonly because: readonly number[];
}

/** How many edges `findCycle` tries when looking for a short cycle. */
const MAX_EDGES_TRIED = 64;

/**
 * Looks for a cycle in `edges` combined with the real-time order of the writes. A cycle proves that no order
 * of the writes satisfies all constraints. Used by `checkSession`.
 * @returns the sorted IDs of the operations on a short cycle, or undefined if there is no cycle
 */
export function findCycle(history: KeyHistory, edges: readonly OrderEdge[]): readonly number[] | undefined {
  const graph = new VersionGraph(history, edges);
  const remaining = graph.pruneAcyclicNodes();
  if (remaining.size === 0) return undefined;
  // Some remaining nodes are only downstream of a cycle, so pick one edge that is definitely on a cycle.
  const cycle = graph.findAnyCycle(remaining);
  const cycleEdge = must(edges.find(isWithin(cycle)), 'an edge that contradicts real time');
  // Close a cycle through each of several edges, and keep the one with the fewest operations.
  const shortest = [cycleEdge, ...edges.filter(isWithin(remaining)).slice(0, MAX_EDGES_TRIED)]
    .flatMap((edge) => {
      const path = graph.findShortestPath(edge.to, edge.from);
      return path === undefined ? [] : [new Set([...path, edge.from, edge.to, ...edge.because])];
    })
    .reduce((smallest, ids) => (ids.size < smallest.size ? ids : smallest));
  shortest.delete(INITIAL);
  return [...shortest].sort((a, b) => a - b);
}

function isWithin(nodes: ReadonlySet<number>): (edge: OrderEdge) => boolean {
  return ({ from, to }) => nodes.has(from) && nodes.has(to);
}

/**
 * The precedence graph of writes. Real-time order would need O(n²) edges, so it is encoded with an extra node
 * for each write's return. Each write points to its return, each return points to the next return, and the
 * last return before a write's call points to that write.
 */
class VersionGraph {
  readonly #successors = new Map<number, number[]>();
  /** The operations behind each `OrderEdge`, keyed by `"from to"`. */
  readonly #because = new Map<string, readonly number[]>();

  constructor(history: KeyHistory, edges: readonly OrderEdge[]) {
    const completedWrites = [
      INITIAL,
      ...history.writes.filter((write) => getReturnTime(history, write) !== NO_RETURN),
    ];
    completedWrites.sort((a, b) => getReturnTime(history, a) - getReturnTime(history, b));
    for (const [returnIndex, write] of completedWrites.entries()) {
      this.#addEdge(write, getReturnNode(returnIndex));
      if (returnIndex > 0) this.#addEdge(getReturnNode(returnIndex - 1), getReturnNode(returnIndex));
    }
    // Link each write from the last return before its call. Writes are in call order, so one pass suffices.
    let returnIndex = 0;
    for (const write of history.writes) {
      const callTime = getCallTime(history, write);
      while (
        returnIndex + 1 < completedWrites.length &&
        getReturnTime(history, completedWrites[returnIndex + 1] ?? INITIAL) < callTime
      )
        returnIndex++;
      this.#addEdge(getReturnNode(returnIndex), write);
    }
    for (const { from, to, because } of edges) {
      this.#addEdge(from, to);
      this.#because.set(`${from} ${to}`, because);
    }
  }

  /** Repeatedly removes nodes without predecessors (Kahn). Nothing remains of an acyclic graph. */
  pruneAcyclicNodes(): ReadonlySet<number> {
    const remaining = new Set(this.#successors.keys());
    const inDegrees = new Map<number, number>();
    for (const to of [...this.#successors.values()].flat()) {
      remaining.add(to);
      inDegrees.set(to, (inDegrees.get(to) ?? 0) + 1);
    }
    const sources = [...remaining].filter((node) => !inDegrees.has(node));
    for (let node = sources.pop(); node !== undefined; node = sources.pop()) {
      remaining.delete(node);
      for (const to of this.#successors.get(node) ?? []) {
        const count = must(inDegrees.get(to), 'edges into a node') - 1;
        inDegrees.set(to, count);
        if (count === 0) sources.push(to);
      }
    }
    return remaining;
  }

  /** Returns the nodes of some cycle. `nodes` must be a non-empty result of `pruneAcyclicNodes`. */
  findAnyCycle(nodes: ReadonlySet<number>): ReadonlySet<number> {
    const predecessor = new Map<number, number>();
    for (const from of nodes) for (const to of this.#successors.get(from) ?? []) predecessor.set(to, from);
    const walkBackToRepeat = (start: number) => {
      const visited = new Set<number>();
      let node = start;
      for (; !visited.has(node); node = must(predecessor.get(node), 'predecessor')) visited.add(node);
      return { visited, node };
    };
    // Every node has a predecessor in the set, so walking backward always reaches a cycle.
    const [start = INITIAL] = nodes;
    // The first walk ends on the cycle. The second starts there, so it visits only the cycle.
    return walkBackToRepeat(walkBackToRepeat(start).node).visited;
  }

  /** Breadth-first search. Returns the writes on a shortest path plus the operations behind its edges. */
  findShortestPath(from: number, to: number): readonly number[] | undefined {
    const predecessor = new Map<number, number>([[from, from]]);
    const queue = [from];
    for (const node of queue) {
      if (node === to) break;
      for (const successor of this.#successors.get(node) ?? []) {
        if (predecessor.has(successor)) continue;
        predecessor.set(successor, node);
        queue.push(successor);
      }
    }
    if (!predecessor.has(to)) return undefined;
    const ids: number[] = [];
    for (let node = to; node !== from; node = must(predecessor.get(node), 'way back')) {
      // Negative nodes are returns and `INITIAL`, which are not operations.
      if (node >= 0) ids.push(node);
      ids.push(...(this.#because.get(`${predecessor.get(node)} ${node}`) ?? []));
    }
    return ids;
  }

  #addEdge(from: number, to: number): void {
    addToList(this.#successors, from, to);
  }
}

/** Returns the node of the i-th return. These count down from -2, as -1 is `INITIAL` and IDs start at 0. */
function getReturnNode(i: number): number {
  return -2 - i;
}
