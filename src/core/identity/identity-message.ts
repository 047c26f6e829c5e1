/**
 * Identifies one process that runs as a node. The random nonce distinguishes processes that were started from
 * copies of the same disk, and therefore have the same incarnation.
 */
export interface ProcessIdentity {
  readonly incarnation: number;
  readonly nonce: number;
}

/**
 * An owner's reply to a claim. `taken`: another process is running as this node. `outdated`: the claimant's
 * disk is an old copy.
 */
export type ClaimVerdict = 'granted' | 'taken' | 'outdated';

/** Messages that nodes use to agree on which process runs as which node. */
export type IdentityMessage =
  /** Sent by a process to the owners of the ring, to claim that it is the node named on its disk. */
  | {
      readonly kind: 'claim';
      readonly claimant: ProcessIdentity;
      /** The previous process that used this disk; absent if the disk records none. */
      readonly predecessor?: ProcessIdentity;
      /**
       * Set if the claimant knows that its disk is incomplete, and will recover its data from the other
       * owners.
       */
      readonly relearns?: true;
      /**
       * The total number of entries ever appended to the log. Until the claim is granted, this is the count
       * at startup.
       */
      readonly logLength: number;
    }
  /** The reply to `claim`. */
  | {
      readonly kind: 'claimed';
      /** Echoed from the claim that this message answers. */
      readonly claimant: ProcessIdentity;
      readonly verdict: ClaimVerdict;
      /** The newest incarnation of the node that the owner remembers. */
      readonly newestIncarnation: number;
    };

export function isSameProcess(a: ProcessIdentity | undefined, b: ProcessIdentity): boolean {
  return a?.incarnation === b.incarnation && a.nonce === b.nonce;
}
