/**
 * Finds short cycles in the transaction dependency graph, which make an anomaly easier to understand. The
 * searches move between "states", the nodes of a `FilteredGraph`.
 */
import { findComponents, NO_COMPONENT } from './components.ts';
import { DEPENDENCY, type DependencyGraph, NO_EDGE } from './dependency-graph.ts';
import { FILTERED_OUT, FilteredGraph } from './filtered-graph.ts';

/** The edges of a path or cycle, in order. */
export type Path = readonly number[];

/** Limit on the edges examined while looking for a shorter cycle. */
const MAX_EXAMINED_EDGES = 2_000_000;

/** Returns the shortest cycle found within the limit, or undefined if there is no cycle. */
export function findCycle(view: FilteredGraph): Path | undefined {
  const { componentCount, componentOf } = findComponents(view);
  if (componentCount === 0) return undefined;
  const finder = new PathFinder(view, componentOf);
  let shortest: Path | undefined;
  for (let state = 0; state < view.stateCount; state++) {
    if (componentOf[state] === NO_COMPONENT) continue;
    const cycle = finder.find(state, state, shortest?.length);
    if (cycle !== undefined) shortest = cycle;
    if (finder.examinedEdgeCount > MAX_EXAMINED_EDGES && shortest !== undefined) break;
  }
  return shortest;
}

/** Finds a cycle with one `readWrite` edge and others in `kindMask`. In these views, states equal nodes. */
export function findSingleReadWriteCycle(graph: DependencyGraph, kindMask: number): Path | undefined {
  const { componentOf } = findComponents(new FilteredGraph(graph, kindMask | DEPENDENCY.readWrite));
  const finder = new PathFinder(new FilteredGraph(graph, kindMask), componentOf);
  let shortest: Path | undefined;
  for (let from = 0; from < graph.nodeCount; from++) {
    if (componentOf[from] === NO_COMPONENT) continue;
    for (let edge = graph.firstEdge(from); edge !== NO_EDGE; edge = graph.nextEdge(edge)) {
      if (graph.kind(edge) !== DEPENDENCY.readWrite || componentOf[graph.to(edge)] !== componentOf[from])
        continue;
      // Close the cycle without another `readWrite` edge. Only a path that beats `shortest` is of interest.
      const returnPath = finder.find(graph.to(edge), from, shortest && shortest.length - 1);
      if (returnPath !== undefined) shortest = [edge, ...returnPath];
      if (finder.examinedEdgeCount > MAX_EXAMINED_EDGES) return shortest;
    }
  }
  return shortest;
}

/** Finds shortest paths within a strongly connected component, by breadth-first search. */
class PathFinder {
  /** Total over all calls of `find`. */
  examinedEdgeCount = 0;
  readonly #view: FilteredGraph;
  readonly #componentOf: Int32Array;
  /** By state: the edge through which the search reached it. */
  readonly #edgeTo: Int32Array;
  /** By state: the state that this edge came from. */
  readonly #previous: Int32Array;
  /** By state: the last search that reached it. Saves clearing the arrays between searches. */
  readonly #foundBySearch: Int32Array;
  #currentSearch = 0;

  constructor(view: FilteredGraph, componentOf: Int32Array) {
    this.#view = view;
    this.#componentOf = componentOf;
    this.#edgeTo = new Int32Array(view.stateCount);
    this.#previous = new Int32Array(view.stateCount);
    this.#foundBySearch = new Int32Array(view.stateCount);
  }

  /** Returns a shortest non-empty path with fewer than `lengthLimit` edges, if there is one. */
  find(from: number, to: number, lengthLimit = Number.POSITIVE_INFINITY): Path | undefined {
    const { graph } = this.#view;
    this.#currentSearch++;
    let frontier = [from];
    for (let length = 1; length < lengthLimit && frontier.length > 0; length++) {
      const nextFrontier: number[] = [];
      for (const state of frontier) {
        const node = this.#view.getNode(state);
        for (let edge = graph.firstEdge(node); edge !== NO_EDGE; edge = graph.nextEdge(edge)) {
          this.examinedEdgeCount++;
          const nextState = this.#view.follow(state, edge);
          if (nextState === FILTERED_OUT || this.#componentOf[nextState] !== this.#componentOf[from])
            continue;
          if (this.#foundBySearch[nextState] === this.#currentSearch) continue;
          this.#foundBySearch[nextState] = this.#currentSearch;
          this.#edgeTo[nextState] = edge;
          this.#previous[nextState] = state;
          if (nextState === to) return this.#buildPath(from, to);
          nextFrontier.push(nextState);
        }
      }
      frontier = nextFrontier;
    }
    return undefined;
  }

  #buildPath(from: number, to: number): Path {
    const path: number[] = [];
    let state = to;
    do {
      path.push(this.#edgeTo[state] ?? NO_EDGE);
      state = this.#previous[state] ?? from;
    } while (state !== from);
    return path.reverse();
  }
}
