import type { IdentityMessage } from '../identity/identity-message.ts';
import type { Version } from '../version.ts';
import type { Epoch } from './epoch.ts';
import type { EpochVote } from './epoch-proposal.ts';
import type { RingChangeRequest } from './ring-change-request.ts';

/** Messages about who owns the ring. Deeply immutable. */
export type OwnershipMessage =
  | IdentityMessage
  /** The number of the epoch in effect at the sender; 0 if it knows none. */
  | { readonly kind: 'epoch'; readonly number: number }
  /** The epoch in effect at the sender, for a node that has an older one. */
  | { readonly kind: 'ring'; readonly epoch: Epoch }
  /** Asks a node that has a newer epoch to send it. */
  | { readonly kind: 'ring-wanted' }
  /** A ring change request, to the ring leader. The name `wish` is part of the released trace format. */
  | { readonly kind: 'wish'; readonly wish: RingChangeRequest }
  /**
   * Paxos phase 1 for the epoch of number `slot`: promise to accept no lower ballot, and report what you have
   * accepted.
   */
  | { readonly kind: 'prepare-epoch'; readonly slot: number; readonly ballot: Version }
  | {
      readonly kind: 'epoch-promised';
      readonly slot: number;
      readonly ballot: Version;
      readonly accepted?: NonNullable<EpochVote['accepted']>;
      /** Set if the voter refuses: the higher ballot that it has promised. */
      readonly higher?: Version;
    }
  | { readonly kind: 'accept-epoch'; readonly ballot: Version; readonly epoch: Epoch }
  | {
      readonly kind: 'epoch-accepted';
      readonly slot: number;
      readonly ballot: Version;
      /** Set if the voter refuses: the higher ballot that it has promised. */
      readonly higher?: Version;
    }
  /**
   * From the ring leader to an owner: have you sent all records that the pending change moves? Only an owner
   * that has finished replies.
   */
  | { readonly kind: 'report'; readonly epoch: number }
  | { readonly kind: 'reported'; readonly epoch: number };

const KINDS: Readonly<Record<OwnershipMessage['kind'], true>> = {
  epoch: true,
  ring: true,
  'ring-wanted': true,
  wish: true,
  report: true,
  reported: true,
  'prepare-epoch': true,
  'epoch-promised': true,
  'accept-epoch': true,
  'epoch-accepted': true,
  claim: true,
  claimed: true,
};

const NAMES: ReadonlySet<string> = new Set(Object.keys(KINDS));

/** Distinguishes these from all other messages between nodes. */
export function isOwnershipMessage(message: { readonly kind: string }): message is OwnershipMessage {
  return NAMES.has(message.kind);
}
