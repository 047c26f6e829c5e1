import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { Ring } from '../core/ring/ring.ts';

/** Maps keys to the nodes that store them. Implemented by `Ring` and `JointRing`. */
export interface ReplicaPlacement {
  /** Returns the number of the key's arc. All keys of an arc have the same replicas. */
  findArc(key: Key): number;
  /** Returns the replicas of a key for replication factor `count`, primary first. */
  preferenceList(key: Key, count: number): readonly NodeId[];
  /** Like `preferenceList`, but uncached. Used to look past the replicas, such as for hinted handoff. */
  clockwise(key: Key, count: number): readonly NodeId[];
}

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

function concatDistinct(first: readonly NodeId[], second: readonly NodeId[]): readonly NodeId[] {
  const nodes = first.slice();
  for (const node of second) if (!first.includes(node)) nodes.push(node);
  return nodes;
}
