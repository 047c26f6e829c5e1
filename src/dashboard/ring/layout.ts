import type { NodeId } from '../../core/ids.ts';
import type { RingPosition } from '../../core/ring/position.ts';
import { tokenPosition } from '../../core/ring/position.ts';

/** The side of the square in which the ring is drawn, and the radii of its circles, in units of the SVG. */
export const SIDE = 640;
export const CENTRE = SIDE / 2;
export const BAND_RADIUS = 206;
/** The circle on which the nodes are placed. */
const ORBIT_RADIUS = 262;
const MAX_NODE_RADIUS = 23;
const MIN_NODE_RADIUS = 5;
const FULL_TURN = 2 * Math.PI;
/** The upper half of a position has 32 bits. */
const POSITION_LIMIT = 0x1_0000_0000;

type Point = readonly [x: number, y: number];

/** The position of a node in the drawing. */
export interface PlacedNode {
  readonly id: number;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  readonly angle: number;
  /** The angle of its token, if it has only one. */
  readonly token: number | undefined;
}

/** The angle of a position on the ring, in radians. */
export function positionToAngle({ high }: RingPosition): number {
  return (high / POSITION_LIMIT) * FULL_TURN;
}

/** The point at an angle. Angles are measured clockwise from the top. */
export function pointAt(angle: number, radius: number): Point {
  return [CENTRE + radius * Math.sin(angle), CENTRE - radius * Math.cos(angle)];
}

/** The radius of the text at the centre. */
const TEXT_RADIUS = 115;
/** The middle of a bent line is this much nearer to the centre than that of a straight one. */
const MIDDLE_SHARE = 0.8;

/** The SVG path of a line that bends towards the centre, and around the text there. */
export function drawBentLine([x1, y1]: Point, [x2, y2]: Point): string {
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const [right, down] = [(x2 - x1) / length, (y2 - y1) / length];
  /** Where the straight line comes nearest to the centre, from its beginning, and how far from it. */
  const nearest = (CENTRE - x1) * right + (CENTRE - y1) * down;
  const distance = (x1 - CENTRE) * down - (y1 - CENTRE) * right;
  const min = nearest > 0 && nearest < length ? TEXT_RADIUS : 0;
  const bentDistance = Math.max(min, MIDDLE_SHARE * Math.abs(distance)) * (distance < 0 ? -1 : 1);
  // A quadratic Bézier curve bends half as far as its control point is away.
  const bend = 2 * (bentDistance - distance);
  return `M${x1} ${y1}Q${(x1 + x2) / 2 + down * bend} ${(y1 + y2) / 2 - right * bend} ${x2} ${y2}`;
}

/**
 * Places the nodes around the ring. If each has one token, it is placed as near to it as the sizes allow; nodes with many
 * tokens are placed in the order of their names.
 */
export function placeNodes(ids: readonly number[], tokensPerNode: number): readonly PlacedNode[] {
  const radius = Math.max(
    MIN_NODE_RADIUS,
    Math.min(MAX_NODE_RADIUS, (Math.PI * ORBIT_RADIUS) / Math.max(1, ids.length) / 1.25),
  );
  const hasOneToken = tokensPerNode === 1;
  const preferred = ids.map((id, index) => ({
    id,
    angle: hasOneToken ? positionToAngle(tokenPosition(id as NodeId, 0)) : (index / ids.length) * FULL_TURN,
  }));
  const sorted = [...preferred].sort((a, b) => a.angle - b.angle || a.id - b.id);
  const angles = hasOneToken
    ? spread(
        sorted.map(({ angle }) => angle),
        Math.min(FULL_TURN / ids.length, (2.35 * radius) / ORBIT_RADIUS),
      )
    : sorted.map(({ angle }) => angle);
  return sorted.map(({ id, angle: preferredAngle }, index) => {
    const angle = angles[index] ?? preferredAngle;
    const [x, y] = pointAt(angle, ORBIT_RADIUS);
    return { id, x, y, radius, angle, token: hasOneToken ? preferredAngle : undefined };
  });
}

/** A badge at the corner of a smaller node would cover it. */
const MIN_CORNER_BADGE_RADIUS = 16;
/** The largest radius that `ring.css` gives a badge. */
export const BADGE_RADIUS = 13;
const BADGE_ROW_DISTANCE = 20;

/**
 * The position of a badge relative to its node: at a right corner, or for a small node towards the centre of the ring.
 * @param nth badges of small nodes alternate between two rows by this number, so that those of neighbours do not overlap
 */
export function placeBadge({ radius, angle }: PlacedNode, corner: 'top' | 'bottom', nth: number): Point {
  if (radius >= MIN_CORNER_BADGE_RADIUS) return [radius * 0.78, radius * (corner === 'top' ? -0.78 : 0.78)];
  const distance = radius + BADGE_RADIUS + 1 + (nth % 2) * BADGE_ROW_DISTANCE;
  return [-distance * Math.sin(angle), distance * Math.cos(angle)];
}

/** Each iteration roughly halves the overlaps; after this many, none is visible. */
const MAX_ROUNDS = 80;

/** Moves ascending angles apart, as little as possible, until neighbours are at least `gap` apart. */
function spread(preferred: readonly number[], gap: number): readonly number[] {
  const angles = [...preferred];
  for (let round = 0; round < MAX_ROUNDS; round += 1) {
    for (let index = 0; index < angles.length; index += 1) {
      const next = (index + 1) % angles.length;
      const wrap = next === 0 ? FULL_TURN : 0;
      const overlap = gap - ((angles[next] as number) + wrap - (angles[index] as number));
      if (overlap <= 1e-4 || next === index) continue;
      angles[index] = (angles[index] as number) - overlap / 2;
      angles[next] = (angles[next] as number) + overlap / 2;
    }
  }
  return angles;
}
