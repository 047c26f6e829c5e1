import type { QuorumSettings } from '../../../base/model/quorums.ts';
import type { Ticks } from '../../../base/model/time.ts';

/** The settings that the core reads. `../profiles.ts` has their values, and the reasons. n is the number of members. */
export interface CoreSettings extends QuorumSettings {
  // Membership.

  /** The cluster name. Nodes with a different name cannot join, and their messages are ignored. */
  readonly cluster: string;
  /** The interval between gossip rounds. */
  readonly gossipIntervalTicks: Ticks;
  /** The peers to gossip to per round. An update reaches all in about log(n) / log(fanout + 1) rounds. */
  readonly gossipFanout: number;
  /** How long a member may be silent before it is suspected and left out of gossip (TFAIL). */
  readonly suspectAfterTicks: Ticks;
  /**
   * If true, `suspectAfterTicks` counts from when the latest known heartbeat was sent, as `removeAfterTicks`
   * does. If false, it counts from when that heartbeat was received.
   */
  readonly suspectBySending: boolean;
  /** A member is removed once its latest known heartbeat was sent this long ago (TREMOVE). */
  readonly removeAfterTicks: Ticks;
  /** The retry interval for join requests. */
  readonly joinRetryTicks: Ticks;
  /**
   * Gossip to one removed member every this many rounds, so that the sides of a healed partition find each
   * other again. 0 disables this.
   */
  readonly knockEveryRounds: number;
  /** A node that was paused does not count the pause as silence of the other nodes. */
  readonly excuseByOwnLag: boolean;

  // The ring, and client operations.

  /** The number of ring tokens (virtual nodes) per unit of a node's weight. */
  readonly tokensPerNode: number;
  /** The replication factor N. */
  readonly replicas: number;
  /** How long a coordinator waits for an operation to complete. */
  readonly operationTimeoutTicks: Ticks;
  /** If true, every reply counts toward a read quorum. If false, "not found" replies do not count. */
  readonly readCountsAnswers: boolean;
  /** A read returns a value only after a quorum stores it (read repair). */
  readonly readWriteBack: boolean;

  // Stabilization.

  /**
   * The window of rebalancing: how many records may be offered to one node and not be confirmed yet. A value
   * counts once more for each 4 KiB. It also bounds the keys that one step of a pass over all keys looks at.
   */
  readonly offersAtOnce: number;
  /** The delay between a ring change and rebalancing ("stabilization"), which batches quick changes. */
  readonly stabilizeDelayTicks: Ticks;
  /**
   * Staggers rebalancing: each surviving replica waits this much longer than the previous one, so that
   * normally only the first sends records and the others just verify.
   */
  readonly stabilizeStaggerTicks: Ticks;
  /** The retry interval for unanswered offers of records. */
  readonly offerRetryTicks: Ticks;
}
