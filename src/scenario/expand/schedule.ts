import { countCycleIntervals } from '../../base/model/peer-cycle.ts';
import type { Profile } from '../../base/model/profile.ts';
import type { WorkloadPlan } from '../../sim/workloads/workload-plan.ts';
import { expectsEqualReplicas } from '../expectation.ts';
import type { ExpansionContext } from '../faults/expansion/expansion.ts';
import { getLastTick } from '../faults/hosts/crash-point.ts';
import { estimateMaxLatency } from '../faults/links/latency.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';
import type { Scenario } from '../scenario.ts';
import { expandEntries } from './acts.ts';
import { planCallTimes } from './calls.ts';
import { planWorkload } from './workload.ts';

/** The default time to converge for each profile (set of default settings). `lan` has longer intervals. */
export const CONVERGE_TICKS: Readonly<Record<Profile, number>> = { classic: 1000, lan: 20_000, drill: 1000 };
/** The default tick at which the faults of a swarm (a randomly generated scenario) end. */
export const SWARM_HEAL_TICK = 3000;
/** The same, for a run that ends with its clients anyway, and so has time for long faults. */
const OPEN_SWARM_HEAL_TICK = 180_000;
/** The multiple of its mean that an exponential latency is assumed to take, when estimating a run's length. */
const LATENCY_TAIL_FACTOR = 2;
/** Client to coordinator, to a replica, and back. */
const HOPS_PER_OPERATION = 4;

/** When the faults of a scenario heal and when its run ends. */
export interface Schedule {
  /**
   * Convergence is expected within `convergeTicks` after `at`. `play` is the file's name for whether all
   * faults really end at that tick.
   */
  readonly heal: { readonly at: number; readonly convergeTicks: number; readonly play: boolean } | undefined;
  readonly endTick: number;
}

/** Computes the heal time and the end of the run, using defaults where the file does not specify them. */
export function planSchedule(file: ScenarioFile, context: ExpansionContext): Schedule {
  const callTimes = file.maelstrom && planCallTimes(file.maelstrom);
  const convergeTicks = file.converge ?? callTimes?.convergeTicks ?? getDefaultConverge(file);
  const lastActTick = expandEntries(file, context).reduce(
    (max, { lastTick, acts }) => Math.max(max, lastTick, findLastTick(acts)),
    0,
  );
  const healFields = file.heal ?? getDefaultHeal(file, callTimes?.endTick, lastActTick);
  const heal = healFields && { ...healFields, convergeTicks };
  const plan = {
    heal,
    workload: planWorkload(file),
    network: { latency: file.network.latency },
  };
  return { heal, endTick: file.end ?? getDefaultEnd(plan, lastActTick, getRepairTicks(file)) };
}

function findLastTick(acts: Scenario['acts']): number {
  return acts.reduce((max, act) => Math.max(max, getLastTick(act)), 0);
}

function getDefaultEnd(
  { heal, workload, network }: Pick<Scenario, 'heal' | 'workload' | 'network'>,
  lastActTick: number,
  repairTicks: number,
): number {
  if (heal !== undefined) return heal.at + heal.convergeTicks;
  // Without `heal`, `converge` does not apply: the run ends the default time after its last activity.
  const latency = estimateMaxLatency(network.latency, LATENCY_TAIL_FACTOR);
  const workloadEndTick = workload === undefined ? 0 : estimateWorkloadEnd(workload, latency);
  return Math.max(lastActTick, workloadEndTick) + repairTicks;
}

/** A file cannot state the end of a run that waits for its clients, so after a change that end must follow anew. */
export function withImpliedEnd(scenario: Scenario): Scenario {
  if (scenario.startup?.endsWithClients !== true) return scenario;
  return {
    ...scenario,
    endTick: getDefaultEnd(scenario, findLastTick(scenario.acts), CONVERGE_TICKS[scenario.profile]),
  };
}

/** Final reads wait for services themselves, for as long as it takes. */
function getDefaultConverge(file: ScenarioFile): number {
  return file.system !== undefined && file.recovery !== undefined ? 1 : getRepairTicks(file);
}

/** A run that waits for equal replicas of the built-in store grows with the cycle of its anti-entropy. */
function getRepairTicks({ profile, system, protocol, settings, cluster, expect }: ScenarioFile): number {
  const hasDefaultCycle =
    profile !== 'classic' && (system ?? protocol) === undefined && !('antiEntropyIntervalTicks' in settings);
  const factor = hasDefaultCycle && expectsEqualReplicas(expect) ? countCycleIntervals(cluster.nodes - 1) : 1;
  return Math.ceil(factor * CONVERGE_TICKS[profile]);
}

/**
 * Maelstrom tests heal when their clients stop, tests of recovery after their last fault, and swarms at a fixed
 * tick. Other scenarios do not heal.
 */
function getDefaultHeal(
  file: ScenarioFile,
  callsEndTick: number | undefined,
  lastActTick: number,
): ScenarioFile['heal'] {
  if (callsEndTick !== undefined) return { at: callsEndTick, play: true };
  if ((file.recovery ?? file.swarm?.rounds) !== undefined)
    return {
      at: Math.max(lastActTick + 1, (planWorkload(file)?.startTick ?? 0) + SWARM_HEAL_TICK),
      play: true,
    };
  return file.swarm === undefined ? undefined : { at: getSwarmHealTick(file), play: true };
}

export function getSwarmHealTick(file: ScenarioFile): number {
  const isOpenEnded = file.system?.endsWithClients && file.workload === undefined;
  return file.heal?.at ?? (isOpenEnded ? OPEN_SWARM_HEAL_TICK : SWARM_HEAL_TICK);
}

/** Estimates the tick at which a workload ends. */
function estimateWorkloadEnd(plan: WorkloadPlan, latency: number): number {
  const operationsPerClient = Math.ceil(plan.operations / plan.clients);
  const ticksPerOperation =
    plan.loop.kind === 'open' ? plan.loop.everyTicks : plan.loop.thinkTicks + HOPS_PER_OPERATION * latency;
  return plan.startTick + operationsPerClient * Math.max(1, ticksPerOperation);
}
