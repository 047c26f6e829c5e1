/** Codecs for ring membership. An epoch is one numbered set of owners; nodes agree on the next by Paxos. */

import { flag, text, trueIfPresent, uint } from '../../base/codec/basic.ts';
import { list, optional } from '../../base/codec/compound.ts';
import type { Field } from '../../base/codec/field.ts';
import { object, unionByIndex } from '../../base/codec/object.ts';
import { hashText, mixHash } from '../../base/lib/hash.ts';
import { node } from '../../sim/trace/fields/ids.ts';
import { version } from '../../sim/trace/fields/record.ts';
import type { Epoch, Owner } from '../node/ownership/epoch.ts';
import type { EpochVote } from '../node/ownership/epoch-proposal.ts';
import type { RingChangeRequest } from '../node/ownership/ring-change-request.ts';
import { seat } from './seat.ts';

/** A ring owner: its zone and weight, and the epochs in which it joined and last had a removal cancelled. */
const owner = object<Owner>({ id: node, seat, since: uint, stays: optional(uint) });

const owners = list(owner);

/** `target` is the next set of owners, during a change. Recorded digests hash `paused` before the owners. */
export const epoch = object<Epoch>(
  { cluster: text, number: uint, owners, target: optional(owners), paused: optional(trueIfPresent) },
  {
    digest: (seed, { cluster, number, owners: currentOwners, target = [], paused }) => {
      const hash = mixHash(mixHash(hashText(cluster, seed), number), paused === true ? 1 : 0);
      return owners.digest(owners.digest(hash, currentOwners), target);
    },
  },
);

/** A Paxos proposal for an epoch that a node has accepted. */
export const accepted = object<NonNullable<EpochVote['accepted']>>({ ballot: version, epoch });

/** A node's durable Paxos state for the epoch with number `slot`. */
export const vote = object<EpochVote>({ slot: uint, promised: version, accepted: optional(accepted) });

/** A request to change the ring's owners. Its hash is custom, because recorded digests depend on it. */
export const ringChangeRequest: Field<RingChangeRequest> = {
  ...unionByIndex<RingChangeRequest>({
    join: { node, seat, replaces: optional(list(node)) },
    leave: { node, epoch: uint, lost: optional(trueIfPresent) },
    cancel: { epoch: uint },
    halt: { epoch: uint, halt: flag },
  }),
  digest: (seed, request) => {
    const hash = hashText(request.kind, seed);
    if (request.kind === 'leave') {
      // The sign distinguishes a lost node from one that leaves gracefully.
      const signedNode = request.lost === true ? -request.node : request.node;
      return mixHash(mixHash(hash, signedNode), request.epoch);
    }
    if (request.kind === 'join') {
      const joinHash = mixHash(mixHash(hash, request.node), request.seat);
      return (request.replaces ?? []).reduce(mixHash, joinHash);
    }
    return mixHash(mixHash(hash, request.epoch), request.kind === 'halt' && request.halt ? 1 : 0);
  },
};
