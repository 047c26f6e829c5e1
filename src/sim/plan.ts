import type { Profile } from '../base/model/profile.ts';
import type { Act } from './acts/act.ts';
import type { LatencyShape } from './acts/latency-shape.ts';
import type { WorkloadPlan } from './workloads/workload-plan.ts';

/** The part of a scenario that the world and the clients read. */
export interface Plan {
  readonly seed: number;
  /** Reseeds the run from some tick on, to explore what else could have happened. */
  readonly future?: Future;
  /** The named set of default settings for the nodes and their disks. */
  readonly profile: Profile;
  readonly hosts: readonly PlannedHost[];
  readonly network: PlannedNetwork;
  readonly workload: WorkloadPlan | undefined;
  /** The scheduled faults and requests, sorted by tick. Acts of the same tick run in array order. */
  readonly acts: readonly Act[];
  /** When all faults end, and how many ticks the cluster then has to converge. */
  readonly heal: { readonly at: number; readonly convergeTicks: number } | undefined;
  /** The first tick that is not simulated, unless final reads follow. */
  readonly endTick: number;
}

/** A plan, with the facts that the caller derives from the rest of the scenario. */
export interface SimulationPlan extends Plan {
  /** Whether the run begins with a set-up that all seeds share. The plan's ticks then count from its end. */
  readonly hasSharedSetUp?: boolean;
  /** Whether the run ends when its clients have. `endTick` then only says how long a workload needs. */
  readonly endsWithClients?: boolean;
  /** Whether the trace ends with the state of each node, for checkers. */
  readonly recordsFinalState?: boolean;
  /** The hosts that only send the workload's operations. */
  readonly workloadHosts?: readonly number[];
}

export interface PlannedHost {
  /** From 1 to N. Also the ID of the host's first node. */
  readonly number: number;
  readonly startTick: number;
  /** The cluster name that the host is configured with. Defaults to the one in the settings. */
  readonly cluster?: string;
}

export interface PlannedNetwork {
  readonly latency: LatencyShape;
}

/** An alternative continuation of a run, with different random numbers from some tick on. */
export interface Future {
  /** The first tick with different random numbers. */
  readonly from: number;
  /** Selects the continuation. Different numbers give independent ones. */
  readonly number: number;
}
