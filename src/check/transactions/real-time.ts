import { must } from '../../base/lib/assert.ts';
import { returnPosition } from '../models/timeline.ts';
import { DEPENDENCY, type DependencyGraph } from './dependency-graph.ts';
import type { Transaction } from './transaction.ts';

/**
 * Adds real-time edges to the graph: a transaction precedes every transaction that was called after it
 * returned. To avoid O(n²) edges, each return gets a helper node. These form a chain in time order, and each
 * transaction is linked from the last return before its call.
 * @param transactions in call order
 */
export function addRealTimeEdges(graph: DependencyGraph, transactions: readonly Transaction[]): void {
  const getReturn = (id: number): number => returnPosition(must(transactions[id], 'transaction').operation);
  const idsByReturn = [...transactions.keys()]
    .filter((id) => getReturn(id) < Number.POSITIVE_INFINITY)
    .sort((a, b) => getReturn(a) - getReturn(b));
  let returnedCount = 0;
  let latestReturnNode: number | undefined;
  for (const [id, { operation }] of transactions.entries()) {
    while (returnedCount < idsByReturn.length) {
      const earlierId = idsByReturn[returnedCount] ?? 0;
      if (getReturn(earlierId) > operation.call) break;
      returnedCount++;
      const returnNode = graph.addHelperNode();
      // Only this edge into the chain has a kind. A continuation is an edge that extends the dependency by
      // which a path entered the helper node, so the whole path counts as one real-time dependency.
      graph.addEdge(earlierId, returnNode, DEPENDENCY.realTime);
      if (latestReturnNode !== undefined) graph.addContinuation(latestReturnNode, returnNode);
      latestReturnNode = returnNode;
    }
    if (latestReturnNode !== undefined) graph.addContinuation(latestReturnNode, id);
  }
}
