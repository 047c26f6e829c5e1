/** What follows from `Owner.since` in two epochs. */
import type { NodeId } from '../../../base/model/ids.ts';
import { type Epoch, findOwner, type Owner, presentAndFutureOwners } from './epoch.ts';

/** Returns whether a node was continuously an owner, or a joining owner, from `previousEpoch` to `epoch`. */
export function hasBeenOwnerSince(previousEpoch: Epoch, epoch: Epoch, id: NodeId): boolean {
  const owner = findOwner(epoch, id);
  const previousOwner = findOwner(previousEpoch, id);
  // `since` is the epoch in which the node began to join, so it changes if the node left and came back.
  return owner !== undefined && previousOwner !== undefined && owner.since === previousOwner.since;
}

export type Tenure = Pick<Owner, 'id' | 'since'>;

/**
 * Whether the members of a later epoch can stem from those of epoch `number`: each that had joined by then must be
 * among them. If not, the two rings were founded separately, or a forced removal has split them.
 */
export function canStemFrom(later: readonly Tenure[], earlier: readonly Tenure[], number: number): boolean {
  return later.every(
    ({ id, since }) => since > number || earlier.some((member) => member.id === id && member.since === since),
  );
}

export function canFollow(later: Epoch, earlier: Epoch | undefined): boolean {
  return (
    earlier === undefined ||
    canStemFrom(presentAndFutureOwners(later), presentAndFutureOwners(earlier), earlier.number)
  );
}
