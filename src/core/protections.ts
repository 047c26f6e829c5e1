/**
 * Settings that prevent one kind of data loss or wrong reply each. A scenario can turn one off to reproduce the bug
 * that it prevents: `testcases/museum` has a run for each. Live nodes always use `PROTECTED`.
 */
export interface Protections {
  /** Messages between owners name their epoch, and a node refuses those of an earlier one. */
  readonly fenceEpochs: boolean;
  /** While the ring changes, a request needs quorums of both rings, not of the next ring alone. */
  readonly jointQuorums: boolean;
  /** The ring leader completes a change when enough of the old owners have sent their records. */
  readonly countOldOwners: boolean;
  /** A node that lost ownership discards its data. */
  readonly discardWhenOut: boolean;
  /** A tombstone is purged when all owners are known to hold it, not when it is old. */
  readonly purgeCompares: boolean;
  /** A node remembers the highest purged version of each slice of keys, and stores nothing older. */
  readonly purgeFloor: boolean;
  /** A read is answered only after a quorum holds the value that it returns (read repair). */
  readonly readWriteBack: boolean;
  /**
   * How many compare-and-set writes a record remembers, so that a repeated one is not applied twice: more than can be
   * in progress on one key. 0: none.
   */
  readonly lineageLength: number;
  /** A replica refuses ballots below the one that it has promised. */
  readonly keepPromises: boolean;
  /** A replica acknowledges a write once it is durable. */
  readonly acknowledgeDurable: boolean;
  /** A node that restarts begins with the ring that it knew last. */
  readonly rememberMembers: boolean;
  /** A node that was paused does not suspect others because it received nothing during the pause. */
  readonly excuseByOwnLag: boolean;
  /** A write names the incarnation of each replica that it is addressed to; other incarnations ignore it. */
  readonly fenceRestarts: boolean;
  /** A version names the incarnation of its writer, which may not know all counters of an earlier incarnation. */
  readonly versionNamesLife: boolean;
  /**
   * A bug on purpose, so false in `PROTECTED`: the version of a write is the time of the coordinator's clock, even if
   * the coordinator has seen a higher version.
   */
  readonly versionsByClock: boolean;
  /**
   * A bug on purpose, so false in `PROTECTED`: hints count towards the quorum of all writes, not only of sloppy ones.
   */
  readonly countHints: boolean;
  /**
   * A replica whose disk has lost entries answers no requests until it has relearned its records from the other
   * owners.
   */
  readonly vouchForWhole: boolean;
}

/** The values of all live nodes. */
export const PROTECTED: Protections = {
  fenceEpochs: true,
  jointQuorums: true,
  countOldOwners: true,
  discardWhenOut: true,
  purgeCompares: true,
  purgeFloor: true,
  readWriteBack: true,
  lineageLength: 32,
  keepPromises: true,
  acknowledgeDurable: true,
  rememberMembers: true,
  excuseByOwnLag: true,
  fenceRestarts: true,
  versionNamesLife: true,
  versionsByClock: false,
  countHints: false,
  vouchForWhole: true,
};
