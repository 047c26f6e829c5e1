import type { RandomStream } from '../lib/random.ts';
import type { NodeId } from './ids.ts';
import type { RecoveredLog } from './log-entry.ts';
import type { Seat } from './membership/seat.ts';
import type { Owner } from './ownership/epoch.ts';
import type { RingCache } from './ring/ring-cache.ts';
import type { Settings } from './settings.ts';

/** Options that the driver gives a node at its start. */
export interface NodeOptions {
  readonly id: NodeId;
  /** Increases with each start of the same node, from 1. */
  readonly incarnation: number;
  /**
   * A nonce that distinguishes this process from others that run on a copy of the same disk: see `identity/`. If
   * absent, the process runs as the node without asking the others.
   */
  readonly name?: number;
  /** Zone and weight; by default no zone and weight 1. */
  readonly seat?: Seat;
  readonly introducers: readonly NodeId[];
  /** The owners of the first epoch if the ring is agreed on. The same for all nodes of a cluster. */
  readonly founders?: readonly Pick<Owner, 'id' | 'seat'>[];
  /** Nodes that this one replaces, which are gone for good with their disks. */
  readonly replaces?: readonly NodeId[];
  readonly settings: Settings;
  /** A cache of rings, which nodes of one process with the same settings can share. By default the node has its own. */
  readonly rings?: RingCache;
  /** Opens a random stream of this node: the one with this name below `node/<id>/`. */
  readonly openStream: (name: string) => RandomStream;
  /** The log of earlier incarnations; EMPTY_LOG at the first start. */
  readonly recovered: RecoveredLog;
}
