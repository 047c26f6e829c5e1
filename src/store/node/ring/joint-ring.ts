import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { KeyQuorum } from '../core/ring/key-quorum.ts';
import type { ReplicaPlacement, Ring } from '../core/ring/ring.ts';

/**
 * The placement during a ring change: a key belongs to its replicas in both the current ring and
 * the next ring. Current replicas are listed first.
 */
export class JointRing implements ReplicaPlacement {
  readonly current: Ring;
  readonly next: Ring;
  /** Cached preference lists by arc, for the replication factor `#cachedReplicaCount`. */
  readonly #preferenceLists = new Map<number, readonly NodeId[]>();
  #cachedReplicaCount = 0;

  constructor(current: Ring, next: Ring) {
    this.current = current;
    this.next = next;
  }

  /** An arc is the overlap of an arc of each ring. */
  findArc(key: Key): number {
    return this.current.findArc(key) * (this.next.arcCount + 1) + this.next.findArc(key);
  }

  preferenceList(key: Key, count: number): readonly NodeId[] {
    if (count !== this.#cachedReplicaCount) this.#preferenceLists.clear();
    this.#cachedReplicaCount = count;
    const arc = this.findArc(key);
    let list = this.#preferenceLists.get(arc);
    if (list === undefined) {
      list = concatDistinct(this.current.preferenceList(key, count), this.next.preferenceList(key, count));
      this.#preferenceLists.set(arc, list);
    }
    return list;
  }

  clockwise(key: Key, count: number): readonly NodeId[] {
    return concatDistinct(this.current.clockwise(key, count), this.next.clockwise(key, count));
  }
}

/**
 * While a ring change is pending, an operation needs a quorum in both the current and the next ring, so that any two
 * operations overlap in at least one of them.
 * Sources: Ongaro and Ousterhout, Raft, 2014, §6 (joint consensus); Lynch and Shvartsman, RAMBO, 2002.
 */
export class JointQuorum implements KeyQuorum {
  readonly replicas: readonly NodeId[];
  /** R and W of an agreed ring are equal. */
  readonly forWrites: KeyQuorum = this;
  readonly #current: KeyQuorum;
  readonly #next: KeyQuorum;

  constructor(current: KeyQuorum, next: KeyQuorum) {
    this.replicas = concatDistinct(current.replicas, next.replicas);
    this.#current = current;
    this.#next = next;
  }

  isReachedBy(nodes: readonly NodeId[]): boolean {
    return this.#current.isReachedBy(nodes) && this.#next.isReachedBy(nodes);
  }

  isImpossibleWithout(nodes: readonly NodeId[]): boolean {
    return this.#current.isImpossibleWithout(nodes) || this.#next.isImpossibleWithout(nodes);
  }

  get isImpossible(): boolean {
    return this.#current.isImpossible || this.#next.isImpossible;
  }
}

function concatDistinct(first: readonly NodeId[], second: readonly NodeId[]): readonly NodeId[] {
  const nodes = first.slice();
  for (const node of second) if (!first.includes(node)) nodes.push(node);
  return nodes;
}
