import type { RecoveredLog } from '../core/log-entry.ts';
import type { Epoch } from '../core/ownership/epoch.ts';
import type { RingIdentity } from './grpc/frame.ts';

/** Returns the ring identity that a node sends in its handshake. */
export function getRingIdentity(epoch: Epoch | undefined): RingIdentity {
  return epoch === undefined ? {} : { ring: epoch.cluster, epoch: epoch.number };
}

/**
 * Whether two nodes belong to separately founded clusters, which are never merged. False if either has no
 * cluster.
 */
export function isOtherCluster({ ring: ownRing }: RingIdentity, { ring: peerRing }: RingIdentity): boolean {
  // `Boolean` covers both a missing and an empty ID.
  return Boolean(ownRing) && Boolean(peerRing) && ownRing !== peerRing;
}

/**
 * Returns the log without the first epoch (ring version), if this node created that epoch. Used for a node
 * that founded a cluster and then abandoned it to join another.
 */
export function withoutFoundingEpoch<Log extends RecoveredLog>(log: Log, nodeId: number): Log {
  const isFoundingEpoch = ({ number, owners: [owner] }: Epoch) => number === 1 && owner?.id === nodeId;
  const entries = log.entries.filter((entry) => entry.kind !== 'epoch' || !isFoundingEpoch(entry.epoch));
  return { ...log, entries };
}

/**
 * Formats recovery instructions for a node that founded its own cluster but should have joined an existing
 * one.
 */
export function formatOtherCluster(
  otherAddress: string,
  keyCount: number,
  dataPath: string | undefined,
): string {
  const howToSave = dataPath === undefined ? 'GET /debug/dump' : `the command snapshot, from ${dataPath}`;
  const howToRestart = dataPath === undefined ? 'start it again' : `delete ${dataPath}, start it again`;
  return (
    `it founded a cluster of its own, and ${otherAddress} belongs to another one: to join that one, stop this node, ${howToRestart} with ` +
    `--join ${otherAddress}. Its keys (${keyCount}) are lost then: save them before with ${howToSave}, and write them to the other cluster ` +
    'with the command restore'
  );
}
