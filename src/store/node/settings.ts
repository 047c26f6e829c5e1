import type { Level } from '../../base/model/operation.ts';
import type { Ticks } from '../../base/model/time.ts';
import type { CacheSettings } from './cache/cache-settings.ts';
import type { CoreSettings } from './core/settings.ts';
import type { Protections } from './protections.ts';

/** The available failure detectors. */
export type DetectorName = 'heartbeat' | 'waves' | 'swim';

/**
 * The tunable parameters of a store node. `profiles.ts` has the default values and the reasons for them;
 * scenarios and server flags override individual settings by these names. An "owner" is a node that stores a
 * share of the keys, and n is the number of members.
 */
export interface Settings extends CoreSettings, CacheSettings, Protections {
  // Failure detection. A prefix such as "SWIM:" marks a setting that only that detector uses.

  /** `heartbeat` and `waves` gossip heartbeats. `swim` probes members, at a constant load per node. */
  readonly detector: DetectorName;
  /** SWIM: the protocol period T. A healthy node probes one member per period. */
  readonly probeIntervalTicks: Ticks;
  /**
   * SWIM: how long to wait for a direct reply before probing indirectly. Must be at most half of
   * `probeIntervalTicks`, or indirect replies arrive too late.
   */
  readonly probeTimeoutTicks: Ticks;
  /** SWIM: coordinates probes so that each member is probed once per period. Needs synchronized clocks. */
  readonly probeInStep: boolean;
  /** SWIM: k, the number of nodes asked to probe a member that did not reply. */
  readonly indirectProbes: number;
  /** SWIM: α in the minimum suspicion timeout, α · T · max(1, log₁₀ n). */
  readonly suspicionMultiplier: number;
  /** SWIM: β, the ratio of the maximum suspicion timeout (no confirmations) to the minimum. */
  readonly suspicionMaxMultiplier: number;
  /** SWIM: K, the number of independent confirmations that reduce the suspicion timeout to its minimum. */
  readonly suspicionConfirmations: number;
  /** SWIM: the cap on the local health score. A node that seems slow scales its timeouts by score + 1. */
  readonly healthLimit: number;
  /** SWIM: λ. A node transmits each rumour (membership update) λ · ⌈log₂(n + 1)⌉ times. */
  readonly rumourMultiplier: number;
  /** SWIM: the interval between dedicated gossip messages while rumours are queued. */
  readonly rumourIntervalTicks: Ticks;
  /** SWIM: the maximum number of rumours per message. */
  readonly rumoursPerMessage: number;
  /**
   * SWIM: the interval between full member list exchanges with one peer, for up to 63 members. Each doubling
   * of the cluster adds another interval.
   */
  readonly exchangeIntervalTicks: Ticks;
  /**
   * SWIM: the interval at which a new member asks its introducer for more members, when the cluster is too
   * large for a full exchange. 0 disables this.
   */
  readonly introductionTicks: Ticks;
  /** SWIM: how long a removed member is still probed, and stale rumours that it is alive are ignored. */
  readonly forgetAfterTicks: Ticks;

  // The ring and its owners.

  /**
   * If true, the owners agree on each ring configuration (epoch) by Paxos. If false, each node builds its own
   * ring from the members that its failure detector knows.
   */
  readonly agreedRing: boolean;
  /** With `agreedRing`: the interval at which a node gossips its epoch and advances ring changes. */
  readonly ringIntervalTicks: Ticks;
  /** How long an owner may be down before it is removed from the ring. 0 leaves removal to operators. */
  readonly evictAfterTicks: Ticks;
  /** How long a joining node may be down before its ring change is rolled back. */
  readonly joinPatienceTicks: Ticks;
  /**
   * The number of owners, including joining ones, that a new ring needs before it answers any request. With 1,
   * it answers at once.
   */
  readonly expectedOwners: number;

  // Client operations and watches.

  /**
   * How long a coordinator waits for a replica before it sends the request again. Must exceed a usual round trip plus
   * a disk write, or the replica counts as overloaded and gets few repeats. 0 sends each request once.
   */
  readonly resendIntervalTicks: Ticks;
  /**
   * If true, create, update and delete first check with a quorum read whether the key exists. If false, each
   * replica checks its own record, and a failure is definite only after all replicas have replied.
   */
  readonly judgeByQuorum: boolean;
  /** The default consistency level. */
  readonly level: Level;
  /**
   * If true, a read goes to all replicas at once. If false, it goes to a quorum first, and to the remaining
   * replicas after `nextReplicaTicks`.
   */
  readonly readAsksAll: boolean;
  /**
   * The same for the first round of a linearizable read or put, of a read through consensus, and of a write of a
   * cell. If false, a read through consensus also repeats a query whose replies differ, before it takes a ballot,
   * and the short-lived states of a receipt go only to a majority.
   */
  readonly queryAsksAll: boolean;
  /** How long a read waits before it tries more replicas. Should exceed a local round trip. */
  readonly nextReplicaTicks: Ticks;
  /**
   * The timeout of a consensus ballot, which doubles after each timeout. Should exceed two round trips plus
   * two disk writes, or ballots that would have succeeded are retried.
   */
  readonly ballotPatienceTicks: Ticks;
  /**
   * The base of the randomized exponential backoff after a rejected ballot. The maximum delay doubles with
   * each rejection, up to 16 times this value.
   */
  readonly ballotBackoffTicks: Ticks;
  /** The interval at which a watch polls an idle member again. Bounds the delay after a lost message. */
  readonly watchIntervalTicks: Ticks;
  /** For how many keys a watch remembers the last version delivered. Other keys may get duplicates. */
  readonly watchMemoryKeys: number;

  // Background repair, and the log.

  /** The interval at which a node deletes expired values. Replicas leave the primary a head start of one. */
  readonly expiryIntervalTicks: Ticks;
  /** The time in which a node compares its records once with every other member. 0 disables anti-entropy. */
  readonly antiEntropyIntervalTicks: Ticks;
  /**
   * Whether a large cluster takes several of those intervals instead (`repair/comparison-cycle.ts`). No scenario sets it: it
   * is on unless the interval is stated.
   */
  readonly stretchesCycle: boolean;
  /**
   * The maximum lifetime of a hint, and the lifetime of a tombstone unless memory is short. 0 disables hinted
   * handoff and the purging of tombstones.
   */
  readonly hintLifeTicks: Ticks;
  /** The minimum lifetime of a tombstone while an owner is near `maxMemoryBytes`. */
  readonly minTombstoneTicks: Ticks;
  /** The interval at which a node frees the consensus promises of keys without a record. 0 keeps them forever. */
  readonly retireIntervalTicks: Ticks;
  /** The interval at which a replica finds out which of its tombstones a quorum has, so that listings skip them. With 0, they skip none. */
  readonly confirmIntervalTicks: Ticks;
  /** By how much the dates of two nodes may differ and still agree. With 0, each node trusts its own clock. */
  readonly maxClockSkewTicks: Ticks;
  /** How the keys of transactions and locks start, if there are any. Set by the driver, never by a scenario. */
  readonly cellPrefix?: string;
  /** The maximum total size of the keys and values in a node's hints, in bytes. */
  readonly hintBytes: number;
  /** The limit for `StorageSize.bytes`; see `memory-policy.ts`. With a capacity, a replica evicts above it. */
  readonly maxMemoryBytes?: number;
  /** The limit for the data that stays in the heap, if that is below `maxMemoryBytes`. Set by the server; see `heap-data.ts`. */
  readonly maxHeapBytes?: number;
  /** The interval between batches of hints replayed to one owner, and the timeout of a batch. */
  readonly hintReplayTicks: Ticks;
  /** `snapshotGrowth` applies only to a log with more entries than this. 0 disables all snapshots. */
  readonly snapshotAfterEntries: number;
  /** The log is compacted when it has this many times as many entries as its snapshot would have. */
  readonly snapshotGrowth: number;
  /** The log is also compacted when it has this many bytes more than 1.5 times its snapshot would have. */
  readonly snapshotAfterBytes: number;
}
