import type { NodeId } from '../ids.ts';

/** To which replicas a node offers one of its keys, and how soon. */
export interface OfferPlan {
  /** Replicas that may lack the key. */
  readonly targets: readonly NodeId[];
  /** The number of other holders of the key that send their offers before this one. */
  readonly rank: number;
}

const NO_OFFERS: OfferPlan = { targets: [], rank: 0 };

/**
 * The replicas to which a holder of a key offers it while a ring change is pending. If the change gives the key other
 * replicas, that is all of them, since each must confirm that it holds the key.
 * @param before the replicas in the ring in effect
 * @param next the replicas in the new ring
 */
export function planHandOver(self: NodeId, before: readonly NodeId[], next: readonly NodeId[]): OfferPlan {
  const isMoved = before.length !== next.length || before.some((replica) => !next.includes(replica));
  const rank = before.indexOf(self);
  return {
    targets: isMoved ? next.filter((replica) => replica !== self) : [],
    rank: rank === -1 ? before.length : rank,
  };
}

/**
 * The replicas to which a holder of a key offers it when its preference list changes. A holder that remains a
 * replica offers the key to the new replicas. One that does not offers it to all replicas, because it may only
 * drop its copy when all of them hold the key.
 */
export function planOffers(self: NodeId, before: readonly NodeId[], after: readonly NodeId[]): OfferPlan {
  return after.includes(self) && isSubset(after, before)
    ? NO_OFFERS
    : planOffersAfterMove(self, before, after);
}

function planOffersAfterMove(self: NodeId, before: readonly NodeId[], after: readonly NodeId[]): OfferPlan {
  const survivors = after.filter((replica) => before.includes(replica));
  if (!after.includes(self)) return { targets: after, rank: survivors.length };
  const rank = survivors.indexOf(self);
  return {
    targets: after.filter((replica) => replica !== self && !before.includes(replica)),
    // A holder that was in neither list comes after those that were.
    rank: rank === -1 ? survivors.length : rank,
  };
}

/**
 * Whether `superset` contains all of `subset`. The lists are nearly always equal, so nodes at the same place
 * are compared first.
 */
function isSubset(subset: readonly NodeId[], superset: readonly NodeId[]): boolean {
  for (let index = 0; index < subset.length; index += 1) {
    const node = subset[index] as NodeId;
    if (node !== superset[index] && !superset.includes(node)) return false;
  }
  return true;
}
