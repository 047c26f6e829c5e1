/**
 * Finds short cycles in the transaction dependency graph. A shorter cycle makes an anomaly easier to
 * understand.
 */
import { findComponents } from './components.ts';
import type { DependencyGraph } from './dependency-graph.ts';
import { DEPENDENCY, NO_EDGE } from './dependency-graph.ts';
import { Walk } from './walk.ts';

/** The edges of a cycle, in order. */
export type Cycle = readonly number[];

/** Limit on the edges examined while looking for a shorter cycle. */
const MAX_EXAMINED_EDGES = 2_000_000;

/** Returns the shortest cycle found within the limit, or undefined if the walk has no cycle. */
export function findCycle(walk: Walk): Cycle | undefined {
  const { count, componentOf } = findComponents(walk);
  if (count === 0) return undefined;
  const finder = new PathFinder(walk, componentOf);
  let shortest: Cycle | undefined;
  for (let state = 0; state < walk.stateCount; state++) {
    // Component 0 holds the states that are on no cycle.
    if (componentOf[state] === 0) continue;
    const cycle = finder.find(state, state, shortest?.length);
    if (cycle !== undefined) shortest = cycle;
    if (finder.examinedEdges > MAX_EXAMINED_EDGES && shortest !== undefined) break;
  }
  return shortest;
}

/** Finds a cycle with exactly one `readWrite` edge, whose other edges are of the given `kinds`. */
export function findSingleReadWriteCycle(graph: DependencyGraph, kinds: number): Cycle | undefined {
  const components = findComponents(new Walk(graph, kinds | DEPENDENCY.readWrite));
  const finder = new PathFinder(new Walk(graph, kinds), components.componentOf);
  let shortest: Cycle | undefined;
  for (let from = 0; from < graph.nodeCount; from++) {
    if (components.componentOf[from] === 0) continue;
    for (let edge = graph.firstEdge(from); edge !== NO_EDGE; edge = graph.nextEdge(edge)) {
      if (
        graph.kind(edge) !== DEPENDENCY.readWrite ||
        components.componentOf[graph.to(edge)] !== components.componentOf[from]
      )
        continue;
      // Close the cycle without another `readWrite` edge. Only a path that beats `shortest` is of interest.
      const returnPath = finder.find(graph.to(edge), from, shortest && shortest.length - 1);
      if (returnPath !== undefined) shortest = [edge, ...returnPath];
      if (finder.examinedEdges > MAX_EXAMINED_EDGES) return shortest;
    }
  }
  return shortest;
}

/** Finds shortest paths within a strongly connected component, by breadth-first search. */
class PathFinder {
  /** Total over all calls of `find`. */
  examinedEdges = 0;
  readonly #walk: Walk;
  readonly #componentOf: Int32Array;
  /** By state: the edge through which the search reached it. */
  readonly #edge: Int32Array;
  /** By state: the state that this edge came from. */
  readonly #previous: Int32Array;
  /** By state: the last search that reached it. Saves clearing the arrays between searches. */
  readonly #foundBySearch: Int32Array;
  #currentSearch = 0;

  constructor(walk: Walk, componentOf: Int32Array) {
    this.#walk = walk;
    this.#componentOf = componentOf;
    this.#edge = new Int32Array(walk.stateCount);
    this.#previous = new Int32Array(walk.stateCount);
    this.#foundBySearch = new Int32Array(walk.stateCount);
  }

  /**
   * Returns the edges of a shortest non-empty path with fewer than `lengthLimit` edges, or undefined if there
   * is none.
   */
  find(from: number, to: number, lengthLimit = Number.POSITIVE_INFINITY): Cycle | undefined {
    const { graph } = this.#walk;
    this.#currentSearch++;
    let frontier = [from];
    for (let length = 1; length < lengthLimit && frontier.length > 0; length++) {
      const nextFrontier: number[] = [];
      for (const state of frontier) {
        for (
          let edge = graph.firstEdge(this.#walk.getNode(state));
          edge !== NO_EDGE;
          edge = graph.nextEdge(edge)
        ) {
          this.examinedEdges++;
          const nextState = this.#walk.follow(state, edge);
          if (nextState === NO_EDGE || this.#componentOf[nextState] !== this.#componentOf[from]) continue;
          if (this.#foundBySearch[nextState] === this.#currentSearch) continue;
          this.#foundBySearch[nextState] = this.#currentSearch;
          this.#edge[nextState] = edge;
          this.#previous[nextState] = state;
          if (nextState === to) return this.#buildPath(to, from);
          nextFrontier.push(nextState);
        }
      }
      frontier = nextFrontier;
    }
    return undefined;
  }

  #buildPath(to: number, from: number): Cycle {
    const path: number[] = [];
    let state = to;
    do {
      path.push(this.#edge[state] ?? NO_EDGE);
      state = this.#previous[state] ?? from;
    } while (state !== from);
    return path.reverse();
  }
}
