/** What the hosts of a healthy cluster do. Roles may move, so this counts hosts and does not name them. */
export interface HostCounts {
  /** The hosts that respond, if only with a refusal. */
  readonly answering: number;
  /** So many hosts serve each key. 0 while that is not known. */
  readonly reading: number;
  /** The hosts that accept a write of any key, or 1 if each has keys of its own. */
  readonly writing: number;
  /** The hosts that refuse all writes, and call every stored key missing. */
  readonly denying: number;
}

/** What a cluster did without faults, and must do again after them. */
export interface RecoveryNorm extends HostCounts {
  /** Whether a key that has a value accepts another. */
  readonly overwrites: boolean;
  /** Whether an acknowledged write can for a while be read at no host. */
  readonly lags: boolean;
}
