import type { Epoch } from './epoch.ts';

/**
 * Returns the quorum size (W and R): a majority of a key's replicas.
 * @param replicas the configured replication factor
 * @param ownerCount the number of ring owners, which caps the actual number of replicas
 */
export function majorityOfReplicas(replicas: number, ownerCount: number): number {
  return Math.floor(Math.min(replicas, ownerCount) / 2) + 1;
}

/** Returns whether the ring has too few owners for a majority of `replicas`, with no ring change pending. */
export function isTooSmall({ owners, target }: Epoch, replicas: number): boolean {
  const fullQuorum = Math.floor(replicas / 2) + 1;
  return target === undefined && owners.length < fullQuorum;
}

/**
 * Returns whether a new cluster (epoch 1) has fewer owners than `expectedOwners`, with no ring change
 * pending.
 */
export function lacksExpectedOwners({ number, owners, target }: Epoch, expectedOwners: number): boolean {
  return number === 1 && target === undefined && owners.length < expectedOwners;
}
