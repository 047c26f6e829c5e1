import type { NodeId } from '../../../../base/model/ids.ts';

/**
 * The replicas to which `Stabilizer` should offer a key because of a ring change, and when. An offer names a
 * key and its version; the record follows only if the replica asks for it.
 */
export interface OfferPlan {
  /** The replicas that may be missing the key. */
  readonly targets: readonly NodeId[];
  /** How many other nodes go first. The offer is delayed by `rank * stabilizeStaggerTicks`. */
  readonly rank: number;
}

const NO_OFFERS: OfferPlan = { targets: [], rank: 0 };

/**
 * Plans the offers of node `self` for a key whose replicas have changed. A node that is still a replica
 * offers the key to the added replicas. Any other node offers it to all replicas, because it may drop its
 * copy only once they all have the key.
 */
export function planOffersAfterChange(
  self: NodeId,
  oldReplicas: readonly NodeId[],
  newReplicas: readonly NodeId[],
): OfferPlan {
  if (newReplicas.includes(self) && isSubset(newReplicas, oldReplicas)) return NO_OFFERS;
  const survivors = newReplicas.filter((replica) => oldReplicas.includes(replica));
  if (!newReplicas.includes(self)) return { targets: newReplicas, rank: survivors.length };
  const rank = survivors.indexOf(self);
  return {
    targets: newReplicas.filter((replica) => replica !== self && !oldReplicas.includes(replica)),
    // A node that has just become a replica goes after the surviving ones.
    rank: rank === -1 ? survivors.length : rank,
  };
}

/** Most keys need no offer, and a sweep then need not read their records. */
export function hasTargets(plans: readonly OfferPlan[]): boolean {
  return plans.some(({ targets }) => targets.length > 0);
}

/** Not `every` with `includes`: this runs for each write, and the lists are nearly always equal. */
function isSubset(subset: readonly NodeId[], superset: readonly NodeId[]): boolean {
  for (let index = 0; index < subset.length; index += 1) {
    const node = subset[index] as NodeId;
    if (node !== superset[index] && !superset.includes(node)) return false;
  }
  return true;
}
