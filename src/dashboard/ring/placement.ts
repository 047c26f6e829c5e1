import type { Key } from '../../core/ids.ts';
import { keyPosition } from '../../core/ring/position.ts';
import { Ring } from '../../core/ring/ring.ts';
import type { RingPlan } from '../../explore/recorded/playback.ts';
import { positionToAngle } from './layout.ts';
import type { RingView } from './views.ts';
import { createRingMembers } from './views.ts';

/** The names of the replicas of a key, clockwise from its position. */
export const PLACES = ['PRIMARY', 'SECONDARY', 'TERTIARY'] as const;

/** The place of a key on a ring, and its replicas. */
export interface KeyPlacement {
  readonly angle: number;
  /** PRIMARY first. */
  readonly replicas: readonly number[];
}

/** Finds the replicas of keys. Rings are cached, since building one takes long. */
export class KeyPlacements {
  readonly #rings = new Map<string, Ring>();
  readonly #plan: RingPlan;

  constructor(plan: RingPlan) {
    this.#plan = plan;
  }

  find(key: string, { members, fingerprint }: RingView): KeyPlacement {
    const angle = positionToAngle(keyPosition(key as Key));
    if (members.length === 0) return { angle, replicas: [] };
    const cached = this.#rings.get(fingerprint);
    const ring = cached ?? new Ring(createRingMembers(members, this.#plan), this.#plan.tokensPerNode);
    if (cached === undefined) this.#rings.set(fingerprint, ring);
    return { angle, replicas: ring.preferenceList(key as Key, this.#plan.replicas) };
  }
}
