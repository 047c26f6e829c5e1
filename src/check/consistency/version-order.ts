import { must } from '../../lib/assert.ts';
import { addToList } from '../collections.ts';
import { NO_RETURN } from '../history/history.ts';
import type { KeyHistory } from './key-history.ts';
import { getCall, getReturn, INITIAL } from './key-history.ts';

/** The write `from` precedes the write `to` in the order of versions, because of these operations. */
export interface OrderEdge {
  readonly from: number;
  readonly to: number;
  readonly because: readonly number[];
}

/** Number of edges whose cycles are compared, to return a short one. */
const MAX_EDGES_TRIED = 64;

/**
 * Finds a cycle of `edges` and the real-time order of the writes. It proves that no order of versions satisfies all of
 * them.
 * @returns the operations on the cycle, or `undefined` if there is none
 */
export function findCycle(history: KeyHistory, edges: readonly OrderEdge[]): readonly number[] | undefined {
  const graph = new VersionGraph(history, edges);
  const remaining = graph.withoutSources();
  if (remaining.size === 0) return undefined;
  // Some of the remaining nodes are on no cycle, but can only be reached from one.
  const cycle = graph.findAnyCycle(remaining);
  const certainEdge = must(edges.find(isWithin(cycle)), 'an edge that contradicts real time');
  const shortest = [certainEdge, ...edges.filter(isWithin(remaining)).slice(0, MAX_EDGES_TRIED)]
    .flatMap((edge) => {
      const path = graph.findShortestPath(edge.to, edge.from);
      return path === undefined ? [] : [new Set([...path, edge.from, edge.to, ...edge.because])];
    })
    .reduce((min, ids) => (ids.size < min.size ? ids : min));
  shortest.delete(INITIAL);
  return [...shortest].sort((a, b) => a - b);
}

function isWithin(nodes: ReadonlySet<number>): (edge: OrderEdge) => boolean {
  return ({ from, to }) => nodes.has(from) && nodes.has(to);
}

/**
 * A graph of the writes, with a node for the return of each, which avoids a quadratic number of edges for real
 * time: a write leads to its return, a return to the next one, and the last return before a call to the write
 * called. Returns are numbered from -2 downwards.
 */
class VersionGraph {
  readonly #successors = new Map<number, number[]>();
  readonly #because = new Map<string, readonly number[]>();

  constructor(history: KeyHistory, edges: readonly OrderEdge[]) {
    const completedWrites = [
      INITIAL,
      ...history.writes.filter((write) => getReturn(history, write) !== NO_RETURN),
    ];
    completedWrites.sort((a, b) => getReturn(history, a) - getReturn(history, b));
    for (const [i, write] of completedWrites.entries()) {
      this.#addEdge(write, returnNode(i));
      if (i > 0) this.#addEdge(returnNode(i - 1), returnNode(i));
    }
    let i = 0;
    for (const write of history.writes) {
      for (
        let nextWrite = completedWrites[i + 1];
        nextWrite !== undefined && getReturn(history, nextWrite) < getCall(history, write);
        nextWrite = completedWrites[i + 1]
      )
        i++;
      this.#addEdge(returnNode(i), write);
    }
    for (const { from, to, because } of edges) {
      this.#addEdge(from, to);
      this.#because.set(`${from} ${to}`, because);
    }
  }

  /** The nodes that remain after repeatedly removing those without predecessors. */
  withoutSources(): ReadonlySet<number> {
    const remaining = new Set(this.#successors.keys());
    const predecessors = new Map<number, number>();
    for (const to of [...this.#successors.values()].flat()) {
      remaining.add(to);
      predecessors.set(to, (predecessors.get(to) ?? 0) + 1);
    }
    const sources = [...remaining].filter((node) => !predecessors.has(node));
    for (let node = sources.pop(); node !== undefined; node = sources.pop()) {
      remaining.delete(node);
      for (const to of this.#successors.get(node) ?? []) {
        const count = must(predecessors.get(to), 'edges into a node') - 1;
        predecessors.set(to, count);
        if (count === 0) sources.push(to);
      }
    }
    return remaining;
  }

  /** The nodes of one cycle. @param nodes as returned by `withoutSources` */
  findAnyCycle(nodes: ReadonlySet<number>): ReadonlySet<number> {
    const predecessor = new Map<number, number>();
    for (const from of nodes) for (const to of this.#successors.get(from) ?? []) predecessor.set(to, from);
    const walkBackToRepeat = (start: number) => {
      const visited = new Set<number>();
      let node = start;
      for (; !visited.has(node); node = must(predecessor.get(node), 'predecessor')) visited.add(node);
      return { seen: visited, node };
    };
    // Each of these nodes has a predecessor among them, so the way back reaches a cycle.
    const [start = INITIAL] = nodes;
    // The first walk ends at a node of the cycle. The second one starts there, so it visits the cycle alone.
    return walkBackToRepeat(walkBackToRepeat(start).node).seen;
  }

  /** The operations on a shortest path, without returns, but with the operations that caused its edges. */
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
      if (node >= 0) ids.push(node);
      ids.push(...(this.#because.get(`${predecessor.get(node)} ${node}`) ?? []));
    }
    return ids;
  }

  #addEdge(from: number, to: number): void {
    addToList(this.#successors, from, to);
  }
}

/** The node for the return of the completed write at index `i`. -1 is `INITIAL`, and numbers from 0 on are operations. */
function returnNode(i: number): number {
  return -2 - i;
}
