import { addRealTimeOrder } from '../order/client-order.ts';
import { DEPENDENCY, type DependencyGraph } from './dependency-graph.ts';
import type { Transaction } from './transaction.ts';

/**
 * Adds real-time edges to the graph: a transaction precedes every transaction that was called after it
 * returned. Only the edge into the chain of helper nodes has a kind, so a whole path counts as one dependency.
 * @param transactions in call order
 */
export function addRealTimeEdges(graph: DependencyGraph, transactions: readonly Transaction[]): void {
  addRealTimeOrder(
    transactions.map(({ operation }) => operation),
    {
      addHelper: () => graph.addHelperNode(),
      addReturn: (id, helper) => graph.addEdge(id, helper, DEPENDENCY.realTime),
      addLink: (helper, nextHelper) => graph.addContinuation(helper, nextHelper),
      addCall: (helper, id) => graph.addContinuation(helper, id),
    },
  );
}
