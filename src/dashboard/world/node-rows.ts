import type { EventLog } from '../../explore/recorded/event-log.ts';

/** Numbers the nodes of a run by rows, for tables with a row for each node. Rows ascend with the identities. */
export class NodeRows {
  readonly ids: readonly number[];
  /** The row of each identity. A flat table, since identities are small: each lost disk adds the number of hosts. */
  readonly #rows: Int32Array;

  constructor(ids: Iterable<number>) {
    this.ids = [...new Set(ids)].filter((id) => id > 0).sort((a, b) => a - b);
    this.#rows = new Int32Array((this.ids.at(-1) ?? 0) + 1).fill(-1);
    this.ids.forEach((id, row) => {
      this.#rows[id] = row;
    });
  }

  /** The nodes that have an event in the log. */
  static of({ node }: EventLog): NodeRows {
    // Building a `Set` from a million numbers would block the page.
    const hasEvent: boolean[] = [];
    for (let at = 0; at < node.length; at += 1) hasEvent[node[at] as number] = true;
    return new NodeRows(Object.keys(hasEvent).map(Number));
  }

  get count(): number {
    return this.ids.length;
  }

  /** @returns −1 if no node has this identity */
  rowOf(id: number): number {
    return this.#rows[id] ?? -1;
  }

  idOf(row: number): number {
    return this.ids[row] ?? 0;
  }
}
