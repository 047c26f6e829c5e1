/** Runs a scenario in which chosen packets are lost or late, and records what further schedules are derived from. */
import type { SinglePacket } from '../../scenario/faults/links/packet.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { hostNumber } from '../../sim/identity.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { runAndJudge } from '../explain/recording.ts';
import { runUntilFailure } from '../failures.ts';
import type { JudgedRun } from '../judge.ts';
import type { TrackedPacket } from '../packet-tracker.ts';
import { PacketTracker } from '../packet-tracker.ts';
import { addPacketFaults } from '../shrink/packets.ts';

/** A packet that is lost or delayed. */
export interface Deviation {
  readonly packet: SinglePacket;
  /** The tick at which it would have arrived. */
  readonly dueAt: number;
}

/** The deviations of one run, in order of sending. All other packets arrive as in the scenario. */
export type Schedule = readonly Deviation[];

/** The result of a run with some lost or delayed packets. */
export interface ScheduleResult {
  readonly deviations: Schedule;
  readonly scenario: Scenario;
  /** Whether the run meets its expectations. Also `no` if the run itself ended by an error. */
  readonly met: JudgedRun['met'];
  /** In order of sending. */
  readonly packets: readonly TrackedPacket[];
  /** For each host, the ticks with inputs of its node, ascending. */
  readonly busyTicks: ReadonlyMap<number, readonly number[]>;
}

/** The inputs of a node; everything else that it does follows from them. */
const INPUT_EVENTS: readonly TraceEvent['kind'][] = [
  'appended',
  'elapsed',
  'host-resumed',
  'host-started',
  'keys-requested',
  'received',
  'requested',
  'watch-opened',
];

/** Timeout of several runs together. Hundreds of small runs take less. */
const RUNS_TIMEOUT_MS = 2_000;

/**
 * Runs schedules in order, until the time limit. At least one result is returned, even if a protocol runs into an
 * endless loop.
 */
export function runSchedules(base: Scenario, schedules: readonly Schedule[]): readonly ScheduleResult[] {
  const results: ScheduleResult[] = [];
  const runAll = (): void => {
    for (const schedule of schedules) results.push(runSchedule(base, schedule));
  };
  const { runWithTimeLimit } = base.protocol?.program ?? {};
  if (runWithTimeLimit === undefined) runAll();
  else runWithTimeLimit(runAll, RUNS_TIMEOUT_MS);
  return results.length > 0 ? results : schedules.slice(0, 1).map((schedule) => runSchedule(base, schedule));
}

/** Runs the scenario once with these packets lost or late, and judges the run. */
export function runSchedule(base: Scenario, deviations: Schedule): ScheduleResult {
  const scenario = addPacketFaults(
    base,
    deviations.map(({ packet }) => packet),
  );
  const hosts = scenario.hosts.length;
  const tracker = new PacketTracker(hosts);
  const busyTicks = new Map<number, number[]>();
  let met: JudgedRun['met'] = 'no';
  runUntilFailure(() => {
    const { judged } = runAndJudge(scenario, (event) => {
      tracker.add(event);
      if (!INPUT_EVENTS.includes(event.kind) || !('node' in event)) return;
      const host = hostNumber(event.node, hosts);
      const ticks = busyTicks.get(host) ?? [];
      if (ticks.at(-1) !== event.tick) ticks.push(event.tick);
      busyTicks.set(host, ticks);
    });
    met = judged.met;
  });
  return { deviations, scenario, met, packets: tracker.packets, busyTicks };
}
