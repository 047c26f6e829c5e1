import { Ring } from './ring.ts';
import type { RingMembers } from './ring-members.ts';

/** Nodes learn of a membership change at different times, so a few rings are in use at once. */
const MAX_RINGS = 4;

/**
 * Caches recently built rings, so that simulated nodes with the same members share one copy of the token
 * arrays. Each call still returns a new `Ring` object, because nodes detect ring changes by object identity.
 */
export class RingCache {
  readonly #tokensPerNode: number;
  /** Newest first. No two rings have the same members. */
  readonly #recentRings: Ring[] = [];

  constructor(tokensPerNode: number) {
    this.#tokensPerNode = tokensPerNode;
  }

  /** Returns a ring of `members`. On a cache miss, it reuses the tokens of `previousRing` where possible. */
  getRing(members: RingMembers, previousRing: Ring | undefined): Ring {
    const equalRing = this.#recentRings.find((ring) => ring.hasMembers(members));
    const ring = new Ring(members, this.#tokensPerNode, equalRing ?? previousRing);
    if (equalRing !== undefined) return ring;
    this.#recentRings.unshift(ring);
    this.#recentRings.length = Math.min(this.#recentRings.length, MAX_RINGS);
    return ring;
  }
}
