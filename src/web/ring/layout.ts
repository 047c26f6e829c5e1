import type { NodeId } from '../../base/model/ids.ts';
import { type RingPosition, tokenPosition } from '../../store/node/core/ring/position.ts';

/**
 * Geometry of the ring drawing, shared by the player and the live cluster page. Lengths are SVG units in a
 * square of this size.
 */
export const SIDE = 640;
export const CENTER = SIDE / 2;
/** The radius of the colored hash ring. */
export const BAND_RADIUS = 206;
/** The radius of the circle on which the nodes are placed. */
export const ORBIT_RADIUS = 262;
const MAX_NODE_RADIUS = 23;
const MIN_NODE_RADIUS = 5;
/** The length of orbit that a node needs, as a multiple of its diameter. */
const ORBIT_PER_DIAMETER = 1.25;
/** The minimum distance between the centers of neighbors, as a multiple of the node radius. */
const MIN_SPACING_RADII = 2.35;
const FULL_TURN = 2 * Math.PI;
/** The range of `RingPosition.high`, the upper 32 bits of a position. */
const POSITION_LIMIT = 0x1_0000_0000;

export type Point = readonly [x: number, y: number];

/** The position of a node in the drawing. */
export interface PlacedNode {
  readonly id: number;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  readonly angle: number;
  /** The angle of the node's token, if it was placed by it. */
  readonly tokenAngle: number | undefined;
}

/** Converts a position on the hash ring to an angle in radians. */
export function positionToAngle({ high }: RingPosition): number {
  return (high / POSITION_LIMIT) * FULL_TURN;
}

/** Converts polar coordinates to a point. Angles are measured clockwise from the top. */
export function pointAt(angle: number, radius: number): Point {
  return [CENTER + radius * Math.sin(angle), CENTER - radius * Math.cos(angle)];
}

/** The radius of the area reserved for the text in the center. */
const TEXT_RADIUS = 115;
/** Bending a line multiplies its distance from the center by this factor. */
const BEND_FACTOR = 0.8;

/** Returns an SVG path between two points that curves toward the center but avoids the text there. */
export function createBentLinePath([x1, y1]: Point, [x2, y2]: Point): string {
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const [unitX, unitY] = [(x2 - x1) / length, (y2 - y1) / length];
  // The projection of the center onto the straight line, and the signed distance between the two.
  const projection = (CENTER - x1) * unitX + (CENTER - y1) * unitY;
  const distance = (x1 - CENTER) * unitY - (y1 - CENTER) * unitX;
  // A line that ends before it passes the center cannot cross the text.
  const minDistance = projection > 0 && projection < length ? TEXT_RADIUS : 0;
  const bentDistance = Math.max(minDistance, BEND_FACTOR * Math.abs(distance)) * (distance < 0 ? -1 : 1);
  // The midpoint of a quadratic Bézier curve moves half as far as its control point.
  const bend = 2 * (bentDistance - distance);
  return `M${x1} ${y1}Q${(x1 + x2) / 2 + unitY * bend} ${(y1 + y2) / 2 - unitX * bend} ${x2} ${y2}`;
}

/**
 * Places the nodes around the ring: each as close to its first token as possible without overlapping others,
 * or evenly in the order of `ids`, which suits nodes with many tokens.
 */
export function placeNodes(ids: readonly number[], spacing: 'by-token' | 'evenly'): readonly PlacedNode[] {
  const radius = Math.max(
    MIN_NODE_RADIUS,
    Math.min(MAX_NODE_RADIUS, (Math.PI * ORBIT_RADIUS) / Math.max(1, ids.length) / ORBIT_PER_DIAMETER),
  );
  const isByToken = spacing === 'by-token';
  const preferred = ids.map((id, index) => ({
    id,
    angle: isByToken ? positionToAngle(tokenPosition(id as NodeId, 0)) : (index / ids.length) * FULL_TURN,
  }));
  const sorted = [...preferred].sort((a, b) => a.angle - b.angle || a.id - b.id);
  const preferredAngles = sorted.map(({ angle }) => angle);
  const minGap = Math.min(FULL_TURN / ids.length, (MIN_SPACING_RADII * radius) / ORBIT_RADIUS);
  const angles = isByToken ? spreadAngles(preferredAngles, minGap) : preferredAngles;
  return sorted.map(({ id, angle: preferredAngle }, index) => {
    const angle = angles[index] ?? preferredAngle;
    const [x, y] = pointAt(angle, ORBIT_RADIUS);
    return { id, x, y, radius, angle, tokenAngle: isByToken ? preferredAngle : undefined };
  });
}

/** On nodes smaller than this, a corner badge would cover the node. */
const MIN_CORNER_BADGE_RADIUS = 16;
/** The x and y offset of a corner badge from the center of its node, as a fraction of the node radius. */
const CORNER_OFFSET = 0.78;
/** The largest radius that `ring.css` gives a badge. */
export const BADGE_RADIUS = 13;
const BADGE_ROW_DISTANCE = 20;

/**
 * Returns a badge's offset from its node: at the top or bottom right corner, or toward the ring's center for
 * a small node.
 * @param index for small nodes, its parity selects one of two rows, so that neighboring badges do not overlap
 */
export function placeBadge({ radius, angle }: PlacedNode, corner: 'top' | 'bottom', index: number): Point {
  if (radius >= MIN_CORNER_BADGE_RADIUS)
    return [radius * CORNER_OFFSET, radius * (corner === 'top' ? -CORNER_OFFSET : CORNER_OFFSET)];
  const distance = radius + BADGE_RADIUS + 1 + (index % 2) * BADGE_ROW_DISTANCE;
  return [-distance * Math.sin(angle), distance * Math.cos(angle)];
}

/** Returns the offset of a badge at a node's top or bottom left corner. */
export function placeLeftBadge({ radius }: PlacedNode, corner: 'top' | 'bottom'): Point {
  return [-radius * CORNER_OFFSET, radius * (corner === 'top' ? -CORNER_OFFSET : CORNER_OFFSET)];
}

/** Each iteration roughly halves the overlaps, so none is visible after this many. */
const MAX_ITERATIONS = 80;
const NEGLIGIBLE_OVERLAP = 1e-4;

/** Pushes ascending angles apart until neighbors are at least `gap` apart, wrapping around the circle. */
function spreadAngles(preferredAngles: readonly number[], gap: number): readonly number[] {
  const angles = [...preferredAngles];
  for (let iteration = 0; iteration < MAX_ITERATIONS; iteration += 1) {
    for (let index = 0; index < angles.length; index += 1) {
      const next = (index + 1) % angles.length;
      const wrap = next === 0 ? FULL_TURN : 0;
      const overlap = gap - ((angles[next] as number) + wrap - (angles[index] as number));
      if (overlap <= NEGLIGIBLE_OVERLAP || next === index) continue;
      angles[index] = (angles[index] as number) - overlap / 2;
      angles[next] = (angles[next] as number) + overlap / 2;
    }
  }
  return angles;
}
