import type { DiagramContent } from './painter.ts';
import { lineOf } from './painter.ts';

const MAX_DISTANCE_PX = 8;
/** With more visible packets than this, a click is too ambiguous to select one. */
const MAX_PACKETS = 6000;

/** Finds the packet whose line is nearest to a point. @returns the index of the event that sent it; undefined if none is near */
export function findPacketAt(drawn: DiagramContent, x: number, y: number): number | undefined {
  const { spans, view } = drawn;
  const [first, end] = spans.sentIn(Math.floor(view.from), Math.ceil(view.to));
  if (end - first > MAX_PACKETS) return undefined;
  let nearestPacket: number | undefined;
  let minDistancePx = MAX_DISTANCE_PX;
  spans.visit(Math.floor(view.from), Math.ceil(view.to), (nth) => {
    const sent = spans.sendEvents[nth] as number;
    const distancePx = measureDistance(x, y, ...lineOf(sent, drawn));
    if (distancePx < minDistancePx) [nearestPacket, minDistancePx] = [sent, distancePx];
  });
  return nearestPacket;
}

/** The distance of a point to the line from x1, y1 to x2, y2. */
function measureDistance(x: number, y: number, x1: number, y1: number, x2: number, y2: number): number {
  const length = (x2 - x1) ** 2 + (y2 - y1) ** 2;
  /** Position of the nearest point on the line: 0 at the start, 1 at the end. */
  const fraction =
    length === 0 ? 0 : Math.min(1, Math.max(0, ((x - x1) * (x2 - x1) + (y - y1) * (y2 - y1)) / length));
  return Math.hypot(x - x1 - fraction * (x2 - x1), y - y1 - fraction * (y2 - y1));
}
