import { NO_NODES, type NodeId } from '../../../base/model/ids.ts';
import type { KeyQuorum } from '../core/ring/key-quorum.ts';
import { RingQuorum } from '../core/ring/key-quorum.ts';
import type { RingView } from '../ring/ring-view.ts';

/**
 * Chooses the spare replicas of a quorum read, which are asked only if the others do not reply in time.
 *
 * Suspected replicas become spares first, then those whose ID is farthest above this node's. A node therefore
 * reads from itself and the same few neighbors for all keys, which lets it bundle requests.
 */
export class SpareReplicas {
  readonly #view: RingView;
  /** Each preference list, sorted by `distanceAbove`. The ring reuses its list objects until it changes. */
  readonly #nearestFirst = new WeakMap<readonly NodeId[], readonly NodeId[]>();

  constructor(view: RingView) {
    this.#view = view;
  }

  /** Returns the replicas beyond those needed for a quorum, or none while a ring change is pending. */
  choose(ringQuorum: KeyQuorum): readonly NodeId[] {
    // During a ring change, a read needs a quorum in both rings. A replica that is spare in one may be needed
    // in the other, so all are asked at once.
    if (!(ringQuorum instanceof RingQuorum)) return NO_NODES;
    const nearestFirst = this.#sortNearestFirst(ringQuorum.replicas);
    const isSuspected = (node: NodeId) => this.#view.isSuspected(node);
    const sorted = nearestFirst.some(isSuspected)
      ? sortForReading(nearestFirst, this.#view.self, isSuspected)
      : nearestFirst;
    return sorted.slice(Math.max(ringQuorum.needed, ringQuorum.forWrites.needed));
  }

  #sortNearestFirst(replicas: readonly NodeId[]): readonly NodeId[] {
    const cached = this.#nearestFirst.get(replicas);
    if (cached !== undefined) return cached;
    const { self } = this.#view;
    const sorted = [...replicas].sort((a, b) => distanceAbove(self, a) - distanceAbove(self, b));
    this.#nearestFirst.set(replicas, sorted);
    return sorted;
  }
}

/** How far `node` is above `self`, with wraparound: from node 3, node 4 is 1 and node 2 is 2^32 − 1. */
function distanceAbove(self: NodeId, node: NodeId): number {
  return (node - self) >>> 0;
}

/**
 * Orders replicas for reading: this node first, then unsuspected nodes, then suspected nodes. The order
 * within each group is preserved.
 */
export function sortForReading(
  replicas: readonly NodeId[],
  self: NodeId,
  isSuspected: (node: NodeId) => boolean,
): readonly NodeId[] {
  const trustedReplicas: NodeId[] = [];
  const suspectedReplicas: NodeId[] = [];
  for (const node of replicas) {
    if (node === self) trustedReplicas.unshift(node);
    else if (isSuspected(node)) suspectedReplicas.push(node);
    else trustedReplicas.push(node);
  }
  return suspectedReplicas.length === 0 ? trustedReplicas : [...trustedReplicas, ...suspectedReplicas];
}
