/**
 * Identifies one process that runs as a node. The random nonce distinguishes processes that were started from
 * copies of the same disk, and therefore have the same incarnation (boot count).
 */
export interface ProcessIdentity {
  readonly incarnation: number;
  readonly nonce: number;
}

/**
 * The reply of a ring owner (a node that stores a share of the keys) to a claim. `taken`: another process is
 * running as this node. `outdated`: the claimant's disk is an old copy.
 */
export type ClaimVerdict = 'granted' | 'taken' | 'outdated';

/** Messages that nodes use to agree on which process runs as which node. */
export type IdentityMessage =
  /** Sent by a process to the owners of the ring, to claim that it is the node named on its disk. */
  | {
      readonly kind: 'claim';
      readonly claimant: ProcessIdentity;
      /** An earlier process on this disk, after which nothing was stored; absent if the disk was empty. */
      readonly predecessor?: ProcessIdentity;
      /** Set if the claimant knows that its disk is incomplete, and will recover from the other owners. */
      readonly relearns?: true;
      /**
       * The number of entries ever appended to the log; until the grant, the count that the predecessor left.
       * A lower count than the owner has heard before reveals an old copy of the disk.
       */
      readonly logLength: number;
    }
  /** The reply to `claim`, which may be a refusal. */
  | {
      readonly kind: 'claimed';
      /** Echoed from the claim that this message answers. */
      readonly claimant: ProcessIdentity;
      readonly verdict: ClaimVerdict;
      /**
       * The newest incarnation of the node that the owner remembers. If the claim has named that one as its
       * predecessor, this is the claimant's own instead, which shows that naming it again will not help.
       */
      readonly newestIncarnation: number;
    };

export function isSameProcess(a: ProcessIdentity | undefined, b: ProcessIdentity): boolean {
  return a?.incarnation === b.incarnation && a.nonce === b.nonce;
}
