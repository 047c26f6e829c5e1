import { assert } from '../../../base/lib/assert.ts';
import { finishHash, mixHash } from '../../../base/lib/hash.ts';
import { findPartitionPoint } from '../../../base/lib/lower-bound.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import type { Seat } from '../core/membership/seat.ts';

/** A node that owns part of the ring. `--storage json` writes it as it is, so its field names are fixed. */
export interface Owner {
  readonly id: NodeId;
  /** The node's zone and weight. */
  readonly seat: Seat;
  /**
   * The number of the epoch in which the node began to join. If this differs from what the node remembers, it
   * was removed and added again in between, so it has missed writes and must discard its data.
   */
  readonly since: number;
  /**
   * The number of the epoch in which an operator last cancelled this owner's removal. Leave requests from
   * that epoch or earlier are ignored.
   */
  readonly stays?: number;
}

/**
 * A numbered ring configuration. All nodes of a cluster agree on one sequence of epochs, each decided by a
 * majority of the previous epoch's owners.
 *
 * While `target` is set, a ring change is pending, and reads and writes need a quorum of both `owners` and
 * `target`. A later epoch either promotes `target` to `owners` or drops it.
 */
export interface Epoch {
  /**
   * `<name>/<random ID>`, or `<name>/<hash of the founders>` without `NodeOptions.ring`. It keeps clusters with the
   * same name from adopting each other's epochs.
   */
  readonly cluster: string;
  /** Starts at 1 and increases by one with each epoch. */
  readonly number: number;
  /** Sorted by ID. */
  readonly owners: readonly Owner[];
  /** The owners after the pending change, sorted by ID. */
  readonly target?: readonly Owner[];
  /** Set while an operator has paused the pending change. No records are moved. */
  readonly paused?: true;
}

/** Creates epoch 1, in which the founders own the ring. Every founder computes the same one on its own. */
export function createFirstEpoch(
  founders: readonly Pick<Owner, 'id' | 'seat'>[],
  clusterName: string,
  ring?: string,
): Epoch {
  assert(founders.length > 0, 'a cluster needs at least one founder');
  const foundersHash = founders.map(({ id }) => id).reduce(mixHash, founders.length);
  return {
    cluster: ring ?? `${clusterName}/${finishHash(foundersHash)}`,
    number: 1,
    owners: sortOwners(founders.map(({ id, seat }) => ({ id, seat, since: 1 }))),
  };
}

/** Returns whether an epoch is of this node's cluster. A node without an epoch can compare only the name. */
export function isSameCluster(
  { cluster }: Epoch,
  clusterName: string,
  currentEpoch: Epoch | undefined,
): boolean {
  return currentEpoch === undefined
    ? cluster.slice(0, cluster.lastIndexOf('/')) === clusterName
    : cluster === currentEpoch.cluster;
}

/** Returns the union of `owners` and `target`, sorted by ID. */
export function presentAndFutureOwners(epoch: Epoch): readonly Owner[] {
  let allOwners = ownersByEpoch.get(epoch);
  if (allOwners === undefined) {
    const { owners, target = [] } = epoch;
    const joining = target.filter(({ id }) => !owners.some((owner) => owner.id === id));
    allOwners = sortOwners([...owners, ...joining]);
    ownersByEpoch.set(epoch, allOwners);
  }
  return allOwners;
}

/** Memoizes `presentAndFutureOwners`, which every node calls in every round. Epochs are immutable. */
const ownersByEpoch = new WeakMap<Epoch, readonly Owner[]>();

/** Returns the nodes that vote on the epoch after this one. */
export function listVoters({ owners }: Epoch): readonly NodeId[] {
  return owners.map(({ id }) => id);
}

/** Finds a node among the current and target owners. */
export function findOwner(epoch: Epoch | undefined, id: NodeId): Owner | undefined {
  const owners = epoch === undefined ? [] : presentAndFutureOwners(epoch);
  const owner = owners[findPartitionPoint(owners.length, (index) => (owners[index]?.id ?? id) < id)];
  return owner?.id === id ? owner : undefined;
}

/** Returns a copy sorted by ID. */
export function sortOwners(owners: readonly Owner[]): readonly Owner[] {
  return [...owners].sort((a, b) => a.id - b.id);
}
