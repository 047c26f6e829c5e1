import { nodeId } from '../../../../src/base/model/ids.ts';
import { DEFAULT_SEAT } from '../../../../src/store/node/core/membership/seat.ts';
import { createFirstEpoch, type Epoch, type Owner } from '../../../../src/store/node/ownership/epoch.ts';

/** Owners without zones; `since` is the epoch that added them. */
export function owners(ids: readonly number[], since = 1): readonly Owner[] {
  return ids.map((id) => ({ id: nodeId(id), seat: DEFAULT_SEAT, since }));
}

/** The first epoch of the cluster without a name that nodes 1 to 3 founded. */
const { cluster } = createFirstEpoch(owners([1, 2, 3]), '');

/** An epoch of that cluster. Nodes of `target` that are no owners yet are added by this epoch. */
export function epochOf(number: number, ids: readonly number[], target?: readonly number[]): Epoch {
  const now = owners(ids);
  if (target === undefined) return { cluster, number, owners: now };
  const next = target.map((id) => now.find((owner) => owner.id === id) ?? owners([id], number)[0]);
  return { cluster, number, owners: now, target: next.filter((owner) => owner !== undefined) };
}
