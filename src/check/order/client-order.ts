/** The two orders that clients impose on their operations: the order within a session, and real time. */
import { returnPosition } from '../models/timeline.ts';
import type { ClientOperation } from '../operation.ts';

/**
 * Returns, for each operation, the index of the last successful one that its process called before. An
 * operation with an unknown outcome precedes nothing, since it may take effect at any later time.
 * @param operations in call order
 */
export function findSessionPredecessors(
  operations: readonly ClientOperation[],
): readonly (number | undefined)[] {
  const lastByProcess = new Map<number | string, number>();
  return operations.map(({ process, outcome }, index) => {
    const predecessor = lastByProcess.get(process);
    if (outcome === 'ok') lastByProcess.set(process, index);
    return predecessor;
  });
}

/** Receives the edges of real time. They pass through a chain of helper nodes, one for each return. */
export interface RealTimeGraph {
  addHelper(time: number): number;
  /** An operation precedes the helper of its return. */
  addReturn(index: number, helper: number): void;
  /** A helper precedes the next one. */
  addLink(helper: number, nextHelper: number): void;
  /** A helper precedes an operation that was called later. */
  addCall(helper: number, index: number): void;
}

/**
 * Orders each operation before all that were called after it returned, with O(n) edges.
 * @param operations in call order
 */
export function addRealTimeOrder(operations: readonly ClientOperation[], graph: RealTimeGraph): void {
  const returns = operations.map(returnPosition);
  const byReturn = [...operations.keys()]
    .filter((index) => returns[index] !== Number.POSITIVE_INFINITY)
    .sort((a, b) => (returns[a] ?? 0) - (returns[b] ?? 0));
  let returnedCount = 0;
  let latestHelper: number | undefined;
  for (const [index, { call }] of operations.entries()) {
    for (; returnedCount < byReturn.length; returnedCount++) {
      const earlier = byReturn[returnedCount] ?? 0;
      const returnedAt = returns[earlier] ?? 0;
      if (returnedAt > call) break;
      const helper = graph.addHelper(returnedAt);
      graph.addReturn(earlier, helper);
      if (latestHelper !== undefined) graph.addLink(latestHelper, helper);
      latestHelper = helper;
    }
    if (latestHelper !== undefined) graph.addCall(latestHelper, index);
  }
}
