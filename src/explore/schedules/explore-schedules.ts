import type { Scenario } from '../../scenario/scenario.ts';
import type { JudgedRun } from '../judge.ts';
import { moveEarlier } from '../shrink/times.ts';
import { addDeviation, delayLastLoss } from './next-schedules.ts';
import type { Schedule } from './run-schedule.ts';
import { runSchedule, runSchedules } from './run-schedule.ts';

/** The number of runs that share one infinite-loop watchdog, since starting a watchdog takes as long as a run. */
const RUNS_PER_TIMER = 50;

export interface ExploreOptions {
  /** Maximum number of lost or delayed packets in one run. */
  readonly deviations: number;
  /** Longest additional delay of a packet. Unit: ticks. */
  readonly maxDelayTicks: number;
  /** The first tick whose packets may deviate. */
  readonly firstTick: number;
  /** Maximum number of schedules. */
  readonly maxSchedules: number;
  /** Called after each run with the estimated number of all runs. */
  readonly onRun?: (about: number) => void;
}

/** The result of an exploration. `counts` has the number of schedules without deviations, with one, with two … */
export type Exploration = { readonly counts: readonly number[] } & (
  | { readonly kind: 'explored'; readonly met: JudgedRun['met'] }
  /** A failing schedule. No schedule with fewer deviations fails. */
  | { readonly kind: 'failed'; readonly scenario: Scenario }
  /** The estimated number of schedules exceeds the limit. */
  | { readonly kind: 'too-many'; readonly about: number }
);

/**
 * Tries all runs of a scenario in which at most this many packets are lost or delayed, those with the fewest
 * first. A delayed packet arrives after the next event of its receiver, or after the second next, and so on:
 * within the limit, this covers every order in which a node can receive its inputs.
 */
export function exploreSchedules(scenario: Scenario, options: ExploreOptions): Exploration {
  const { deviations: mostDeviations, maxDelayTicks, firstTick, maxSchedules, onRun } = options;
  const base = leaveFirstTickFree(scenario);
  const firstDeviationTick = firstTick + base.endTick - scenario.endTick;
  const levels: ScheduleLevel[] = [];
  let met: JudgedRun['met'] = 'yes';
  let schedules: Schedule[] = [[]];
  while (schedules.length > 0 && levels.length <= mostDeviations) {
    const losses = schedules.length;
    const counts = levels.map(({ runCount }) => runCount);
    const previousRuns = counts.reduce((sum, count) => sum + count, 0);
    const estimate = estimateSchedules(levels, losses, mostDeviations);
    const nextSchedules: Schedule[] = [];
    let runCount = 0;
    // The list grows during the loop.
    while (runCount < schedules.length) {
      const estimatedRuns = Math.max(estimate, previousRuns + schedules.length);
      if (estimatedRuns > maxSchedules) return { kind: 'too-many', about: estimatedRuns, counts };
      for (const run of runSchedules(base, schedules.slice(runCount, runCount + RUNS_PER_TIMER))) {
        runCount += 1;
        onRun?.(estimatedRuns);
        if (run.met === 'no')
          return { kind: 'failed', counts: [...counts, runCount], scenario: run.scenario };
        if (run.met === 'undecided') met = 'undecided';
        schedules.push(...delayLastLoss(run, maxDelayTicks));
        if (levels.length < mostDeviations)
          nextSchedules.push(...addDeviation(run, firstDeviationTick, maxDelayTicks));
      }
    }
    levels.push({ losses, runCount });
    schedules = nextSchedules;
  }
  return { kind: 'explored', met, counts: levels.map(({ runCount }) => runCount) };
}

/** Faults of single packets are installed a tick before, so no packet may be sent in the first tick. */
function leaveFirstTickFree(scenario: Scenario): Scenario {
  const sendsAtOnce = runSchedule(scenario, []).packets.some(({ packet }) => packet.sentAt === 0);
  return sendsAtOnce ? moveEarlier(scenario, -1, -1) : scenario;
}

/** The schedules with the same number of deviations. */
export interface ScheduleLevel {
  /** Number of schedules whose last deviation is a lost packet. For each there are others in which it is delayed. */
  readonly losses: number;
  /** Number of all schedules that were run. */
  readonly runCount: number;
}

/**
 * Estimates the number of all schedules, assuming that every run has as many packets as the first.
 * @param levels those that were run, beginning with the one without deviations
 * @param losses the number of schedules that the next level starts with
 */
function estimateSchedules(levels: readonly ScheduleLevel[], losses: number, deviations: number): number {
  const lastLevel = levels.at(-1) ?? { losses: 1, runCount: 1 };
  const deviationsPerPacket = lastLevel.runCount / lastLevel.losses;
  const packets = levels[1]?.losses ?? losses;
  let total = levels.reduce((sum, { runCount }) => sum + runCount, 0);
  let levelEstimate = losses * deviationsPerPacket;
  for (let depth = levels.length; depth <= deviations && levelEstimate >= 1; depth += 1) {
    total += levelEstimate;
    // From (n choose k) to (n choose k + 1), times the ways in which the additional packet can deviate.
    levelEstimate *= (deviationsPerPacket * (packets - depth)) / (depth + 1);
  }
  return Math.round(total);
}
