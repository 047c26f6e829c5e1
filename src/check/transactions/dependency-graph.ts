import { growInts } from '../collections.ts';

/** How one transaction depends on another (ww, wr, rw in Elle). Each kind is a bit, so that a search can exclude some. */
export const DEPENDENCY = {
  /** Both wrote the same key, in this order. */
  writeWrite: 1,
  /** The second read what the first wrote. */
  writeRead: 2,
  /** The first read a value that the second replaced: an anti-dependency. */
  readWrite: 4,
  /** The first had ended before the second began. */
  realTime: 8,
  /**
   * The first read a value that the second replaced, and wrote the key itself. If no update is lost, it wrote before the
   * second one did.
   */
  readUpdate: 16,
} as const;

/** Kind of an edge from a helper node, which continues the dependency that led there. */
const CONTINUATION = 32;

export const NO_EDGE = -1;

/**
 * The dependencies between transactions. Nodes are the transactions by number, followed by helper nodes, which reduce the
 * number of edges between large groups.
 */
export class DependencyGraph {
  #nodes: number;
  #size = 0;
  #from = new Int32Array(1024);
  #to = new Int32Array(1024);
  #kind = new Int32Array(1024);
  #writeIndex = new Int32Array(1024);
  /** Indexed by node: its first edge. By edge: the next one from the same node. Filled by `indexEdges`. */
  #first = new Int32Array(0);
  #next = new Int32Array(0);

  constructor(transactions: number) {
    this.#nodes = transactions;
  }

  get nodes(): number {
    return this.#nodes;
  }

  addNode(): number {
    this.#nodes++;
    return this.#nodes - 1;
  }

  /** @param writeIndex index of the write that the dependency is about, for its explanation */
  add(from: number, to: number, kind: number, writeIndex = 0): void {
    if (from === to) return;
    const edge = this.#size++;
    if (edge === this.#from.length) {
      this.#from = growInts(this.#from);
      this.#to = growInts(this.#to);
      this.#kind = growInts(this.#kind);
      this.#writeIndex = growInts(this.#writeIndex);
    }
    this.#from[edge] = from;
    this.#to[edge] = to;
    this.#kind[edge] = kind;
    this.#writeIndex[edge] = writeIndex;
  }

  /** Adds an edge from a helper node. The edge that led to the node defines the kind. */
  addContinuation(from: number, to: number, writeIndex = 0): void {
    this.add(from, to, CONTINUATION, writeIndex);
  }

  /** Prepares edges for searches. None can be added afterwards. */
  indexEdges(): void {
    this.#first = new Int32Array(this.#nodes).fill(NO_EDGE);
    this.#next = new Int32Array(this.#size);
    for (let edge = this.#size - 1; edge >= 0; edge--) {
      const from = this.#from[edge] ?? 0;
      this.#next[edge] = this.#first[from] ?? NO_EDGE;
      this.#first[from] = edge;
    }
  }

  firstEdge(node: number): number {
    return this.#first[node] ?? NO_EDGE;
  }

  nextEdge(edge: number): number {
    return this.#next[edge] ?? NO_EDGE;
  }

  from(edge: number): number {
    return this.#from[edge] ?? 0;
  }

  to(edge: number): number {
    return this.#to[edge] ?? 0;
  }

  kind(edge: number): number {
    return this.#kind[edge] ?? 0;
  }

  writeIndex(edge: number): number {
    return this.#writeIndex[edge] ?? 0;
  }

  isContinuation(edge: number): boolean {
    return this.#kind[edge] === CONTINUATION;
  }

  /** Whether the edge belongs to one of these kinds. */
  hasKind(edge: number, kinds: number): boolean {
    return (this.kind(edge) & (kinds | CONTINUATION)) !== 0;
  }
}
