/**
 * One process that runs as a node: its incarnation, and a nonce (`name`), which distinguishes it from processes on
 * copies of its disk.
 */
export interface NamedIncarnation {
  readonly incarnation: number;
  readonly name: number;
}

/**
 * An owner's reply to a claim. `taken`: another process runs as this node. `outdated`: the claiming disk is older than
 * another one of the same node.
 */
export type ClaimVerdict = 'granted' | 'taken' | 'outdated';

/** Messages by which nodes agree which process runs as which node. */
export type IdentityMessage =
  /** From a process to the owners of the ring: I am this process of the node, and my log has this length. */
  | {
      readonly kind: 'claim';
      readonly own: NamedIncarnation;
      /** The process that wrote to the disk before this one; absent if the disk names none. */
      readonly before?: NamedIncarnation;
      /**
       * Set if the process takes its disk for incomplete: it does not rely on anything that an earlier
       * incarnation did.
       */
      readonly relearns?: true;
      /** How many entries the log ever had; before the claim is granted, when the process started. */
      readonly logLength: number;
    }
  | {
      readonly kind: 'claimed';
      readonly own: NamedIncarnation;
      readonly verdict: ClaimVerdict;
      /** The newest incarnation of the node that the owner remembers. */
      readonly newest: number;
    };

export function isSameProcess(a: NamedIncarnation | undefined, b: NamedIncarnation): boolean {
  return a?.incarnation === b.incarnation && a.name === b.name;
}
