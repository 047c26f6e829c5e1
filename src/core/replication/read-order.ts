import type { NodeId } from '../ids.ts';
import { NO_NODES } from '../ids.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { KeyQuorum } from './key-quorum.ts';

/**
 * Chooses the spare replicas of a quorum read, which are asked only if the others do not reply in time: suspected
 * ones, and those whose number is farthest above that of this node. So a node asks itself and the same few neighbours
 * for all keys, and requests can share a message.
 */
export class SpareReplicas {
  readonly #view: RingView;
  /** Each preference list, nearest replica first. The ring returns the same list objects until it changes. */
  readonly #nearestFirst = new WeakMap<readonly NodeId[], readonly NodeId[]>();

  constructor(view: RingView) {
    this.#view = view;
  }

  /** There are none while a ring change is pending. */
  choose({ parts }: KeyQuorum): readonly NodeId[] {
    const [part] = parts;
    if (part === undefined || parts.length > 1) return NO_NODES;
    const nearestFirst = this.#sortNearestFirst(part.replicas);
    const isSuspected = (node: NodeId) => this.#view.isSuspected(node);
    const sorted = nearestFirst.some(isSuspected)
      ? sortForReading(nearestFirst, this.#view.self, isSuspected)
      : nearestFirst;
    return sorted.slice(part.needed);
  }

  #sortNearestFirst(replicas: readonly NodeId[]): readonly NodeId[] {
    const sortedBefore = this.#nearestFirst.get(replicas);
    if (sortedBefore !== undefined) return sortedBefore;
    const { self } = this.#view;
    const sorted = [...replicas].sort((a, b) => distanceAbove(self, a) - distanceAbove(self, b));
    this.#nearestFirst.set(replicas, sorted);
    return sorted;
  }
}

/** How far a node number is above another one, with wrap-around: from node 3, node 4 is at 1 and node 2 at 2^32 − 1. */
function distanceAbove(self: NodeId, node: NodeId): number {
  return (node - self) >>> 0;
}

/**
 * Sorts replicas for reading: this node, then nodes that are not suspected, then the others, each group in the
 * order of the preference list.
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
