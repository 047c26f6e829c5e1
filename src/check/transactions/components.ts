import { NO_EDGE } from './dependency-graph.ts';
import type { Walk } from './walk.ts';

/** In state of the visit order of a state that was not visited yet. */
const UNVISITED = 0;

/**
 * Finds strongly connected components, by Tarjan's algorithm (1972) without recursion.
 * @returns their number, and for each state that of its component, from 1; 0 if the state is in no cycle
 */
export function findComponents(walk: Walk): { readonly count: number; readonly componentOf: Int32Array } {
  const { stateCount, graph } = walk;
  const component = new Int32Array(stateCount);
  /** The order in which states were first visited, from 1. */
  const visitOrder = new Int32Array(stateCount);
  /** The earliest state on the stack that can be reached from each state. */
  const earliestReachable = new Int32Array(stateCount);
  const isOnStack = new Uint8Array(stateCount);
  const nextEdge = new Int32Array(stateCount);
  const stack: number[] = [];
  const path: number[] = [];
  let clock = 0;
  let count = 0;

  const enter = (state: number): void => {
    clock++;
    visitOrder[state] = clock;
    earliestReachable[state] = clock;
    isOnStack[state] = 1;
    nextEdge[state] = graph.firstEdge(walk.getNode(state));
    stack.push(state);
    path.push(state);
  };
  const leave = (state: number): void => {
    path.pop();
    const parent = path.at(-1);
    if (parent !== undefined)
      earliestReachable[parent] = Math.min(earliestReachable[parent] ?? 0, earliestReachable[state] ?? 0);
    if (earliestReachable[state] !== visitOrder[state]) return;
    const isCycle = stack.at(-1) !== state;
    if (isCycle) count++;
    for (let member = stack.pop(); member !== undefined; member = stack.pop()) {
      isOnStack[member] = 0;
      component[member] = isCycle ? count : 0;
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
      const to = walk.follow(state, edge);
      if (to === NO_EDGE) continue;
      if (visitOrder[to] === UNVISITED) enter(to);
      else if (isOnStack[to] === 1)
        earliestReachable[state] = Math.min(earliestReachable[state] ?? 0, visitOrder[to] ?? 0);
    }
  }
  return { count, componentOf: component };
}
