import { type DiagramContent, lineOf } from './painter.ts';

/** A click selects a packet only within this distance of its line. */
const MAX_DISTANCE_PX = 8;
/** With more visible packets than this, a click is too ambiguous to select one. */
const MAX_PACKETS = 6000;

/**
 * Hit-tests the message diagram: finds the packet whose line is nearest to a point on the canvas.
 * @returns the index of the packet's send event, or undefined if no line is close enough
 */
export function findPacketAt(content: DiagramContent, x: number, y: number): number | undefined {
  const { packetIndex, view } = content;
  const [first, end] = packetIndex.findSentRange(Math.floor(view.from), Math.ceil(view.to));
  if (end - first > MAX_PACKETS) return undefined;
  let nearestPacket: number | undefined;
  let minDistancePx = MAX_DISTANCE_PX;
  packetIndex.visit(Math.floor(view.from), Math.ceil(view.to), (packet) => {
    const sendEvent = packetIndex.sendEvents[packet] as number;
    const distancePx = measureDistance(x, y, ...lineOf(sendEvent, content));
    if (distancePx < minDistancePx) [nearestPacket, minDistancePx] = [sendEvent, distancePx];
  });
  return nearestPacket;
}

/** Returns the distance from the point (x, y) to the line segment from (x1, y1) to (x2, y2). */
function measureDistance(x: number, y: number, x1: number, y1: number, x2: number, y2: number): number {
  const squaredLength = (x2 - x1) ** 2 + (y2 - y1) ** 2;
  // Project the point onto the segment: 0 is its start and 1 its end.
  const fraction =
    squaredLength === 0
      ? 0
      : Math.min(1, Math.max(0, ((x - x1) * (x2 - x1) + (y - y1) * (y2 - y1)) / squaredLength));
  return Math.hypot(x - x1 - fraction * (x2 - x1), y - y1 - fraction * (y2 - y1));
}
