/** Derives when the faults of a scenario heal and when its run ends, where the file does not say. */
import type { Profile } from '../../core/profiles.ts';
import { estimateMaxLatency } from '../faults/links/latency.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';
import type { WorkloadPlan } from '../workload.ts';
import { planCallTimes } from './calls.ts';
import { planWorkload } from './workload.ts';

/** Time for convergence. The profile `lan` has longer intervals, so it needs more. */
const CONVERGE_TICKS: Readonly<Record<Profile, number>> = { classic: 1000, lan: 20_000, drill: 1000 };
/** When the faults of a swarm end, by default. */
export const SWARM_HEAL_TICK = 3000;

/** The ticks at which all faults of a file and the run end. */
export interface Schedule {
  /** `play`: an act ends all faults at this tick. Otherwise faults stay, and only the time to converge begins. */
  readonly heal: { readonly at: number; readonly convergeTicks: number; readonly play: boolean } | undefined;
  readonly endTick: number;
}

/** @param lastActTick the latest tick of an act */
export function planSchedule(file: ScenarioFile, lastActTick: number): Schedule {
  const calls = file.maelstrom === undefined ? undefined : planCallTimes(file.maelstrom);
  const convergeTicks = file.converge ?? calls?.convergeTicks ?? CONVERGE_TICKS[file.profile];
  const planned =
    file.heal ??
    (calls === undefined ? undefined : { at: calls.at, play: true }) ??
    (file.swarm === undefined ? undefined : { at: SWARM_HEAL_TICK, play: true });
  const heal = planned === undefined ? undefined : { ...planned, convergeTicks };
  if (file.end !== undefined) return { heal, endTick: file.end };
  if (heal !== undefined) return { heal, endTick: heal.at + convergeTicks };
  const workload = planWorkload(file);
  const busyUntil =
    workload === undefined ? 0 : estimateWorkloadEnd(workload, estimateMaxLatency(file.network.latency, 2));
  return { heal, endTick: Math.max(lastActTick, busyUntil) + CONVERGE_TICKS[file.profile] };
}

/** Approximate end of a workload: a round of four messages for each operation of a client, and its pause. */
function estimateWorkloadEnd(plan: WorkloadPlan, delay: number): number {
  const operationsPerClient = Math.ceil(plan.operations / plan.clients);
  const ticksPerOperation =
    plan.loop.kind === 'open' ? plan.loop.everyTicks : plan.loop.thinkTicks + 4 * delay;
  return plan.startTick + operationsPerClient * Math.max(1, ticksPerOperation);
}
