/** Runs a scenario with some packets lost or late, and collects what is needed to derive more such runs. */

import type { Scenario } from '../../../scenario/scenario.ts';
import type { SinglePacket } from '../../../sim/acts/link-fault.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import type { JudgedRun } from '../../run/judge.ts';
import { runAndJudge } from '../../run/judge-run.ts';
import { PacketTracker, type TrackedPacket } from '../../run/packet-tracker.ts';
import { runUntilFailure } from '../../run/run-until-failure.ts';
import { findCode } from '../../run/scenario-kind.ts';
import { addPacketFaults } from '../../shrink/packets.ts';

/** A packet that is lost or delayed. */
export interface Deviation {
  /** The packet, and the fault that hits it. */
  readonly packet: SinglePacket;
  /** The tick at which the packet would normally arrive. */
  readonly dueAt: number;
}

/** The deviations of one run, in order of sending. All other packets arrive as in the scenario. */
export type Schedule = readonly Deviation[];

/** The result of a run with some lost or delayed packets. */
export interface ScheduleResult {
  readonly deviations: Schedule;
  readonly scenario: Scenario;
  /** Whether the run met its expectations. `no` if an error aborted the run. */
  readonly met: JudgedRun['met'];
  /** All packets, in send order. */
  readonly packets: readonly TrackedPacket[];
  /** For each host, the ticks in which its node had an input. Delays matter only relative to these. */
  readonly inputTicksByHost: ReadonlyMap<number, readonly number[]>;
}

/** The events that are inputs to a node. Everything else that a node does is a reaction to these. */
const INPUT_EVENTS: readonly TraceEvent['kind'][] = [
  'appended', // A disk write has completed.
  'elapsed', // A timer has fired.
  'host-resumed',
  'host-started',
  'keys-requested',
  'received',
  'requested',
  'watch-opened',
];

/** The time limit for a whole batch. Hundreds of small runs fit into it. */
const BATCH_TIMEOUT_MS = 2_000;

/**
 * Runs schedules in order until the batch times out, and returns the completed results. If none completed,
 * reruns the first schedule on its own, so that an infinite loop in the protocol is reported as that
 * schedule's failure.
 */
export function runSchedules(
  baseScenario: Scenario,
  schedules: readonly Schedule[],
): readonly ScheduleResult[] {
  const results: ScheduleResult[] = [];
  const runAll = (): void => {
    for (const schedule of schedules) results.push(runSchedule(baseScenario, schedule));
  };
  // Only protocols loaded from a file have a watchdog.
  const { runWithTimeLimit } = findCode(baseScenario) ?? {};
  if (runWithTimeLimit === undefined) runAll();
  else runWithTimeLimit(runAll, BATCH_TIMEOUT_MS);
  return results.length > 0
    ? results
    : schedules.slice(0, 1).map((schedule) => runSchedule(baseScenario, schedule));
}

/** Runs and checks the scenario once, with the given packets lost or delayed. */
export function runSchedule(baseScenario: Scenario, deviations: Schedule): ScheduleResult {
  const scenario = addPacketFaults(
    baseScenario,
    deviations.map(({ packet }) => packet),
  );
  const hostCount = scenario.hosts.length;
  const tracker = new PacketTracker(hostCount);
  const inputTicksByHost = new Map<number, number[]>();
  // Stays `no` if an error aborts the run.
  let met: JudgedRun['met'] = 'no';
  runUntilFailure(() => {
    const { judged } = runAndJudge(scenario, (event) => {
      tracker.add(event);
      if (!INPUT_EVENTS.includes(event.kind) || !('node' in event)) return;
      const host = hostNumber(event.node, hostCount);
      const ticks = inputTicksByHost.getOrInsert(host, []);
      if (ticks.at(-1) !== event.tick) ticks.push(event.tick);
    });
    met = judged.met;
  });
  return { deviations, scenario, met, packets: tracker.packets, inputTicksByHost };
}
