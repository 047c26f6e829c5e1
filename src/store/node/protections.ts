import type { CoreSettings } from './core/settings.ts';

/**
 * Safety mechanisms of the store, each of which prevents one kind of data loss or wrong reply. A scenario can
 * turn one off to reproduce that bug; `testcases` has an example of each, most of them in `museum`. Live nodes
 * always use `PROTECTED`. The names are fields of scenario files.
 */
export interface Protections extends Pick<CoreSettings, 'readWriteBack' | 'excuseByOwnLag'> {
  /** Messages between owners carry their epoch (ring configuration number), and stale ones are rejected. */
  readonly fenceEpochs: boolean;
  /** During a ring change, a request needs a quorum in both the old and the new ring. */
  readonly jointQuorums: boolean;
  /** The ring leader completes a change only after enough old owners have handed over their records. */
  readonly countOldOwners: boolean;
  /** A node that lost ownership discards its data. */
  readonly discardWhenOut: boolean;
  /** A tombstone is purged only once a comparison shows that all owners have it, not by age alone. */
  readonly purgeCompares: boolean;
  /** A node remembers the highest purged version in each slice of the keys, and rejects older records. */
  readonly purgeFloor: boolean;
  /**
   * The number of recent compare-and-set writes that a record lists in order to detect retries. Must exceed
   * the number of writes that can be in flight for one key. 0 disables the list.
   */
  readonly lineageLength: number;
  /** A replica refuses ballots below the one that it has promised. */
  readonly keepPromises: boolean;
  /** A replica acknowledges a write only after it is durable. */
  readonly acknowledgeDurable: boolean;
  /** A restarted node starts from the last ring that it knew. */
  readonly rememberMembers: boolean;
  /** A write is addressed to one incarnation (boot) of each replica, and other incarnations ignore it. */
  readonly fenceRestarts: boolean;
  /** A version names its writer's incarnation ("life"), because a restarted node may reuse a counter. */
  readonly versionNamesLife: boolean;
  /** A replica answers only from a complete ("whole") disk: it first recovers lost entries from its peers. */
  readonly vouchForWhole: boolean;
  /** A transaction also holds the keys that it only reads or checks. */
  readonly intentsOnReads: boolean;
  /** The key that holds the decision of a transaction keeps it until all other keys have their values. */
  readonly finishPrimaryLast: boolean;

  // Deliberate bugs. Unlike the protections above, these are safe when false.

  /** A write takes its version from the coordinator's clock, even if that has seen a higher version. */
  readonly versionsByClock: boolean;
  /** Hints count toward the quorum of every write, not just sloppy ones. */
  readonly countHints: boolean;
}

/** All protections on, and all deliberate bugs off. */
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
  intentsOnReads: true,
  finishPrimaryLast: true,
};
