import type { CacheSettings } from './cache/cache-settings.ts';
import type { Level } from './operation.ts';
import type { Protections } from './protections.ts';
import type { Ticks } from './time.ts';

/** How nodes detect failed members. */
export type DetectorName = 'heartbeat' | 'waves' | 'swim';

/**
 * All parameters of a node. The unit is in the name or the comment; the reason for a value is beside it in each
 * profile.
 */
export interface Settings extends CacheSettings, Protections {
  /**
   * `heartbeat` and `waves` gossip heartbeats; `swim` probes members, with a load that does not grow with the
   * group.
   */
  readonly detector: DetectorName;
  /** Name of the cluster. Nodes with another name are refused, and their messages ignored. */
  readonly cluster: string;
  /** Heartbeat: interval of the gossip rounds of a node. */
  readonly gossipIntervalTicks: Ticks;
  /** Number of peers that get gossip in one round. News reaches N nodes in about log₍fanout+1₎ N rounds. */
  readonly gossipFanout: number;
  /** Heartbeat: silence after which a member is suspected and left out of gossip (TFAIL in the course). */
  readonly suspectAfterTicks: Ticks;
  /**
   * Whether silence counts from when the newest known heartbeat was sent, as for `removeAfterTicks`, or from when it
   * was received.
   */
  readonly suspectBySending: boolean;
  /** Heartbeat: a member is removed when its newest known heartbeat was sent this long ago (TREMOVE in the course). */
  readonly removeAfterTicks: Ticks;
  /** Delay before a join request is repeated. */
  readonly joinRetryTicks: Ticks;
  /**
   * Whether the owners agree on each epoch of the ring by consensus. Without it, each node counts the members
   * that it considers up as owners.
   */
  readonly agreedRing: boolean;
  /**
   * Interval at which a node checks the ring for pending changes, and for nodes that wait or have an older
   * epoch. Only with `agreedRing`.
   */
  readonly ringIntervalTicks: Ticks;
  /** Absence after which an owner is removed from the ring. 0: only an operator removes owners. */
  readonly evictAfterTicks: Ticks;
  /** Absence of a joining node after which its change of the ring is undone. */
  readonly joinPatienceTicks: Ticks;
  /**
   * The number of owners, with those that are joining, that a new ring needs before it accepts writes above level
   * `one`. 1: it accepts them at once.
   */
  readonly expectedOwners: number;
  /** Maximum number of records that are offered to one node at once. */
  readonly offersAtOnce: number;
  /** N: number of replicas of each key. */
  readonly replicas: number;
  /** W and R: number of replicas that must succeed. */
  readonly quorum: number;
  /** Timeout of an operation at its coordinator. */
  readonly operationTimeoutTicks: Ticks;
  /** Number of tokens (virtual nodes) of a node on the ring. */
  readonly tokensPerNode: number;
  /**
   * Delay between a change of the ring and the first offer, so that changes in quick succession are handled
   * together.
   */
  readonly stabilizeDelayTicks: Ticks;
  /**
   * Delay of each surviving replica after the previous one, so that only the first one sends records and the
   * others just confirm.
   */
  readonly stabilizeStaggerTicks: Ticks;
  /** Delay before an offer without a reply is repeated. */
  readonly offerRetryTicks: Ticks;
  /**
   * Every this many rounds of gossip, one removed member gets a message too, so that the parts of a healed partition
   * find each other. 0: never.
   */
  readonly knockEveryRounds: number;
  /** SWIM: T, the probe interval of a healthy node; it probes one member in each. */
  readonly probeIntervalTicks: Ticks;
  /**
   * SWIM: delay before other nodes are asked to probe. The interval must be at least twice as long, or late
   * replies are missed.
   */
  readonly probeTimeoutTicks: Ticks;
  /** SWIM: every member is probed by exactly one other in each interval. Requires clocks that agree. */
  readonly probeInStep: boolean;
  /** SWIM: k, the number of nodes that are asked to probe a member that did not reply. */
  readonly indirectProbes: number;
  /** SWIM: α of the shortest time that a suspected member has to refute: α · T · max(1, log₁₀ N). */
  readonly suspicionMultiplier: number;
  /** SWIM: β, how many times longer that is while no other node suspects the member. */
  readonly suspicionMaxMultiplier: number;
  /** SWIM: K, the number of other nodes that must suspect a member until only the shortest time is left. */
  readonly suspicionConfirmations: number;
  /** SWIM: a node that may be slow itself multiplies its intervals and timeouts by up to this number plus one. */
  readonly healthLimit: number;
  /** SWIM: λ, a node sends each rumour λ · ⌈log₂(N + 1)⌉ times. */
  readonly rumourMultiplier: number;
  /** SWIM: interval of the messages that carry only rumours, while there are any. */
  readonly rumourIntervalTicks: Ticks;
  /** SWIM: limit of rumours in one message. */
  readonly rumoursPerMessage: number;
  /**
   * SWIM: interval of the full exchanges between a node and one other, for up to 63 members; one interval more
   * for each doubling of the group.
   */
  readonly exchangeIntervalTicks: Ticks;
  /**
   * SWIM: interval at which a new member asks its introducer for more members, in groups that are too large for
   * a full exchange. 0: never.
   */
  readonly introductionTicks: Ticks;
  /** SWIM: how long a removed member is remembered and probed, and old rumours that it is alive are ignored. */
  readonly forgetAfterTicks: Ticks;
  /** Time in which a node compares its records with every other member once. 0: never. */
  readonly antiEntropyIntervalTicks: Ticks;
  /** Interval at which a watch polls a member without news. Lost messages are made up for within it. */
  readonly watchIntervalTicks: Ticks;
  /** Number of keys whose reported versions a watch remembers. A version of another key may be reported twice. */
  readonly watchMemoryKeys: number;
  /**
   * The longest lifetime of a hint, and the shortest of a tombstone. 0: no hints are kept, and tombstones are never
   * purged.
   */
  readonly hintLifeTicks: Ticks;
  /**
   * Whether a read counts all replies of replicas towards its quorum, or only replies with a value, not "not found".
   */
  readonly readCountsAnswers: boolean;
  /**
   * Whether create, update and delete first ask a read quorum if the key exists, and then write. Otherwise they
   * are sent to the replicas at once, and each decides by its own record; a refusal is then certain only if all
   * replicas have replied.
   */
  readonly judgeByQuorum: boolean;
  /** Consistency level of requests without one. */
  readonly level: Level;
  /**
   * Whether a read asks all replicas at once, or only as many as must reply, and the others after
   * `nextReplicaTicks`.
   */
  readonly readAsksAll: boolean;
  /** Delay before a read asks further replicas. Longer than a round trip in the local network. */
  readonly nextReplicaTicks: Ticks;
  /**
   * Timeout of a ballot that gets no majority. It doubles with each ballot that fails. If it is shorter than two
   * round trips and two writes to disk, ballots that would have succeeded are repeated.
   */
  readonly ballotPatienceTicks: Ticks;
  /**
   * After a failed ballot there is a random delay below this times 2^(failed ballots), at most 2^4, so that
   * competing coordinators do not block each other again.
   */
  readonly ballotBackoffTicks: Ticks;
  /** Logs of up to this many entries are not replaced by a snapshot. 0: none are. */
  readonly snapshotAfterEntries: number;
  /** A log is replaced by a snapshot when it has this many times more entries than the snapshot would have. */
  readonly snapshotGrowth: number;
  /** Maximum size of the keys and values that a node keeps as hints. Unit: bytes, 0 … 2^40. */
  readonly hintBytes: number;
  /** Interval between two batches of hints for one owner, and the timeout of a batch. */
  readonly hintReplayTicks: Ticks;
}
