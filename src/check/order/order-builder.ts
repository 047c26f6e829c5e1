import { returnPosition } from '../models/timeline.ts';
import type { ClientOperation } from '../operation.ts';
import { addRealTimeOrder } from './client-order.ts';
import { OrderSearch } from './order-search.ts';

/** Collects the nodes and facts of an `OrderSearch`. The first nodes are the operations, by index. */
export class OrderBuilder {
  /** By node: where it starts out. */
  readonly times: number[];
  readonly #operations: readonly ClientOperation[];
  /** Pairs of nodes, flattened. */
  readonly #facts = { transitive: [] as number[], direct: [] as number[] };

  /** @param operations in call order */
  constructor(operations: readonly ClientOperation[]) {
    this.#operations = operations;
    this.times = operations.map((operation) =>
      operation.outcome === 'ok' ? returnPosition(operation) : operation.call,
    );
  }

  addNode(time: number): number {
    return this.times.push(time) - 1;
  }

  addFact(from: number, to: number, kind: 'direct' | 'transitive' = 'direct'): void {
    this.#facts[kind].push(from, to);
  }

  /** @param getStart returns the node at which an operation starts */
  addRealTime(getStart: (index: number) => number): void {
    addRealTimeOrder(this.#operations, {
      addHelper: (time) => this.addNode(time),
      addReturn: (index, helper) => this.addFact(index, helper, 'transitive'),
      addLink: (helper, nextHelper) => this.addFact(helper, nextHelper, 'transitive'),
      addCall: (helper, index) => this.addFact(helper, getStart(index), 'transitive'),
    });
  }

  build(): OrderSearch {
    const search = new OrderSearch(this.times);
    for (const kind of ['transitive', 'direct'] as const) {
      const nodes = this.#facts[kind];
      for (let index = 0; index < nodes.length; index += 2)
        search.addFact(nodes[index] ?? 0, nodes[index + 1] ?? 0, kind);
    }
    return search;
  }
}
