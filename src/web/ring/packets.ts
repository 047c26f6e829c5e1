import { getKindCode, NO_EVENT } from '../../runner/report/recording/event-log.ts';
import type { Branch } from '../branches/branch.ts';
import type { Palette } from '../style/palette.ts';
import { FAMILIES, familyIndexOf, GOSSIP_INDEX } from '../world/families.ts';
import { CENTER, type PlacedNode } from './layout.ts';

const DROPPED_KIND_CODE = getKindCode('dropped');
/** Limit on animated packets. More would be impossible to follow. */
const MAX_PACKETS = 600;
/** How far a path's control point is pulled toward the center, from 0 to 1. */
const BEND = 0.55;

/** A packet in flight, animated as a dot that travels between two nodes of the ring view. */
export interface FlyingPacket {
  /** The index of the packet's send event. */
  readonly sendEvent: number;
  readonly from: PlacedNode;
  readonly to: PlacedNode;
  /** The fraction of the path covered so far, from 0 to 1. */
  readonly progress: number;
  readonly isLost: boolean;
  /** The index in `FAMILIES` of the subsystem that the message belongs to, such as gossip. */
  readonly family: number;
}

/** Returns the packets in flight at a playback time. */
export function findPacketsInFlight(
  { playback: { log }, packetIndex, times }: Branch,
  placedNodes: ReadonlyMap<number, PlacedNode>,
  time: number,
): readonly FlyingPacket[] {
  const packets: FlyingPacket[] = [];
  const [tick, eventCount] = [Math.floor(time), times.eventsAt(time)];
  // A packet that never ends is indexed under its send tick alone, but is drawn into the next tick.
  packetIndex.visit(tick - 1, tick, (packetNumber) => {
    if (packets.length >= MAX_PACKETS) return;
    const sendEvent = packetIndex.sendEvents[packetNumber] as number;
    // The `partner` of a send is the packet's delivery or drop.
    const endEvent = log.partner[sendEvent] as number;
    // Skip packets that have not been sent yet or have already arrived.
    if (sendEvent >= eventCount || (endEvent !== NO_EVENT && endEvent < eventCount)) return;
    const from = placedNodes.get(log.node[sendEvent] as number);
    const to = placedNodes.get(log.peer[sendEvent] as number);
    if (from === undefined || to === undefined || from === to) return;
    const sentAt = times.timeAfter(sendEvent);
    // A packet that was still in flight when the run ended is given one tick.
    const endedAt = endEvent === NO_EVENT ? sentAt + 1 : times.timeAfter(endEvent);
    const progress = endedAt <= sentAt ? 1 : Math.min(1, (time - sentAt) / (endedAt - sentAt));
    const isLost = endEvent !== NO_EVENT && log.kind[endEvent] === DROPPED_KIND_CODE;
    const family = familyIndexOf(log.message[sendEvent] as number);
    packets.push({ sendEvent, from, to, progress: Math.max(0, progress), isLost, family });
  });
  return packets;
}

/** Returns the point at `progress` along a packet's path, a quadratic Bézier curve. */
export function pointOnPath({ from, to }: FlyingPacket, progress: number): readonly [x: number, y: number] {
  const middle = [(from.x + to.x) / 2, (from.y + to.y) / 2] as const;
  const controlX = middle[0] + (CENTER - middle[0]) * BEND;
  const controlY = middle[1] + (CENTER - middle[1]) * BEND;
  const remaining = 1 - progress;
  return [
    remaining * remaining * from.x + 2 * remaining * progress * controlX + progress * progress * to.x,
    remaining * remaining * from.y + 2 * remaining * progress * controlY + progress * progress * to.y,
  ];
}

/** Returns the packet nearest to a point, or undefined if none is within `maxDistance`. */
export function findNearestPacket(
  packets: readonly FlyingPacket[],
  [x, y]: readonly [number, number],
  maxDistance: number,
): FlyingPacket | undefined {
  let nearest: FlyingPacket | undefined;
  let minDistance = maxDistance;
  for (const packet of packets) {
    const [px, py] = pointOnPath(packet, packet.progress);
    // Gossip packets are everywhere, so penalize them in favor of other packets.
    const distance = Math.hypot(px - x, py - y) + (packet.family === GOSSIP_INDEX ? maxDistance / 3 : 0);
    if (distance < minDistance) [nearest, minDistance] = [packet, distance];
  }
  return nearest;
}

const DOT_STYLES = { gossip: { radius: 2, opacity: 0.6 }, other: { radius: 3.8, opacity: 1 } };
const TAIL_DOTS = 4;
/** How much each dot of a tail lags, fades and shrinks compared with the one before. */
const TAIL_STEP = { progress: 0.035, opacity: 0.26, radius: 0.5 };
const MIN_DOT_RADIUS = 0.6;
/** The opacity that a lost packet loses over its whole path. */
const LOSS_FADE = 0.6;

/** Draws each packet as a dot with a fading tail. Gossip is smaller and fainter; lost packets fade out. */
export function paintPackets(
  ctx: CanvasRenderingContext2D,
  packets: readonly FlyingPacket[],
  palette: Palette,
): void {
  for (const packet of packets) {
    const { progress, isLost, family } = packet;
    ctx.fillStyle = palette.getColor(`family-${isLost ? 'lost' : FAMILIES[family]}`);
    const { radius, opacity } = family === GOSSIP_INDEX ? DOT_STYLES.gossip : DOT_STYLES.other;
    const lossOpacity = isLost ? 1 - progress * LOSS_FADE : 1;
    for (let dot = 0; dot < TAIL_DOTS; dot += 1) {
      const [x, y] = pointOnPath(packet, Math.max(0, progress - dot * TAIL_STEP.progress));
      ctx.globalAlpha = lossOpacity * (1 - dot * TAIL_STEP.opacity) * opacity;
      ctx.beginPath();
      ctx.arc(x, y, Math.max(MIN_DOT_RADIUS, radius - dot * TAIL_STEP.radius), 0, 2 * Math.PI);
      ctx.fill();
    }
  }
  ctx.globalAlpha = 1;
}
