/** What a scenario of services has besides the fields that the runner reads. */

import { hasAdapter, type Scenario } from '../../scenario/scenario.ts';
import type { Baseline } from './baseline.ts';
import type { RoundLimits } from './rounds/limits.ts';
import type { Scripts } from './rounds/scripts.ts';
import type { ProcessPlan, RacePlan, RaceSettings, WorkloadHostPlan } from './services.ts';
import { listApis, type StatedResponse, type StoreApi } from './store-api.ts';

declare module '../../scenario/scenario.ts' {
  interface Scenario {
    /** All but the clients get other randomness, in the set-up too, and every clock is ahead. */
    readonly variation?: { readonly clockMs: number };
    readonly race?: RacePlan;
    readonly raceSettings?: RaceSettings;
    /** How the requests begin that need no reply. */
    readonly blocking?: readonly string[];
    /** Whether `heal` is the default of a swarm of services. Not part of a scenario file. */
    readonly hasDefaultHeal?: true;
    /** Set if the faults of services were drawn in rounds. Not part of a scenario file. */
    readonly roundLimits?: RoundLimits;
    /** What the cluster does without faults. Only its `norm` is part of a scenario file. */
    readonly baseline?: Baseline;
    readonly responses?: readonly StatedResponse[];
  }

  interface NetworkOptions {
    /** Peers see true addresses, and loopback is private to its host. */
    readonly addresses?: 'real';
    /** Each write arrives as one read, where its size allows, instead of as the seed decides. */
    readonly reads?: 'whole';
    /** Whether the seed makes some messages and processes late. */
    readonly stalls?: boolean;
  }

  interface HostPlan {
    readonly process?: ProcessPlan;
  }
}

/** A store that its baseline could not start gets no faults. */
export function findScripts({ roundLimits, baseline }: Scenario): Scripts | undefined {
  return baseline?.obstacle === undefined ? roundLimits?.scripts : undefined;
}

export function findWorkloadPlan({ hosts }: Scenario): WorkloadHostPlan | undefined {
  return hosts.flatMap(({ process }) => (process?.use === 'workload' ? [process] : []))[0];
}

/** Whether the store's own client sends the requests, and so may go to another host than the one that it is offered. */
export function hasOwnClient(scenario: Scenario): boolean {
  return hasAdapter(scenario) || findWorkloadPlan(scenario)?.cli !== undefined;
}

export function findStoreApi(scenario: Scenario): StoreApi | undefined {
  const plan = findWorkloadPlan(scenario);
  return listApis({ ...plan, command: plan?.cli })[0];
}
