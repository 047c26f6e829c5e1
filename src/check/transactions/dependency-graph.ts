import { growArray } from '../collections.ts';

/**
 * The kinds of edge from a first transaction to a second, as bits so that they can be masked. The first three
 * are the ww, wr and rw of Kingsbury and Alvaro, "Elle", VLDB 2020.
 */
export const DEPENDENCY = {
  /** Both wrote the same key, in this order. */
  writeWrite: 1,
  /** The second read what the first wrote. */
  writeRead: 2,
  /** The first read a value that the second overwrote (an anti-dependency). */
  readWrite: 4,
  /** The first returned before the second was called. */
  realTime: 8,
  /** Like `readWrite`, but the first also wrote the key: before the second, unless an update was lost. */
  readUpdate: 16,
} as const;

/** The kind of an edge that leaves a helper node. It continues whatever dependency entered that node. */
const CONTINUATION = 32;

export const NO_EDGE = -1;

const INITIAL_EDGE_CAPACITY = 1024;

/**
 * A directed graph of dependencies between transactions, in which a cycle is an isolation anomaly. Nodes 0 to
 * n - 1 are the transactions. Higher nodes are helpers that connect two groups of transactions without an
 * edge for every pair. Edges are numbers that index parallel typed arrays.
 */
export class DependencyGraph {
  #nodeCount: number;
  #edgeCount = 0;
  #from = new Int32Array(INITIAL_EDGE_CAPACITY);
  #to = new Int32Array(INITIAL_EDGE_CAPACITY);
  #kind = new Int32Array(INITIAL_EDGE_CAPACITY);
  #writeIndex = new Int32Array(INITIAL_EDGE_CAPACITY);
  // Adjacency lists, built by `indexEdges`.
  #firstEdgeByNode = new Int32Array(0);
  #nextSiblingByEdge = new Int32Array(0);

  constructor(transactionCount: number) {
    this.#nodeCount = transactionCount;
  }

  get nodeCount(): number {
    return this.#nodeCount;
  }

  /** Adds a helper node and returns its number. */
  addHelperNode(): number {
    return this.#nodeCount++;
  }

  /**
   * Adds an edge, unless it is a self-loop. `writeIndex` points into the model's list of writes, for
   * explanations. Real-time edges and edges into a helper node need none.
   */
  addEdge(from: number, to: number, kind: number, writeIndex = 0): void {
    if (from === to) return;
    const edge = this.#edgeCount++;
    if (edge === this.#from.length) {
      this.#from = growArray(this.#from);
      this.#to = growArray(this.#to);
      this.#kind = growArray(this.#kind);
      this.#writeIndex = growArray(this.#writeIndex);
    }
    this.#from[edge] = from;
    this.#to[edge] = to;
    this.#kind[edge] = kind;
    this.#writeIndex[edge] = writeIndex;
  }

  /** Adds an edge that leaves a helper node. Every search follows such edges, whatever its mask. */
  addContinuation(from: number, to: number, writeIndex = 0): void {
    this.addEdge(from, to, CONTINUATION, writeIndex);
  }

  /** Builds the adjacency lists for `firstEdge` and `nextEdge`. Call after adding all edges. */
  indexEdges(): void {
    this.#firstEdgeByNode = new Int32Array(this.#nodeCount).fill(NO_EDGE);
    this.#nextSiblingByEdge = new Int32Array(this.#edgeCount);
    for (let edge = this.#edgeCount - 1; edge >= 0; edge--) {
      const from = this.#from[edge] ?? 0;
      this.#nextSiblingByEdge[edge] = this.#firstEdgeByNode[from] ?? NO_EDGE;
      this.#firstEdgeByNode[from] = edge;
    }
  }

  firstEdge(node: number): number {
    return this.#firstEdgeByNode[node] ?? NO_EDGE;
  }

  nextEdge(edge: number): number {
    return this.#nextSiblingByEdge[edge] ?? NO_EDGE;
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

  /** Returns true if the edge's kind is in the mask, or the edge is a continuation. */
  hasKind(edge: number, kindMask: number): boolean {
    return (this.kind(edge) & (kindMask | CONTINUATION)) !== 0;
  }
}
