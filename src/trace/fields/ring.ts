import type { Epoch, Owner } from '../../core/ownership/epoch.ts';
import type { EpochVote } from '../../core/ownership/epoch-proposal.ts';
import type { RingChangeRequest } from '../../core/ownership/ring-change-request.ts';
import { absorb, hashText } from '../../lib/hash.ts';
import { flag, text, trueIfPresent, uint } from './basic.ts';
import { list, optional } from './compound.ts';
import type { Field } from './field.ts';
import { node, seat } from './ids.ts';
import { object, unionByIndex } from './object.ts';
import { version } from './record.ts';

// Fields of epochs, of votes on them, and of ring change requests.

const owner = object<Owner>({ id: node, seat, since: uint, stays: optional(uint) });

const owners = list(owner);

export const epoch = object<Epoch>(
  { cluster: text, number: uint, owners, target: optional(owners), paused: optional(trueIfPresent) },
  {
    digest: (h, { cluster, number, owners: own, target = [], paused }) => {
      const hash = absorb(absorb(hashText(cluster, h), number), paused === true ? 1 : 0);
      return owners.digest(owners.digest(hash, own), target);
    },
  },
);

export const accepted = object<NonNullable<EpochVote['accepted']>>({ ballot: version, epoch });

export const vote = object<EpochVote>({ slot: uint, promised: version, accepted: optional(accepted) });

export const ringChangeRequest: Field<RingChangeRequest> = {
  ...unionByIndex<RingChangeRequest>({
    join: { node, seat, replaces: optional(list(node)) },
    leave: { node, epoch: uint, lost: optional(trueIfPresent) },
    cancel: { epoch: uint },
    halt: { epoch: uint, halt: flag },
  }),
  digest: (h, value) => {
    const hash = hashText(value.kind, h);
    if (value.kind === 'leave')
      return absorb(absorb(hash, value.lost === true ? -value.node : value.node), value.epoch);
    if (value.kind === 'join')
      return (value.replaces ?? []).reduce(absorb, absorb(absorb(hash, value.node), value.seat));
    return absorb(absorb(hash, value.epoch), value.kind === 'halt' && value.halt ? 1 : 0);
  },
};
