import type { Key } from '../../core/ids.ts';
import { keyPosition } from '../../core/ring/position.ts';
import { Ring } from '../../core/ring/ring.ts';
import type { RingPlan } from '../../explore/recorded/playback.ts';
import { positionToAngle } from './layout.ts';
import type { RingView } from './views.ts';
import { createRingMembers } from './views.ts';

/** Display names of a key's first replicas, in clockwise order from the key's position. */
export const REPLICA_ROLES = ['PRIMARY', 'SECONDARY', 'TERTIARY'] as const;

/** Returns the display name of the replica at a 0-based index, such as `PRIMARY` or `replica 4`. */
export function formatReplicaRole(index: number): string {
  return REPLICA_ROLES[index] ?? `replica ${index + 1}`;
}

/** Where a key lies on the ring drawing, and which nodes store it. */
export interface KeyPlacement {
  readonly angle: number;
  /** Node IDs, primary first. */
  readonly replicas: readonly number[];
}

/**
 * Computes the replicas of keys with the store's own `Ring`. Building a ring is expensive, so rings are
 * cached by the fingerprint of the view.
 */
export class KeyPlacements {
  readonly #rings = new Map<string, Ring>();
  readonly #plan: RingPlan;

  constructor(plan: RingPlan) {
    this.#plan = plan;
  }

  /** Locates a key on the ring as one node sees it. */
  find(key: string, { members, fingerprint }: RingView): KeyPlacement {
    const angle = positionToAngle(keyPosition(key as Key));
    if (members.length === 0) return { angle, replicas: [] };
    const cached = this.#rings.get(fingerprint);
    const ring = cached ?? new Ring(createRingMembers(members, this.#plan), this.#plan.tokensPerNode);
    if (cached === undefined) this.#rings.set(fingerprint, ring);
    return { angle, replicas: ring.preferenceList(key as Key, this.#plan.replicas) };
  }
}
