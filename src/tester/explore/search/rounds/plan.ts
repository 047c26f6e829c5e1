/** The runs of a search on a scenario with rounds, and the ordinary scenarios that they amount to. */

import { must } from '../../../../base/lib/assert.ts';
import { sortActs } from '../../../../runner/shrink/act-groups.ts';
import { HEAL_ACT_NUMBER } from '../../../../scenario/expand/acts.ts';
import { FIRST_SWARM_ACT_NUMBER } from '../../../../scenario/faults/expansion/expansion.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import type { Act } from '../../../../sim/acts/act.ts';
import { extendLoad } from '../../../../sim/workloads/workload-plan.ts';
import { allowsProbes } from '../../../nemesis/client.ts';
import { withScripts } from '../../../nemesis/interpreter.ts';
import type { Moment } from '../../../nemesis/moments.ts';
import type { RoundChoice } from '../../../nemesis/plan/expand.ts';
import { RECOVERY_FAILOVERS } from '../../../plan/rounds/limits.ts';
import type { Tactics } from '../../../plan/rounds/scripts.ts';

export interface RoundsPlan {
  /** `plain` has the rounds that a sweep would run, and `repeated` looks for an earlier finding. */
  readonly kind: 'calm' | 'plain' | 'aimed' | 'repeated';
  readonly tactics?: Tactics | undefined;
  /** The row of `grade` from which the scenario is to be built. */
  readonly choice?: RoundChoice | undefined;
  /** The seed from which it is to be built, if not from that of the run. */
  readonly plannedBy?: number;
  /** The faults and the load of an earlier run, in place of any new choice. */
  readonly schedule?: Schedule;
  /** For each fault of that run, the moment to which it has reacted. */
  readonly causes?: readonly (Moment | null)[];
}

export type Schedule = Pick<Scenario, 'acts' | 'workload' | 'network' | 'heal' | 'endTick'>;

/** The lengths of the load, in failover times. The first and the last of them have no faults. */
const FAILOVERS = { calm: 3, aimed: 14 };

export function toSchedule({ acts, workload, network, heal, endTick }: Scenario): Schedule {
  return { acts, workload, network, heal, endTick };
}

export function listOwnActs({ acts }: Scenario): readonly Act[] {
  return acts.filter(({ number }) => number < FIRST_SWARM_ACT_NUMBER && number !== HEAL_ACT_NUMBER);
}

/** Returns when the load has begun, and the cluster has recovered from the faults that the file lists. */
function findQuietTick(scenario: Scenario): number {
  const lastTick = listOwnActs(scenario).at(-1)?.at ?? 0;
  const restTicks =
    lastTick === 0 ? 0 : RECOVERY_FAILOVERS * must(scenario.roundLimits, 'rounds').failoverTicks;
  return Math.max(must(scenario.workload, 'a workload').startTick, lastTick + restTicks);
}

/** Returns the scenario with this plan in place of its rounds. The faults that its file lists stay. */
export function withRoundsPlan(scenario: Scenario, { kind, tactics, schedule }: RoundsPlan): Scenario {
  if (schedule) return withScripts(withSchedule(scenario, schedule), undefined);
  if (kind === 'plain' || kind === 'repeated') return scenario;
  const { failoverTicks, hasDefaultPace } = must(scenario.roundLimits, 'rounds');
  const [load, heal] = [must(scenario.workload, 'a workload'), must(scenario.heal, 'a heal')];
  const at = findQuietTick(scenario) + FAILOVERS[kind] * failoverTicks;
  const isLight = kind !== 'calm' && hasDefaultPace && allowsProbes(load);
  const [from, until] = [findQuietTick(scenario) + failoverTicks, at - failoverTicks];
  return {
    ...withScripts(scenario, tactics && { rounds: [], senders: 'extra', aimed: { tactics, from, until } }),
    workload: extendLoad(isLight ? { ...load, loop: { kind: 'open', everyTicks: failoverTicks } } : load, at),
    acts: sortActs([...listOwnActs(scenario), { kind: 'heal', at, number: HEAL_ACT_NUMBER }]),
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
