import type { Change } from '../../explore/recorded/change.ts';
import type { EventLog } from '../../explore/recorded/event-log.ts';
import { getKindCode, NONE } from '../../explore/recorded/event-log.ts';
import { hostNumber } from '../../sim/identity.ts';

const SENT = getKindCode('sent');
/** Maximum number of packets to overtake, since each one needs a separate change. */
const MAX_OVERTAKEN = 60;

/** Drops a packet. @param sent the index of the event that sent it @returns nothing for tick 0, which no fault can precede */
export function dropPacket(log: EventLog, hosts: number, sent: number): readonly Change[] {
  return changePacket(log, hosts, sent, { lost: true });
}

/** Delays a packet. @param by ticks */
export function delayPacket(log: EventLog, hosts: number, sent: number, by: number): readonly Change[] {
  return changePacket(log, hosts, sent, { late: by });
}

/**
 * Makes a packet arrive first at its host, by delaying the packets ahead of it until one tick after it.
 * @returns no changes if there are no such packets, or too many
 */
export function deliverFirst(log: EventLog, hosts: number, sent: number): readonly Change[] {
  const arrival = log.partner[sent] as number;
  if (arrival === NONE) return [];
  const [sentTick, arrivalTick] = [log.tick[sent] as number, log.tick[arrival] as number];
  const changes: Change[] = [];
  for (let at = arrival - 1; at >= 0 && (log.tick[at] as number) >= sentTick; at -= 1) {
    const other = log.partner[at] as number;
    if (other === NONE || log.kind[other] !== SENT || log.node[at] !== log.peer[sent]) continue;
    if (at < sent || log.partner[other] !== at) continue;
    changes.push(...changePacket(log, hosts, other, { late: arrivalTick - (log.tick[at] as number) + 1 }));
  }
  return changes.length > MAX_OVERTAKEN ? [] : changes;
}

function changePacket(
  log: EventLog,
  hosts: number,
  sent: number,
  fate: { readonly lost: true } | { readonly late: number },
): readonly Change[] {
  const tick = log.tick[sent] as number;
  if (tick < 1) return [];
  const [from, to] = [log.node[sent] as number, log.peer[sent] as number];
  /** Packets on a link are counted in each tick, from 1. */
  let nth = 1;
  for (let at = sent - 1; at >= 0 && log.tick[at] === tick; at -= 1)
    if (log.kind[at] === SENT && log.node[at] === from && log.peer[at] === to) nth += 1;
  const link = { from: `n${hostNumber(from, hosts)}`, to: `n${hostNumber(to, hosts)}` };
  return [{ at: tick - 1, packet: { ...link, sent: tick, nth, ...fate } }];
}
