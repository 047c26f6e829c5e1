import { DEPENDENCY, type DependencyGraph } from './dependency-graph.ts';

/** Returned in place of a state for an edge that the view leaves out. */
export const FILTERED_OUT = -1;

/**
 * A filtered view of a `DependencyGraph` for cycle searches, which follows only certain kinds of edges.
 * Searches move between "states", and normally a state is just a node.
 *
 * Snapshot isolation forbids exactly the cycles without two consecutive `readWrite` edges (Cerone and
 * Gotsman, "Analysing Snapshot Isolation", JACM 2018). To find those, node n is split in two: state 2n + 1 if
 * it was entered by a `readWrite` edge, and state 2n otherwise.
 */
export class FilteredGraph {
  readonly graph: DependencyGraph;
  readonly stateCount: number;
  readonly #kindMask: number;
  readonly #separatesReadWrite: boolean;

  /** @param kindMask the `DEPENDENCY` kinds to follow */
  constructor(graph: DependencyGraph, kindMask: number, readWriteEdges: 'any' | 'never-consecutive' = 'any') {
    this.graph = graph;
    this.#kindMask = kindMask;
    this.#separatesReadWrite = readWriteEdges === 'never-consecutive';
    this.stateCount = this.#separatesReadWrite ? 2 * graph.nodeCount : graph.nodeCount;
  }

  /** Returns the graph node of a state. */
  getNode(state: number): number {
    return this.#separatesReadWrite ? state >> 1 : state;
  }

  /** Returns the state that the edge leads to, or `FILTERED_OUT`. */
  follow(state: number, edge: number): number {
    const { graph } = this;
    if (!graph.hasKind(edge, this.#kindMask)) return FILTERED_OUT;
    const to = graph.to(edge);
    if (!this.#separatesReadWrite) return to;
    const kind = graph.kind(edge);
    const afterReadWrite = state & 1;
    if (kind === DEPENDENCY.readWrite) return afterReadWrite === 1 ? FILTERED_OUT : 2 * to + 1;
    // A continuation is the second half of a dependency that runs through a helper node, so it keeps the bit.
    return graph.isContinuation(edge) ? 2 * to + afterReadWrite : 2 * to;
  }
}
