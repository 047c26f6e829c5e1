import type { DependencyGraph } from './dependency-graph.ts';
import { DEPENDENCY, NO_EDGE } from './dependency-graph.ts';

/**
 * Paths through a graph along some kinds of dependency. Snapshot isolation forbids exactly the cycles that never have
 * two `readWrite` edges in a row. To find these, a search visits states instead of nodes: each node has two, one for
 * being reached by such an edge, and one for any other edge. Otherwise a state is a node. Source: Cerone, Gotsman,
 * "Analysing Snapshot Isolation", JACM 2018.
 */
export class Walk {
  readonly graph: DependencyGraph;
  readonly stateCount: number;
  readonly #kinds: number;
  readonly #separatesReadWrite: boolean;

  /** @param readWriteEdges whether a path may contain two of them in a row (`any`) or not (`apart`) */
  constructor(graph: DependencyGraph, kinds: number, readWriteEdges: 'any' | 'apart' = 'any') {
    this.graph = graph;
    this.#kinds = kinds;
    this.#separatesReadWrite = readWriteEdges === 'apart';
    this.stateCount = this.#separatesReadWrite ? 2 * graph.nodes : graph.nodes;
  }

  /** If `readWrite` edges are kept apart, node n has the states 2n and 2n + 1, the latter for being reached by one. */
  getNode(state: number): number {
    return this.#separatesReadWrite ? state >> 1 : state;
  }

  /** The state that the edge leads to, or -1 if the edge cannot be followed. */
  follow(state: number, edge: number): number {
    const { graph } = this;
    if (!graph.hasKind(edge, this.#kinds)) return NO_EDGE;
    const to = graph.to(edge);
    if (!this.#separatesReadWrite) return to;
    const kind = graph.kind(edge);
    const afterReadWrite = state & 1;
    if (kind === DEPENDENCY.readWrite) return afterReadWrite === 1 ? NO_EDGE : 2 * to + 1;
    return graph.isContinuation(edge) ? 2 * to + afterReadWrite : 2 * to;
  }
}
