import type { Version } from '../../../base/model/version.ts';
import type { IdentityMessage } from '../identity/identity-message.ts';
import type { Epoch } from './epoch.ts';
import type { EpochVote } from './epoch-proposal.ts';
import type { RingChangeRequest } from './ring-change-request.ts';

/**
 * The messages by which nodes agree on the epoch, the numbered set of ring owners. Handled by `Ownership`.
 *
 * The fields `number`, `slot` and (where it is a number) `epoch` all hold an epoch number. Their names are
 * part of the trace format.
 */
export type OwnershipMessage =
  | IdentityMessage
  /** Gossip: the sender's current epoch number, or 0 if it has none. */
  | { readonly kind: 'epoch'; readonly number: number }
  /** Sends an epoch to a node that is behind. */
  | { readonly kind: 'ring'; readonly epoch: Epoch }
  /** Asks a node that has a newer epoch to send it. */
  | { readonly kind: 'ring-wanted' }
  /** Sends a ring change request to the ring leader. The name `wish` is part of the released trace format. */
  | { readonly kind: 'wish'; readonly wish: RingChangeRequest }
  /** Paxos phase 1 for epoch `slot`: asks a voter to reject lower ballots, and say what it has accepted. */
  | { readonly kind: 'prepare-epoch'; readonly slot: number; readonly ballot: Version }
  /** The reply to `prepare-epoch`. */
  | {
      readonly kind: 'epoch-promised';
      readonly slot: number;
      readonly ballot: Version;
      readonly accepted?: NonNullable<EpochVote['accepted']>;
      /** Set if the voter refuses: the higher ballot that it has promised. */
      readonly higher?: Version;
    }
  /** Paxos phase 2: asks a voter to accept `epoch`. */
  | { readonly kind: 'accept-epoch'; readonly ballot: Version; readonly epoch: Epoch }
  /** The reply to `accept-epoch`. */
  | {
      readonly kind: 'epoch-accepted';
      readonly slot: number;
      readonly ballot: Version;
      /** Set if the voter refuses: the higher ballot that it has promised. */
      readonly higher?: Version;
    }
  /** The ring leader asks an owner whether it has handed over all records that the pending change moves. */
  | { readonly kind: 'report'; readonly epoch: number }
  /** The reply to `report`. Sent only if the handover is complete. */
  | { readonly kind: 'reported'; readonly epoch: number }
  /** The same from an owner whose disk has lost entries. It has handed over only what is left. */
  | { readonly kind: 'reported-partly'; readonly epoch: number };
