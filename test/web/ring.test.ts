import test from 'ava';
import {
  BADGE_RADIUS,
  BAND_RADIUS,
  CENTER,
  createBentLinePath,
  placeBadge,
  placeNodes,
  pointAt,
} from '../../src/web/ring/layout.ts';

/** How near a curve comes to the centre. */
function nearest(path: string): number {
  const [x1 = 0, y1 = 0, cx = 0, cy = 0, x2 = 0, y2 = 0] = (path.match(/-?[\d.]+(e-\d+)?/g) ?? []).map(
    Number,
  );
  const distances = Array.from({ length: 101 }, (_, nth) => {
    const [t, s] = [nth / 100, 1 - nth / 100];
    const at = (a: number, c: number, b: number) => s * s * a + 2 * s * t * c + t * t * b - CENTER;
    return Math.hypot(at(x1, cx, x2), at(y1, cy, y2));
  });
  return Math.min(...distances);
}

test('a line across the ring bends around the text at its centre, and a short one hardly bends', (t) => {
  for (let turn = 0; turn < 64; turn += 1) {
    const angle = (turn / 64) * 2 * Math.PI;
    const path = createBentLinePath(pointAt(0.7, BAND_RADIUS - 14), pointAt(0.7 + angle, 262));
    t.true(nearest(path) > 90, `${turn}: ${nearest(path)}`);
  }
  const [x, y] = pointAt(0.7, 227);
  const [, , cx = 0, cy = 0] =
    createBentLinePath(pointAt(0.7, 192), pointAt(0.7, 262))
      .match(/[\d.]+/g)
      ?.map(Number) ?? [];
  t.true(Math.hypot(cx - x, cy - y) < 1);
});

test('among 100 nodes the badge of a replica covers no node', (t) => {
  const nodes = placeNodes(
    Array.from({ length: 100 }, (_, nth) => nth + 1),
    'by-token',
  );
  for (const [nth, node] of nodes.entries()) {
    const [right, down] = placeBadge(node, 'top', nth % 3);
    const distances = nodes.map(({ x, y }) => Math.hypot(node.x + right - x, node.y + down - y));
    t.true(Math.min(...distances) >= node.radius + BADGE_RADIUS, `n${node.id}`);
  }
});
