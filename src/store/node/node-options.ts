import type { RandomStream } from '../../base/lib/random.ts';
import type { NodeId } from '../../base/model/ids.ts';
import type { TimeAtStart } from './clock/cluster-time.ts';
import type { Seat } from './core/membership/seat.ts';
import type { RingCache } from './core/ring/ring-cache.ts';
import type { ReplayedLog } from './durability/write-ahead-log.ts';
import type { RecoveredLog } from './log-entry.ts';
import type { Owner } from './ownership/epoch.ts';
import type { Settings } from './settings.ts';

/** The options that a driver (the simulator or the live server) passes to a `Node` at startup. */
export interface NodeOptions {
  readonly id: NodeId;
  /** The boot count of this node: 1 at the first start, and higher after each restart. */
  readonly incarnation: number;
  /**
   * A random number that distinguishes this process from others started from a copy of the same disk (see
   * `identity/`). If absent, the process assumes the node's ID without asking the other nodes.
   */
  readonly nonce?: number;
  /** The node's zone and weight. Defaults to no zone and weight 1. */
  readonly seat?: Seat;
  /** The seed nodes to contact in order to join the cluster. */
  readonly introducers: readonly NodeId[];
  /** The initial ring owners, used with `agreedRing`. Must be the same on all nodes of a cluster. */
  readonly founders?: readonly Pick<Owner, 'id' | 'seat'>[];
  /** The `Epoch.cluster` that `ClusterEntry` has drawn for a single founder. Several founders derive it from their IDs. */
  readonly ring?: string | undefined;
  /** Set if the node keeps the cluster's time. Otherwise its date follows its own clock. */
  readonly time?: TimeAtStart | undefined;
  /** The nodes that were last known at this node's address. When it joins, it replaces those that are down. */
  readonly replaces?: readonly NodeId[];
  readonly settings: Settings;
  /** A ring cache to share among nodes in one process with the same settings. Defaults to a private cache. */
  readonly rings?: RingCache;
  /** Opens the deterministic random stream `node/<id>/<name>`. */
  readonly openStream: (name: string) => RandomStream;
  /** The write-ahead log read from disk. It has no entries at the first start. */
  readonly recovered: RecoveredLog | ReplayedLog;
}

export type OptionsWithEntries = NodeOptions & { readonly recovered: RecoveredLog };
