import type { SwarmKind } from '../swarm/kinds.ts';
import type { RoundCluster } from './cluster.ts';

/** What a scenario with `rounds` allows. A search that chooses the faults itself keeps to it. */
export interface RoundLimits extends RoundCluster {
  readonly kinds: readonly SwarmKind[];
  readonly failoverTicks: number;
  /** Whether the scenario leaves it open how often the clients send requests. */
  readonly hasDefaultPace: boolean;
}
