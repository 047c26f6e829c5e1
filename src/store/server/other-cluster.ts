/** Helps `ClusterJoiner` detect a separately founded cluster, and switch to it. Clusters are never merged. */
import type { RecoveredLog } from '../node/log-entry.ts';
import type { Epoch } from '../node/ownership/epoch.ts';
import type { RingIdentity } from './grpc/frame.ts';

/** Returns what a node sends in its handshake. On the wire, the cluster ID is called `ring`. */
export function getRingIdentity(epoch: Epoch | undefined): RingIdentity {
  return epoch === undefined ? {} : { ring: epoch.cluster, epoch: epoch.number };
}

/** Whether two nodes belong to separately founded clusters. False if either has no cluster. */
export function isOtherCluster(own: RingIdentity, peer: RingIdentity): boolean {
  // `Boolean` covers both a missing and an empty cluster ID.
  return Boolean(own.ring) && Boolean(peer.ring) && own.ring !== peer.ring;
}

/** Drops the first epoch of a cluster that this node founded and abandoned, so it does not boot into it. */
export function withoutFoundingEpoch<Log extends RecoveredLog>(log: Log, nodeId: number): Log {
  // The founder is the only owner in a cluster's first epoch.
  const isFoundingEpoch = ({ number, owners: [owner] }: Epoch) => number === 1 && owner?.id === nodeId;
  const entries = log.entries.filter((entry) => entry.kind !== 'epoch' || !isFoundingEpoch(entry.epoch));
  return { ...log, entries };
}

/** Tells the operator how a node that founded its own cluster can join the existing one with its keys. */
export function formatRejoinInstructions(
  otherAddress: string,
  keyCount: number,
  dataPath: string | undefined,
): string {
  const firstSteps =
    dataPath === undefined
      ? `1. save its keys (${keyCount}) with GET /debug/dump; 2. stop it`
      : `1. stop it, and save its keys (${keyCount}) with orrery snapshot FILE --data ${dataPath}; 2. delete ${dataPath}`;
  // `restore` reads snapshots, not dumps.
  const lastStep = dataPath === undefined ? 'PUT /kv/KEY, one by one' : 'orrery restore FILE';
  return (
    `it founded its own cluster, and ${otherAddress} belongs to another one. To join that one: ${firstSteps}; ` +
    `3. start it again with --join ${otherAddress}; 4. write the keys back with ${lastStep}`
  );
}
