/** What follows from the number of ring owners: the quorum size, and whether writes wait for more owners. */
import { majorityOf } from '../../../base/lib/numbers.ts';
import type { Epoch } from './epoch.ts';

/**
 * Returns the quorum size (W and R): a majority of a key's replicas.
 * @param ownerCount the number of ring owners, which caps the actual number of replicas
 */
export function majorityOfReplicas(replicationFactor: number, ownerCount: number): number {
  return majorityOf(Math.min(replicationFactor, ownerCount));
}

/** False while a change is pending, because operations then also need a quorum of its `target` owners. */
export function hasTooFewOwnersForQuorum({ owners, target }: Epoch, replicationFactor: number): boolean {
  const fullQuorum = majorityOf(replicationFactor);
  return target === undefined && owners.length < fullQuorum;
}

/** Returns whether a new cluster (epoch 1) has too few owners, and no change is pending that adds some. */
export function lacksExpectedOwners({ number, owners, target }: Epoch, expectedOwners: number): boolean {
  return number === 1 && target === undefined && owners.length < expectedOwners;
}
