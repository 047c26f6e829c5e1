import type { Scenario } from '../../../scenario/scenario.ts';
import type { JudgedRun } from '../../run/judge.ts';
import { delayScenario } from '../../shrink/times.ts';
import { listDelayedVariants, listExtendedSchedules } from './next-schedules.ts';
import { runSchedule, runSchedules, type Schedule } from './run-schedule.ts';

/** `runSchedules` guards each call with a watchdog against endless loops, which costs as much as a run. */
const RUNS_PER_WATCHDOG = 50;

export interface ExploreOptions {
  /** Maximum number of lost or delayed packets in one run. */
  readonly maxDeviations: number;
  /** Longest additional delay of a packet. */
  readonly maxDelayTicks: number;
  /** Packets sent before this tick are never lost or delayed. */
  readonly firstTick: number;
  readonly maxSchedules: number;
  /** Called after each run with the estimated total number of runs. */
  readonly onRun?: (estimatedRuns: number) => void;
}

/** The result of `exploreSchedules`. `counts[n]` is the number of schedules with n deviations that ran. */
export type Exploration = { readonly counts: readonly number[] } & (
  | { readonly kind: 'explored'; readonly met: JudgedRun['met'] }
  /** A failing schedule. No schedule with fewer deviations fails. */
  | { readonly kind: 'failed'; readonly scenario: Scenario }
  /** The estimated number of schedules exceeds the limit. */
  | { readonly kind: 'too-many'; readonly about: number }
);

/**
 * Bounded model checking for the `explore` command: runs a scenario under every schedule in which at most
 * `maxDeviations` packets are lost or delayed, breadth-first by the number of deviations.
 *
 * A delayed packet is tried after its receiver's next input, after the one after that, and so on. Within the
 * limits, this covers every order in which a node can see its inputs.
 */
export function exploreSchedules(scenario: Scenario, options: ExploreOptions): Exploration {
  const { maxDeviations, maxDelayTicks, firstTick, maxSchedules, onRun } = options;
  const shiftTicks = sendsAtTickZero(scenario) ? 1 : 0;
  const baseScenario = shiftTicks === 0 ? scenario : delayScenario(scenario, shiftTicks);
  const levels: ScheduleLevel[] = [];
  let met: JudgedRun['met'] = 'yes';
  // The first level has a single schedule, in which nothing deviates.
  let schedules: Schedule[] = [[]];
  while (schedules.length > 0 && levels.length <= maxDeviations) {
    const initialCount = schedules.length;
    const counts = levels.map(({ runCount }) => runCount);
    const previousRunCount = counts.reduce((sum, count) => sum + count, 0);
    const initialEstimate = estimateSchedules(levels, initialCount, maxDeviations);
    const nextSchedules: Schedule[] = [];
    let runCount = 0;
    // `schedules` grows during the loop, as each loss adds its delayed variants.
    while (runCount < schedules.length) {
      const estimatedRuns = Math.max(initialEstimate, previousRunCount + schedules.length);
      if (estimatedRuns > maxSchedules) return { kind: 'too-many', about: estimatedRuns, counts };
      for (const run of runSchedules(baseScenario, schedules.slice(runCount, runCount + RUNS_PER_WATCHDOG))) {
        runCount += 1;
        onRun?.(estimatedRuns);
        if (run.met === 'no')
          return { kind: 'failed', counts: [...counts, runCount], scenario: run.scenario };
        if (run.met === 'undecided') met = 'undecided';
        schedules.push(...listDelayedVariants(run, maxDelayTicks));
        if (levels.length < maxDeviations)
          nextSchedules.push(...listExtendedSchedules(run, firstTick + shiftTicks, maxDelayTicks));
      }
    }
    levels.push({ initialCount, runCount });
    schedules = nextSchedules;
  }
  return { kind: 'explored', met, counts: levels.map(({ runCount }) => runCount) };
}

/** A packet fault is installed the tick before the send, so such a scenario has to be shifted. */
function sendsAtTickZero(scenario: Scenario): boolean {
  return runSchedule(scenario, []).packets.some(({ packet }) => packet.sentAt === 0);
}

/** Statistics for all schedules with the same number of deviations. */
export interface ScheduleLevel {
  /** Number of schedules that the level started with, before their delayed variants were added. */
  readonly initialCount: number;
  /** Total number of schedules that were run. */
  readonly runCount: number;
}

/**
 * Estimates the total number of schedules, assuming that every run has as many packets as the first.
 * @param levels the completed levels, starting with the level without deviations
 * @param initialCount the number of schedules that the next level starts with
 */
function estimateSchedules(
  levels: readonly ScheduleLevel[],
  initialCount: number,
  maxDeviations: number,
): number {
  const lastLevel = levels.at(-1) ?? { initialCount: 1, runCount: 1 };
  const deviationsPerPacket = lastLevel.runCount / lastLevel.initialCount;
  // Level 1 starts with one loss for each packet.
  const packetCount = levels[1]?.initialCount ?? initialCount;
  let total = levels.reduce((sum, { runCount }) => sum + runCount, 0);
  let levelEstimate = initialCount * deviationsPerPacket;
  for (let depth = levels.length; depth <= maxDeviations && levelEstimate >= 1; depth += 1) {
    total += levelEstimate;
    // From (n choose k) to (n choose k + 1), times the ways in which the additional packet can deviate.
    levelEstimate *= (deviationsPerPacket * (packetCount - depth)) / (depth + 1);
  }
  return Math.round(total);
}
