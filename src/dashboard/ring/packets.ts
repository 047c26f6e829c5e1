import { getKindCode, NONE } from '../../explore/recorded/event-log.ts';
import type { Branch } from '../branches/branch.ts';
import { FAMILIES, familyOf } from '../diagram/families.ts';
import type { Palette } from '../style/palette.ts';
import type { PlacedNode } from './layout.ts';
import { CENTRE } from './layout.ts';

const DROPPED = getKindCode('dropped');
/** More packets than this could not be followed by eye. */
const MAX_PACKETS = 600;
/** How far a path bends towards the centre: 0 not at all, 1 to the centre. */
const BEND = 0.55;

/** A packet on its way over the ring. */
export interface FlyingPacket {
  /** The index of the event that sent it. */
  readonly sent: number;
  readonly from: PlacedNode;
  readonly to: PlacedNode;
  /** The share of its way that it has covered, 0 … 1. */
  readonly share: number;
  readonly isLost: boolean;
  readonly family: number;
}

/** Finds the packets in transit at a moment. `at` is the number of events that have happened. */
export function packetsAt(
  { playback: { log }, spans, times }: Branch,
  placedNodes: ReadonlyMap<number, PlacedNode>,
  { time, at: eventCount }: { readonly time: number; readonly at: number },
): readonly FlyingPacket[] {
  const packets: FlyingPacket[] = [];
  const tick = Math.floor(time);
  spans.visit(tick - 1, tick, (nth) => {
    if (packets.length >= MAX_PACKETS) return;
    const sent = spans.sendEvents[nth] as number;
    const end = log.partner[sent] as number;
    if (sent >= eventCount || (end !== NONE && end < eventCount)) return;
    const from = placedNodes.get(log.node[sent] as number);
    const to = placedNodes.get(log.peer[sent] as number);
    if (from === undefined || to === undefined || from === to) return;
    const sentAt = times.momentOf(sent + 1);
    const endedAt = end === NONE ? sentAt + 1 : times.momentOf(end + 1);
    const share = endedAt <= sentAt ? 1 : Math.min(1, (time - sentAt) / (endedAt - sentAt));
    const isLost = end !== NONE && log.kind[end] === DROPPED;
    packets.push({
      sent,
      from,
      to,
      share: Math.max(0, share),
      isLost,
      family: familyOf(log.message[sent] as number),
    });
  });
  return packets;
}

/** The position of a packet after a share of its way, on a quadratic Bézier curve. */
export function pointOf({ from, to }: FlyingPacket, share: number): readonly [x: number, y: number] {
  const middle = [(from.x + to.x) / 2, (from.y + to.y) / 2] as const;
  const x = middle[0] + (CENTRE - middle[0]) * BEND;
  const y = middle[1] + (CENTRE - middle[1]) * BEND;
  const rest = 1 - share;
  return [
    rest * rest * from.x + 2 * rest * share * x + share * share * to.x,
    rest * rest * from.y + 2 * rest * share * y + share * share * to.y,
  ];
}

/** Finds the packet nearest to a point. @returns undefined if none is near enough */
export function nearestPacket(
  packets: readonly FlyingPacket[],
  [x, y]: readonly [number, number],
  maxDistance: number,
): FlyingPacket | undefined {
  let nearest: FlyingPacket | undefined;
  let minDistance = maxDistance;
  for (const packet of packets) {
    const [px, py] = pointOf(packet, packet.share);
    // Gossip is everywhere, so other packets are preferred.
    const distance = Math.hypot(px - x, py - y) + (packet.family === 0 ? maxDistance / 3 : 0);
    if (distance < minDistance) [nearest, minDistance] = [packet, distance];
  }
  return nearest;
}

const TAIL_DOTS = 4;

/** Draws packets as dots, each with a short tail that fades. Gossip, family 0, is smaller and fainter. */
export function paintPackets(
  pen: CanvasRenderingContext2D,
  packets: readonly FlyingPacket[],
  palette: Palette,
): void {
  for (const packet of packets) {
    const { share, isLost, family } = packet;
    pen.fillStyle = palette.of(`family-${isLost ? 'lost' : FAMILIES[family]}`);
    const size = family === 0 ? 2 : 3.8;
    for (let dot = 0; dot < TAIL_DOTS; dot += 1) {
      const [x, y] = pointOf(packet, Math.max(0, share - dot * 0.035));
      pen.globalAlpha = (isLost ? 1 - share * 0.6 : 1) * (1 - dot * 0.26) * (family === 0 ? 0.6 : 1);
      pen.beginPath();
      pen.arc(x, y, Math.max(0.6, size - dot * 0.5), 0, 2 * Math.PI);
      pen.fill();
    }
  }
  pen.globalAlpha = 1;
}
