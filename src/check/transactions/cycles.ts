/** Finds short cycles in the dependency graph of transactions. Each one proves an anomaly. */
import { findComponents } from './components.ts';
import type { DependencyGraph } from './dependency-graph.ts';
import { DEPENDENCY, NO_EDGE } from './dependency-graph.ts';
import { Walk } from './walk.ts';

/** Edges, each of which starts where the previous one ends; the first starts where the last ends. */
export type Cycle = readonly number[];

/** Maximum number of edges that are examined to find a shorter cycle. */
const MAX_EXAMINED_EDGES = 2_000_000;

/** Returns a cycle of these dependencies, as short as could be found, or `undefined` if there is none. */
export function findCycle(walk: Walk): Cycle | undefined {
  const { count, componentOf } = findComponents(walk);
  if (count === 0) return undefined;
  const finder = new PathFinder(walk, componentOf);
  let shortest: Cycle | undefined;
  for (let state = 0; state < walk.stateCount; state++) {
    if (componentOf[state] === 0) continue;
    const cycle = finder.find(state, state, shortest?.length);
    if (cycle !== undefined) shortest = cycle;
    if (finder.examinedEdges > MAX_EXAMINED_EDGES && shortest !== undefined) break;
  }
  return shortest;
}

/** Finds a cycle with exactly one dependency `readWrite`. */
export function findSingleReadWriteCycle(graph: DependencyGraph, kinds: number): Cycle | undefined {
  const components = findComponents(new Walk(graph, kinds | DEPENDENCY.readWrite));
  const finder = new PathFinder(new Walk(graph, kinds), components.componentOf);
  let shortest: Cycle | undefined;
  for (let from = 0; from < graph.nodes; from++) {
    if (components.componentOf[from] === 0) continue;
    for (let edge = graph.firstEdge(from); edge !== NO_EDGE; edge = graph.nextEdge(edge)) {
      if (
        graph.kind(edge) !== DEPENDENCY.readWrite ||
        components.componentOf[graph.to(edge)] !== components.componentOf[from]
      )
        continue;
      const wayBack = finder.find(graph.to(edge), from, shortest && shortest.length - 1);
      if (wayBack !== undefined) shortest = [edge, ...wayBack];
      if (finder.examinedEdges > MAX_EXAMINED_EDGES) return shortest;
    }
  }
  return shortest;
}

/** Finds shortest paths within a component by breadth-first search. */
class PathFinder {
  /** Edges examined by all searches. */
  examinedEdges = 0;
  readonly #walk: Walk;
  readonly #components: Int32Array;
  /**
   * Indexed by state: the edge and the previous state that led to it, and the number of the search for which these are valid.
   */
  readonly #edge: Int32Array;
  readonly #previous: Int32Array;
  readonly #foundBySearch: Int32Array;
  #currentSearch = 0;

  constructor(walk: Walk, components: Int32Array) {
    this.#walk = walk;
    this.#components = components;
    this.#edge = new Int32Array(walk.stateCount);
    this.#previous = new Int32Array(walk.stateCount);
    this.#foundBySearch = new Int32Array(walk.stateCount);
  }

  /** @param maxLength find only paths with fewer edges than this */
  find(from: number, to: number, maxLength = Number.POSITIVE_INFINITY): Cycle | undefined {
    const { graph } = this.#walk;
    this.#currentSearch++;
    let frontier = [from];
    for (let length = 1; length < maxLength && frontier.length > 0; length++) {
      const nextFrontier: number[] = [];
      for (const state of frontier) {
        for (
          let edge = graph.firstEdge(this.#walk.getNode(state));
          edge !== NO_EDGE;
          edge = graph.nextEdge(edge)
        ) {
          this.examinedEdges++;
          const reached = this.#walk.follow(state, edge);
          if (reached === NO_EDGE || this.#components[reached] !== this.#components[from]) continue;
          if (this.#foundBySearch[reached] === this.#currentSearch) continue;
          this.#foundBySearch[reached] = this.#currentSearch;
          this.#edge[reached] = edge;
          this.#previous[reached] = state;
          if (reached === to) return this.#buildPath(to, from);
          nextFrontier.push(reached);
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
