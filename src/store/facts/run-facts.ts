import type { NodeId } from '../../base/model/ids.ts';
import type { Settings } from '../node/settings.ts';
import type { Design } from '../simulated/design.ts';

/** What has become of the keys. A copy is current if it has the newest version that was acknowledged or is stored. */
export interface KeyFigures {
  /** The keys that should have a value, and those whose deletion has been undone. It is the sum of the next three. */
  readonly keys: number;
  readonly replicatedKeys: number;
  readonly underReplicatedKeys: number;
  /** No running node has the last acknowledged write. */
  readonly lostKeys: number;
  readonly deletedKeys: number;
}

/** The field `facts` of `result.json`. A figure is null if the run gave no occasion to measure it. */
export interface RunFigures extends KeyFigures {
  readonly liveNodes: number;
  /** The number of different member lists among the running nodes. */
  readonly rings: number;
  /** The number of parts whose nodes know no node of another part. */
  readonly groups: number;
  /** How often a node has removed a member that was running. */
  readonly falseRemovals: number;
  readonly crashes: number;
  readonly unnoticedCrashes: number;
  /** The longest time from a crash until the last node removed the member, among the crashes that were noticed. */
  readonly detectionTicks: number | null;
  /** The surviving keys that still lack a copy which a crash has taken. */
  readonly unrepairedKeys: number;
  /** The longest time from that removal until a key of the member had all its copies again. */
  readonly repairTicks: number | null;
  readonly successShare: number | null;
  /** The share of requests whose condition did not hold, such as a read of a missing key. */
  readonly refusalShare: number | null;
  readonly messagesPerNodeTick: number | null;
  /** The largest part of the ring of which one node is the PRIMARY. */
  readonly largestRingShare: number | null;
  /** The largest part of all copies that one node holds. */
  readonly largestKeyShare: number | null;
  /** The time from the start of the newest node until all running nodes had added it. */
  readonly joinTicks?: number | null;
  /** The running nodes that have never added it. */
  readonly unawareNodes?: number;
  /** The copies that stabilization has given to nodes, if a node has started or crashed since the first request. */
  readonly copiesMoved?: number | null;

  // Only an experiment measures the rest.

  /** Of the reads with a result, those that missed a write which was acknowledged before they began. */
  readonly staleReadShare?: number | null;
  /** The median and the 99th percentile of the time that a successful request took. */
  readonly readTicksP50?: number | null;
  readonly readTicksP99?: number | null;
  readonly writeTicksP50?: number | null;
  readonly writeTicksP99?: number | null;
  readonly bytesPerNodeTick?: number;
}

/** A state that no correct node can reach. */
export interface StateViolation {
  /** A label without keys, nodes or ticks, so that equal failures share it. */
  readonly kind: string;
  /** A sentence about the first case. */
  readonly why: string;
  /** Set if the copies of this key show how it came about. */
  readonly key?: string;
}

/** What has become of a simulated run of the built-in store or of an own node. */
export interface RunFacts {
  readonly figures: RunFigures;
  /** Only the built-in store has one. */
  readonly design?: Design;
  /** Why the design has not yet restored the copies of the `unrepairedKeys`. */
  readonly repairDelay?: string;
  readonly settings: Pick<Settings, 'replicas'> &
    Partial<Pick<Settings, 'quorum' | 'readQuorum' | 'writeQuorum' | 'knockEveryRounds'>>;
  /** Whether there are more groups than the scenario has clusters. */
  readonly isSplit: boolean;
  /** How many of the deleted keys of an own node have an older value again. */
  readonly returnedKeys?: number;
  /** Whether an own node has placed no keys, or otherwise than the built-in one, so that nobody can draw its ring. */
  readonly hasOtherRing?: boolean;
  /** Describes the first request that an own node has answered twice, and differently. */
  readonly secondReply?: string;
  /** The sizes of the rings, the largest first. */
  readonly ringSizes: readonly number[];
  /** Each lost key, with the crashes that took its last copies. */
  readonly lostKeys: readonly { readonly key: string; readonly crashes: RunFacts['fatalCrashes'] }[];
  /** The crashes that took the last copies of the lost keys. Empty unless crashes explain every loss. */
  readonly fatalCrashes: readonly { readonly node: NodeId; readonly tick: number }[];
  /** Only the state of a `.conf` run, or of a scenario with `checkState`, is checked. */
  readonly violations: readonly StateViolation[];
  /** Why some of those checks could not be applied. */
  readonly unchecked?: 'unsettled' | 'restarted' | 'short' | 'no-table' | undefined;
  /** Set for a solution of the course, whose points stand despite `violations`. */
  readonly keepsPoints?: true;
}
