import type { Key } from '../core/ids.ts';

/** How an act chooses its hosts, at the time when it happens. */
export type HostSelector =
  | { readonly kind: 'numbers'; readonly numbers: readonly number[] }
  /**
   * The replicas of a key at these positions of its preference list (0 = PRIMARY), as a random running node
   * sees the ring.
   */
  | { readonly kind: 'replicas'; readonly key: Key; readonly ranks: readonly number[] }
  /** The first running host that is not a replica of the key, and has no pending operation. */
  | { readonly kind: 'bystander'; readonly key: Key }
  /** The hosts that the act with this number chose earlier in the run. */
  | { readonly kind: 'chosen-by'; readonly act: number };
