/**
 * The transitions between epochs (numbered ring configurations) that a node can propose. Each function
 * returns the next epoch, or undefined if the transition does not apply. `Owner` explains `since` and `stays`.
 */
import type { NodeId } from '../../../base/model/ids.ts';
import { type Epoch, findOwner, type Owner, sortOwners } from './epoch.ts';

/** The nodes to add to and remove from the ring. */
export interface RingChange {
  readonly join: readonly Pick<Owner, 'id' | 'seat'>[];
  readonly leave: readonly NodeId[];
}

/** Starts a change by setting `target`. Does not apply if nothing would change or no owner would be left. */
export function beginChange(
  { cluster, number, owners }: Epoch,
  { join, leave }: RingChange,
): Epoch | undefined {
  const staying = owners.filter(({ id }) => !leave.includes(id));
  const joining = join.filter(({ id }) => !owners.some((owner) => owner.id === id));
  const isChange = staying.length < owners.length || joining.length > 0;
  if (!isChange || staying.length + joining.length === 0) return undefined;
  const nextNumber = number + 1;
  const target = sortOwners([
    ...staying,
    ...joining.map(({ id, seat }) => ({ id, seat, since: nextNumber })),
  ]);
  return { cluster, number: nextNumber, owners, target };
}

/** Adds joining nodes to the pending change. To the owners, that is a rollback and a new change in one epoch. */
export function widenChange(epoch: Epoch, { join, leave }: RingChange): Epoch | undefined {
  const { number, owners, target } = epoch;
  const newcomers = join.filter(({ id }) => findOwner(epoch, id) === undefined);
  if (target === undefined || newcomers.length === 0) return undefined;
  const next = beginChange({ cluster: epoch.cluster, number, owners: target }, { join: newcomers, leave });
  return next && { ...next, owners };
}

/** Changes nothing but the number. */
export function renewEpoch(epoch: Epoch): Epoch {
  return { ...epoch, number: epoch.number + 1 };
}

/** Completes the pending change: the target owners become the owners. */
export function completeChange({ cluster, number, target }: Epoch): Epoch | undefined {
  return target === undefined ? undefined : { cluster, number: number + 1, owners: target };
}

export function rollBackChange({ cluster, number, owners, target }: Epoch): Epoch | undefined {
  return target === undefined ? undefined : { cluster, number: number + 1, owners };
}

/**
 * Rolls back the pending change for good. Each leaving owner gets the current epoch number in `stays`,
 * which voids the leave requests made up to now.
 */
export function cancelChange(epoch: Epoch): Epoch | undefined {
  const next = rollBackChange(epoch);
  if (next === undefined) return undefined;
  const { number: cancelledInEpoch, target = [] } = epoch;
  const isLeaving = ({ id }: Owner) => !target.some((owner) => owner.id === id);
  const owners = next.owners.map((owner) =>
    isLeaving(owner) ? { ...owner, stays: cancelledInEpoch } : owner,
  );
  return { ...next, owners };
}

/**
 * Pauses or resumes the pending change. Resuming creates an epoch even if the change was not paused, which
 * voids the pause requests of the old epoch.
 */
export function pauseOrResumeChange(
  { cluster, number, owners, target, paused }: Epoch,
  shouldPause: boolean,
): Epoch | undefined {
  if (target === undefined || (shouldPause && paused === true)) return undefined;
  const next = { cluster, number: number + 1, owners, target };
  return shouldPause ? { ...next, paused: true } : next;
}
