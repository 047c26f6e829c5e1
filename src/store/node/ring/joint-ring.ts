import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { Ring } from './ring.ts';

/** Maps keys to the nodes that store them. Implemented by `Ring` and `JointRing`. */
export interface ReplicaPlacement {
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

  constructor(current: Ring, next: Ring) {
    this.current = current;
    this.next = next;
  }

  preferenceList(key: Key, count: number): readonly NodeId[] {
    return concatDistinct(this.current.preferenceList(key, count), this.next.preferenceList(key, count));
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
