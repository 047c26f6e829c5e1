import { NO_EDGE } from './dependency-graph.ts';
import { FILTERED_OUT, type FilteredGraph } from './filtered-graph.ts';

/** The component of a state that is on no cycle. */
export const NO_COMPONENT = 0;
/** The `visitOrder` of a state that has not been visited. */
const UNVISITED = 0;

/**
 * Finds the strongly connected components of a filtered dependency graph with an iterative form of Tarjan's
 * algorithm (1972). Cycle searches use them to skip everything that is not on a cycle. A state is a node of
 * the filtered graph.
 * @returns the number of components with more than one state, and each state's component, counted from 1
 */
export function findComponents(view: FilteredGraph): {
  readonly componentCount: number;
  readonly componentOf: Int32Array;
} {
  const { stateCount, graph } = view;
  const componentOf = new Int32Array(stateCount);
  // Tarjan's "index": the 1-based order in which states are first visited.
  const visitOrder = new Int32Array(stateCount);
  // Tarjan's "lowlink": the lowest visit order reachable from the state that is still on the stack.
  const earliestReachable = new Int32Array(stateCount);
  const isOnStack = new Uint8Array(stateCount);
  const nextEdge = new Int32Array(stateCount);
  const stack: number[] = [];
  // The current depth-first path, in place of the call stack.
  const path: number[] = [];
  let visitedCount = 0;
  let componentCount = 0;

  const enter = (state: number): void => {
    visitedCount++;
    visitOrder[state] = visitedCount;
    earliestReachable[state] = visitedCount;
    isOnStack[state] = 1;
    nextEdge[state] = graph.firstEdge(view.getNode(state));
    stack.push(state);
    path.push(state);
  };
  const leave = (state: number): void => {
    path.pop();
    const parent = path.at(-1);
    if (parent !== undefined)
      earliestReachable[parent] = Math.min(earliestReachable[parent] ?? 0, earliestReachable[state] ?? 0);
    // Only the first state of a component reaches nothing earlier. The component is the stack from there up.
    if (earliestReachable[state] !== visitOrder[state]) return;
    // The graph has no self-loops, so a component of one state is not a cycle.
    const isCycle = stack.at(-1) !== state;
    if (isCycle) componentCount++;
    for (let member = stack.pop(); member !== undefined; member = stack.pop()) {
      isOnStack[member] = 0;
      componentOf[member] = isCycle ? componentCount : NO_COMPONENT;
      if (member === state) break;
    }
  };

  for (let root = 0; root < stateCount; root++) {
    if (visitOrder[root] !== UNVISITED) continue;
    enter(root);
    for (let state = path.at(-1); state !== undefined; state = path.at(-1)) {
      const edge = nextEdge[state] ?? NO_EDGE;
      if (edge === NO_EDGE) {
        leave(state);
        continue;
      }
      nextEdge[state] = graph.nextEdge(edge);
      const nextState = view.follow(state, edge);
      if (nextState === FILTERED_OUT) continue;
      if (visitOrder[nextState] === UNVISITED) enter(nextState);
      else if (isOnStack[nextState] === 1)
        earliestReachable[state] = Math.min(earliestReachable[state] ?? 0, visitOrder[nextState] ?? 0);
    }
  }
  return { componentCount, componentOf };
}
