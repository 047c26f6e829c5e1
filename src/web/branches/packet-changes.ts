import type { ScenarioChange } from '../../runner/report/recording/change.ts';
import { type EventLog, getKindCode, NO_EVENT } from '../../runner/report/recording/event-log.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';

const SENT = getKindCode('sent');
/** Maximum number of packets to overtake, since each one needs a separate change. */
const MAX_OVERTAKEN = 60;

/**
 * Returns the scenario changes that drop one packet, for forking a run from the packet's menu. `sendEvent` is
 * the index of the packet's send event in `log`. Packets sent in tick 0 yield no changes, since a fault must
 * be installed a tick earlier.
 */
export function dropPacket(log: EventLog, hostCount: number, sendEvent: number): readonly ScenarioChange[] {
  return changePacket(log, hostCount, sendEvent, { lost: true });
}

/** Like `dropPacket`, but delays the packet. */
export function delayPacket(
  log: EventLog,
  hostCount: number,
  sendEvent: number,
  delayTicks: number,
): readonly ScenarioChange[] {
  return changePacket(log, hostCount, sendEvent, { late: delayTicks });
}

/**
 * Returns the changes that make a packet arrive first: packets that reach the same node while it is in flight
 * are delayed until one tick after it. Returns no changes if there are no such packets, or too many.
 */
export function deliverFirst(log: EventLog, hostCount: number, sendEvent: number): readonly ScenarioChange[] {
  const arrivalEvent = log.partner[sendEvent] as number;
  if (arrivalEvent === NO_EVENT) return [];
  const arrivalTick = log.tick[arrivalEvent] as number;
  const changes: ScenarioChange[] = [];
  // Walk back over the events between the packet's arrival and its send.
  for (let eventIndex = arrivalEvent - 1; eventIndex >= sendEvent; eventIndex -= 1) {
    // `partner` links the send and the arrival (or drop) of a packet to each other.
    const otherSend = log.partner[eventIndex] as number;
    const endsPacket =
      otherSend !== NO_EVENT && log.kind[otherSend] === SENT && log.partner[otherSend] === eventIndex;
    if (!endsPacket || log.node[eventIndex] !== log.peer[sendEvent]) continue;
    const delayTicks = arrivalTick - (log.tick[eventIndex] as number) + 1;
    changes.push(...delayPacket(log, hostCount, otherSend, delayTicks));
  }
  return changes.length > MAX_OVERTAKEN ? [] : changes;
}

function changePacket(
  log: EventLog,
  hostCount: number,
  sendEvent: number,
  fate: { readonly lost: true } | { readonly late: number },
): readonly ScenarioChange[] {
  const tick = log.tick[sendEvent] as number;
  if (tick < 1) return [];
  const [from, to] = [log.node[sendEvent] as number, log.peer[sendEvent] as number];
  // A fault identifies a packet by its link, its send tick, and its 1-based position among those packets.
  let nth = 1;
  for (let eventIndex = sendEvent - 1; eventIndex >= 0 && log.tick[eventIndex] === tick; eventIndex -= 1)
    if (log.kind[eventIndex] === SENT && log.node[eventIndex] === from && log.peer[eventIndex] === to)
      nth += 1;
  const link = { from: `n${hostNumber(from, hostCount)}`, to: `n${hostNumber(to, hostCount)}` };
  return [{ at: tick - 1, packet: { ...link, sent: tick, nth, ...fate } }];
}
