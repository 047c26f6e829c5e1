/** The runs of a search on a scenario with rounds, and the ordinary scenarios that they amount to. */

import { must } from '../../../../base/lib/assert.ts';
import type { Act } from '../../../../sim/scenario/act.ts';
import { HEAL_ACT_NUMBER } from '../../../../sim/scenario/expand/acts.ts';
import { FIRST_SWARM_ACT_NUMBER } from '../../../../sim/scenario/expand/expansion.ts';
import { RECOVERY_FAILOVERS } from '../../../../sim/scenario/rounds/limits.ts';
import type { Scenario } from '../../../../sim/scenario/scenario.ts';
import { extendLoad } from '../../../../sim/scenario/workload.ts';
import { sortActs } from '../../../shrink/act-groups.ts';
import { allowsProbes } from './prober.ts';
import type { FaultEffect, TimedFault } from './timed-fault.ts';
import { toActs } from './timed-fault.ts';

/** How one run behaves. Each run has only a few habits, so that it repeats them (Groce et al., Swarm Testing, 2012). */
export interface Tactics {
  /** The labels or situations of the moments that it answers. Without any, it answers all. */
  readonly aims: readonly string[];
  readonly effects: readonly FaultEffect[];
  /** What briefly hits the other hosts at the same time. */
  readonly sideEffect: FaultEffect;
  /** In percent: how often it answers such a moment, ends each earlier fault then, and hits each other host. */
  readonly answerPercent: number;
  readonly endPercent: number;
  readonly sidePercent: number;
  /** In percent of the failover time: how long it waits for a moment, before it starts a fault without one. */
  readonly waitPercent: number;
  /** In percent: how often a host gets a read at a rare moment, and how often a write. */
  readonly reads: number;
  readonly writes: number;
  /** Whether it also starts bursts, stalls and holds at rare moments, if the scenario allows them. */
  readonly isBusy?: boolean;
}

export type RoundsPlan =
  /** `plain` has the rounds that a sweep would run. */
  | { readonly kind: 'calm' | 'plain' }
  | { readonly kind: 'aimed'; readonly tactics: Tactics }
  /** What an aimed run has done. */
  | {
      readonly kind: 'played';
      readonly faults: readonly TimedFault[];
      readonly probes: readonly Act[];
      readonly tactics?: Tactics | undefined;
    }
  /** The faults and the load of an earlier finding. */
  | { readonly kind: 'repeated'; readonly schedule: Schedule; readonly tactics: Tactics | undefined };

export type Schedule = Pick<Scenario, 'acts' | 'workload' | 'network' | 'heal' | 'endTick'>;

/** The lengths of the load, in failover times. The first and the last of them have no faults. */
const FAILOVERS = { calm: 3, aimed: 14, played: 14 };

export function listOwnActs({ acts }: Scenario): readonly Act[] {
  return acts.filter(({ number }) => number < FIRST_SWARM_ACT_NUMBER && number !== HEAL_ACT_NUMBER);
}

/** Returns when the load has begun, and the cluster has recovered from the faults that the file lists. */
export function findQuietTick(scenario: Scenario): number {
  const lastTick = listOwnActs(scenario).at(-1)?.at ?? 0;
  const restTicks =
    lastTick === 0 ? 0 : RECOVERY_FAILOVERS * must(scenario.roundLimits, 'rounds').failoverTicks;
  return Math.max(must(scenario.workload, 'a workload').startTick, lastTick + restTicks);
}

/** Returns the scenario with this plan in place of its rounds. The faults that its file lists stay. */
export function withRoundsPlan(scenario: Scenario, plan: RoundsPlan): Scenario {
  if (plan.kind === 'plain') return scenario;
  if (plan.kind === 'repeated') return withSchedule(scenario, plan.schedule);
  const { failoverTicks, hasDefaultPace } = must(scenario.roundLimits, 'rounds');
  const [load, heal] = [must(scenario.workload, 'a workload'), must(scenario.heal, 'a heal')];
  const at = findQuietTick(scenario) + FAILOVERS[plan.kind] * failoverTicks;
  const played = plan.kind === 'played' ? [...plan.faults.flatMap(toActs), ...plan.probes] : [];
  const isLight = plan.kind !== 'calm' && hasDefaultPace && allowsProbes(load);
  return {
    ...scenario,
    workload: extendLoad(isLight ? { ...load, loop: { kind: 'open', everyTicks: failoverTicks } } : load, at),
    acts: sortActs([...listOwnActs(scenario), ...played, { kind: 'heal', at, number: HEAL_ACT_NUMBER }]),
    heal: { ...heal, at },
    endTick: scenario.endTick - heal.at + at,
  };
}

/** Only the pace of the earlier load is taken, since the owner may have corrected its other settings. */
function withSchedule(scenario: Scenario, schedule: Schedule): Scenario {
  const { loop, startTick, operations, reads } = must(schedule.workload, 'a workload');
  // While replicas die for good, the load of `grade` only reads.
  const hasDeaths = schedule.acts.some((act) => act.kind === 'crash' && act.isForever);
  return {
    ...scenario,
    ...schedule,
    workload: {
      ...must(scenario.workload, 'a workload'),
      loop,
      startTick,
      operations,
      ...(hasDeaths && { reads }),
    },
  };
}
