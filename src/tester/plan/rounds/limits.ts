import type { Range } from '../../../scenario/faults/draw/swarm-random.ts';
import type { SwarmKind } from '../../../scenario/faults/swarm-kinds.ts';
import type { NamedAction } from '../actions.ts';
import type { Scripts } from './scripts.ts';

/** A host counts as recovered so many failover times after its fault has ended. */
export const RECOVERY_FAILOVERS = 3;

/** Hosts among which a majority is counted. */
export interface HostGroup {
  readonly hosts: readonly number[];
  /** The same without standbys. */
  readonly members: readonly number[];
  /** The most hosts that leave a majority. */
  readonly minority: number;
}

export interface RoundCluster {
  /** The hosts that the workload goes to. */
  readonly targets: readonly number[];
  /** The hosts of all services, without clients. */
  readonly servers: readonly number[];
  /** The servers that are not spared. */
  readonly exposed: readonly number[];
  /** The hosts to hit: the targets are one group, and each other service is one, since it may hold the data. */
  readonly groups: readonly HostGroup[];
  /** Whether the leader, which is one of the targets, may be hit. */
  readonly canHitLeader: boolean;
  /** Whether the scenario says that only a minority may fail. */
  readonly keepsMajority: boolean;
  readonly actions: readonly NamedAction[];
  readonly runsServices: boolean;
  readonly latency: Range;
}

/** What a busy machine may do. */
export interface BusyLimits {
  readonly hosts: readonly number[];
  /** The longest hold, and the longest sum of stalls in a row. */
  readonly delayTicks: number;
  readonly minLatency: number;
  readonly hasPeers: boolean;
  /** These are false if the scenario states the pace of the load, or its share of reads. */
  readonly hasBursts: boolean;
  readonly variesReads: boolean;
}

/** What a scenario with `rounds` allows. A search that chooses the faults itself keeps to it. */
export interface RoundLimits extends RoundCluster {
  readonly kinds: readonly SwarmKind[];
  readonly failoverTicks: number;
  readonly busy?: BusyLimits | undefined;
  /** What `tester/nemesis` plays during the run. Until then, the scenario lacks some of its acts. */
  readonly scripts?: Scripts | undefined;
  /** Whether the scenario leaves it open how often the clients send requests. */
  readonly hasDefaultPace: boolean;
}

/** Returns a word for each thing that the rounds may do: kinds of faults, actions, and the hosts that they may hit. */
export function listPermissions({
  kinds,
  actions,
  groups,
  keepsMajority,
  busy,
}: RoundLimits): readonly string[] {
  return [
    ...kinds,
    ...actions.map(({ name }) => `action-${name}`),
    ...groups.flatMap(({ hosts }) => hosts.map((host) => `host-${host}`)),
    ...(keepsMajority ? [] : ['all-at-once']),
    ...(busy ? ['busy'] : []),
  ];
}
