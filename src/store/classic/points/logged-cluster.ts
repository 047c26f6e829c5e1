import type { LogRecord } from '../logs/log-record.ts';

/** A logged node failure. */
export interface NodeFailure {
  readonly node: number;
  readonly tick: number;
}

/**
 * The cluster as a `dbg.log` (the log that all nodes of a classic testcase share) describes it: which nodes
 * exist and which of them failed. Each node announces itself with an `APP` record. Used by `Grader`.
 */
export class LoggedCluster {
  readonly #nodes = new Set<number>();
  readonly #failures = new Map<number, NodeFailure>();

  add(record: LogRecord): void {
    if (record.kind === 'app') this.#nodes.add(record.node);
    if (record.kind === 'failed' && !this.#failures.has(record.node)) this.#failures.set(record.node, record);
  }

  get size(): number {
    return this.#nodes.size;
  }

  get nodes(): ReadonlySet<number> {
    return this.#nodes;
  }

  /** The failures in log order. Only a node's first failure counts. */
  get failures(): readonly NodeFailure[] {
    return [...this.#failures.values()];
  }

  /** Returns the tick at which the node failed, or undefined if it never did. */
  failedAt(node: number): number | undefined {
    return this.#failures.get(node)?.tick;
  }

  get survivors(): readonly number[] {
    return [...this.#nodes].filter((node) => !this.#failures.has(node));
  }
}
