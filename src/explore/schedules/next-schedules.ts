/** Derives new schedules from a finished run. A schedule is the list of packets that are lost or late in a run. */
import type { TrackedPacket } from '../packet-tracker.ts';
import { isHeartbeat } from '../shrink/packets.ts';
import type { Deviation, Schedule, ScheduleResult } from './run-schedule.ts';

/**
 * Schedules in which the last lost packet arrives late instead. Until then the run is the same, so its events
 * show after which of them the packet can arrive.
 */
export function delayLastLoss(run: ScheduleResult, maxDelayTicks: number): readonly Schedule[] {
  const lastDeviation = run.deviations.at(-1);
  if (lastDeviation?.packet.effect.kind !== 'lost') return [];
  const otherDeviations = run.deviations.slice(0, -1);
  return listDelays(lastDeviation, run, maxDelayTicks).map((delayed) => [...otherDeviations, delayed]);
}

/**
 * Schedules with one more deviation, of a packet that is sent after all others, so that each schedule occurs
 * once. Losing a packet that is dropped anyway changes nothing.
 * @param firstTick tick whose packets may deviate
 */
export function addDeviation(
  run: ScheduleResult,
  firstTick: number,
  maxDelayTicks: number,
): readonly Schedule[] {
  const { deviations, packets } = run;
  const lastPacket = deviations.at(-1)?.packet;
  const lastPacketIndex = packets.findIndex(
    ({ packet }) => lastPacket !== undefined && isSame(packet, lastPacket),
  );
  return packets.slice(lastPacketIndex + 1).flatMap((tracked) => {
    const { packet, message, wasReceived } = tracked;
    const [dueAt] = tracked.arrivalTicks;
    if (dueAt === undefined || packet.sentAt < firstTick || isHeartbeat(message)) return [];
    const loss: Deviation = { packet: { ...packet, effect: { kind: 'lost' } }, dueAt };
    // Losing a packet that no node receives changes nothing, so it can only be delayed.
    const newDeviations = wasReceived ? [loss] : listDelays(loss, run, maxDelayTicks);
    return newDeviations.map((deviation) => [...deviations, deviation]);
  });
}

/**
 * The same deviation with each possible delay of its packet: until after one of the events of its receiver.
 * @param run in which the packet does not arrive
 */
function listDelays(
  { packet, dueAt }: Deviation,
  { busyTicks, scenario }: ScheduleResult,
  maxDelayTicks: number,
): readonly Deviation[] {
  const end = Math.min(dueAt + maxDelayTicks, scenario.endTick - 1);
  const ticks = busyTicks.get(packet.to) ?? [];
  return ticks
    .filter((tick) => tick >= dueAt && tick < end)
    .map((tick) => ({ packet: { ...packet, effect: { kind: 'late', by: tick + 1 - dueAt } }, dueAt }));
}

function isSame(a: TrackedPacket['packet'], b: TrackedPacket['packet']): boolean {
  return a.from === b.from && a.to === b.to && a.sentAt === b.sentAt && a.nth === b.nth;
}
