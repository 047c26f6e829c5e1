import type { EventLog } from '../../runner/report/recording/event-log.ts';

/**
 * Maps the node IDs of a run to dense row numbers, 0 to `count - 1`, in ascending order of ID. Per-node
 * arrays are indexed by row. IDs can have gaps, because a host that loses its disk restarts under a new ID.
 */
export class NodeRows {
  readonly ids: readonly number[];
  /** The row of each ID, or -1. IDs are small enough for an array: a disk loss adds the host count to one. */
  readonly #rows: Int32Array;

  constructor(ids: Iterable<number>) {
    // The ID 0 stands for an event without a node.
    this.ids = [...new Set(ids)].filter((id) => id > 0).sort((a, b) => a - b);
    this.#rows = new Int32Array((this.ids.at(-1) ?? 0) + 1).fill(-1);
    this.ids.forEach((id, row) => {
      this.#rows[id] = row;
    });
  }

  /** Creates the rows for all nodes that have an event in the log. */
  static of({ node }: EventLog): NodeRows {
    // Building a `Set` from a million numbers would block the page.
    const hasEvent: boolean[] = [];
    for (let eventIndex = 0; eventIndex < node.length; eventIndex += 1)
      hasEvent[node[eventIndex] as number] = true;
    return new NodeRows(Object.keys(hasEvent).map(Number));
  }

  get count(): number {
    return this.ids.length;
  }

  /** Returns the row of a node, or -1 if the ID is unknown. */
  rowOf(id: number): number {
    return this.#rows[id] ?? -1;
  }
}
