import type { Profile } from '../core/profiles.ts';
import type { Settings } from '../core/settings.ts';
import type { Act } from './act.ts';
import type { Expectation } from './expectation.ts';
import type { LatencyShape } from './faults/links/latency-shape.ts';
import type { ServiceName } from './maelstrom/services.ts';
import type { CustomProtocol } from './protocol-program.ts';
import type { ProcessPlan } from './services.ts';
import type { WorkloadPlan } from './workload.ts';

/** A complete and checked testcase, with everything that the simulator needs. */
export interface Scenario {
  /** What it claims or shows. */
  readonly title: string;
  /** Why the claim should hold, and its source; empty if the file does not say. */
  readonly why: string;
  readonly source: string;
  /** The subject for which a classic testcase is graded; undefined for all others. */
  readonly grading: ClassicGrading | undefined;
  readonly seed: number;
  /** Replaces the random choices of the seed from some tick on, to explore what else could have happened. */
  readonly future?: Future;
  /** The profile of the nodes' settings, and what this scenario changes in them. */
  readonly profile: Profile;
  readonly settings: SettingsOverrides;
  readonly hosts: readonly HostPlan[];
  /** What the hosts run; by default the store. */
  readonly protocol?: CustomProtocol;
  readonly network: { readonly latency: LatencyShape };
  readonly workload: WorkloadPlan | undefined;
  /** By time; acts of one tick in the given order. */
  readonly acts: readonly Act[];
  /** When all faults end, and how many ticks later everything must have converged. */
  readonly heal: { readonly at: number; readonly convergeTicks: number } | undefined;
  /** The first tick that is not simulated. */
  readonly endTick: number;
  readonly expectations: readonly Expectation[];
  /** Notes for the reader, such as names in a classic testcase that were ignored. */
  readonly remarks: readonly string[];
}

/** One of the possible futures of a run. */
export interface Future {
  /** Random choices before this tick are those of the seed, later ones those of the future. */
  readonly from: number;
  /** Futures with different numbers have only their past in common. */
  readonly number: number;
}

/** The subjects for which classic testcases are graded. */
export type ClassicGrading =
  | 'create'
  | 'read'
  | 'update'
  | 'delete'
  | 'single-failure'
  | 'multi-failure'
  | 'lossy-single-failure';

/** A simulated machine: when it starts, and what it runs. */
export interface HostPlan {
  /** 1 … N. The first node of a host has the number of the host. */
  readonly number: number;
  readonly startTick: number;
  /** Whether new nodes contact this one to join the cluster: a seed node. */
  readonly introducer: boolean;
  /** The host starts later, and joins the ring once the owners agree; by default it is a founder. */
  readonly joins?: true;
  /** Hosts of one zone are expected to fail together; by default there are no zones. */
  readonly zone?: string;
  /** The name of the cluster in its configuration; by default that of the settings. */
  readonly cluster?: string;
  /** Factor of its number of tokens; 1 by default. */
  readonly weight?: number;
  /** The program that it runs, if the scenario has services. */
  readonly process?: ProcessPlan;
  /** The service that it offers to the programs on the other hosts; undefined if it runs a program itself. */
  readonly service?: ServiceName;
}

/** Settings that a scenario changes, by name. */
export type SettingsOverrides = Partial<Settings>;
