import type { Key } from '../../base/model/ids.ts';
import type { RingPlan } from '../../runner/report/recording/playback.ts';
import { Ring } from '../../store/node/core/ring/ring.ts';
import { createRingMembers, type RingView } from './views.ts';

/** Display names of a key's first replicas, in clockwise order from the key's position. */
export const REPLICA_ROLES = ['PRIMARY', 'SECONDARY', 'TERTIARY'] as const;

/** Returns the display name of the replica at a 0-based index, such as `PRIMARY` or `replica 4`. */
export function formatReplicaRole(index: number): string {
  return REPLICA_ROLES[index] ?? `replica ${index + 1}`;
}

/** Computes the replicas of keys with the store's own `Ring`, which is costly to build and so is cached. */
export class KeyPlacements {
  readonly #rings = new Map<string, Ring>();
  readonly #plan: RingPlan;

  constructor(plan: RingPlan) {
    this.#plan = plan;
  }

  /** Returns the node IDs of a key's replicas on the ring as one node sees it, primary first. */
  findReplicas(key: string, { members, fingerprint }: RingView): readonly number[] {
    if (members.length === 0) return [];
    const ring =
      this.#rings.get(fingerprint) ??
      new Ring(createRingMembers(members, this.#plan), this.#plan.tokensPerNode);
    this.#rings.set(fingerprint, ring);
    return ring.preferenceList(key as Key, this.#plan.replicas);
  }
}
