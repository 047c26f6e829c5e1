import type { DependencyGraph } from './dependency-graph.ts';
import { DEPENDENCY, NO_EDGE } from './dependency-graph.ts';

/**
 * A filtered view of a `DependencyGraph` for cycle searches, which follows only certain kinds of edges.
 * Searches move between "states", and normally a state is just a node.
 *
 * Snapshot isolation forbids exactly the cycles without two consecutive `readWrite` edges (Cerone and
 * Gotsman, "Analysing Snapshot Isolation", JACM 2018). To find those, node n is split in two: state 2n + 1 if
 * it was entered by a `readWrite` edge, and state 2n otherwise.
 */
export class Walk {
  readonly graph: DependencyGraph;
  readonly stateCount: number;
  readonly #kinds: number;
  readonly #separatesReadWrite: boolean;

  /**
   * @param kinds a bit mask of the `DEPENDENCY` kinds to follow
   * @param readWriteEdges `apart` forbids two consecutive `readWrite` edges
   */
  constructor(graph: DependencyGraph, kinds: number, readWriteEdges: 'any' | 'apart' = 'any') {
    this.graph = graph;
    this.#kinds = kinds;
    this.#separatesReadWrite = readWriteEdges === 'apart';
    this.stateCount = this.#separatesReadWrite ? 2 * graph.nodeCount : graph.nodeCount;
  }

  /** Returns the graph node of a state. */
  getNode(state: number): number {
    return this.#separatesReadWrite ? state >> 1 : state;
  }

  /** Returns the state that the edge leads to, or `NO_EDGE` if this walk may not follow it. */
  follow(state: number, edge: number): number {
    const { graph } = this;
    if (!graph.hasKind(edge, this.#kinds)) return NO_EDGE;
    const to = graph.to(edge);
    if (!this.#separatesReadWrite) return to;
    const kind = graph.kind(edge);
    const afterReadWrite = state & 1;
    if (kind === DEPENDENCY.readWrite) return afterReadWrite === 1 ? NO_EDGE : 2 * to + 1;
    // A helper node is not a transaction, so passing through one keeps the mark.
    return graph.isContinuation(edge) ? 2 * to + afterReadWrite : 2 * to;
  }
}
