import type { LogRecord } from '../../trace/classic/log-record.ts';

/** The record that a node has failed. */
export interface NodeFailure {
  readonly node: number;
  readonly tick: number;
}

/** The nodes of a group, and those that failed, according to the log. */
export class Group {
  readonly #nodes = new Set<number>();
  readonly #failures = new Map<number, NodeFailure>();

  add(record: LogRecord): void {
    if (record.kind === 'app') this.#nodes.add(record.node);
    if (record.kind === 'failed' && !this.#failures.has(record.node)) this.#failures.set(record.node, record);
  }

  /** N: the number of nodes with a record `APP`. */
  get size(): number {
    return this.#nodes.size;
  }

  get nodes(): ReadonlySet<number> {
    return this.#nodes;
  }

  /** The failed nodes in order of their records. Only the first failure of a node counts. */
  get failures(): readonly NodeFailure[] {
    return [...this.#failures.values()];
  }

  /** The tick at which the node failed; undefined if it did not. */
  failedAt(node: number): number | undefined {
    return this.#failures.get(node)?.tick;
  }

  get survivors(): readonly number[] {
    return [...this.#nodes].filter((node) => !this.#failures.has(node));
  }
}

/** The address of a node in the log. */
export function formatAddress(node: number): string {
  return `${node}.0.0.0:0`;
}
