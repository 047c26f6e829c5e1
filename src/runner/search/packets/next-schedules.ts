/** Derives new schedules from a finished run. A schedule lists deviations: lost or late packets. */
import { getLastTick } from '../../../scenario/scenario.ts';
import type { TrackedPacket } from '../../run/packet-tracker.ts';
import { isHeartbeat } from '../../shrink/packets.ts';
import type { Deviation, Schedule, ScheduleResult } from './run-schedule.ts';

/**
 * If the run's last deviation is a loss, returns the schedules in which that packet is delayed instead. The
 * runs are identical until the packet arrives, so this run shows which arrival times are worth trying.
 */
export function listDelayedVariants(run: ScheduleResult, maxDelayTicks: number): readonly Schedule[] {
  const lastDeviation = run.deviations.at(-1);
  if (lastDeviation?.packet.effect.kind !== 'lost') return [];
  const otherDeviations = run.deviations.slice(0, -1);
  return listDelays(lastDeviation, run, maxDelayTicks).map((delayed) => [...otherDeviations, delayed]);
}

/**
 * Returns the schedules that extend the run's schedule by one deviation. Only packets sent after the last
 * deviating packet are considered, so that no schedule is generated twice. Heartbeats and packets that the
 * network drops anyway are skipped.
 * @param firstTick packets sent before this tick are skipped
 */
export function listExtendedSchedules(
  run: ScheduleResult,
  firstTick: number,
  maxDelayTicks: number,
): readonly Schedule[] {
  const { deviations, packets } = run;
  const lastPacket = deviations.at(-1)?.packet;
  // Without a deviation this is -1, so that all packets are considered.
  const lastPacketIndex = packets.findIndex(
    ({ packet }) => lastPacket !== undefined && isSamePacket(packet, lastPacket),
  );
  return packets.slice(lastPacketIndex + 1).flatMap((trackedPacket) => {
    const { packet, message, wasReceived } = trackedPacket;
    const [dueAt] = trackedPacket.arrivalTicks;
    if (dueAt === undefined || packet.sentAt < firstTick || isHeartbeat(message)) return [];
    const loss: Deviation = { packet: { ...packet, effect: { kind: 'lost' } }, dueAt };
    // A received packet is only lost here, and `listDelayedVariants` derives its delays from that run. Losing
    // a packet that reaches a host but no node, as when it is down, changes nothing, so it can only be
    // delayed.
    const newDeviations = wasReceived ? [loss] : listDelays(loss, run, maxDelayTicks);
    return newDeviations.map((deviation) => [...deviations, deviation]);
  });
}

/**
 * Returns one delay for each tick in which the receiver has an input, so that the packet arrives just after
 * it.
 * @param run a run in which the receiver does not get the packet
 */
function listDelays(
  { packet, dueAt }: Deviation,
  { inputTicksByHost, scenario }: ScheduleResult,
  maxDelayTicks: number,
): readonly Deviation[] {
  const latestArrival = Math.min(dueAt + maxDelayTicks, getLastTick(scenario));
  const ticks = inputTicksByHost.get(packet.to) ?? [];
  return ticks
    .filter((tick) => tick >= dueAt && tick < latestArrival)
    .map((tick) => ({ packet: { ...packet, effect: { kind: 'late', by: tick + 1 - dueAt } }, dueAt }));
}

function isSamePacket(a: TrackedPacket['packet'], b: TrackedPacket['packet']): boolean {
  return a.from === b.from && a.to === b.to && a.sentAt === b.sentAt && a.nth === b.nth;
}
