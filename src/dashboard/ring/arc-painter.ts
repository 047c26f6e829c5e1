import { placeTokens } from '../../core/ring/tokens.ts';
import type { RingPlan } from '../../explore/recorded/playback.ts';
import { hostNumber } from '../../sim/node-ids.ts';
import type { Palette } from '../style/palette.ts';
import { nodeColor } from '../style/palette.ts';
import { BAND_RADIUS, CENTER, positionToAngle } from './layout.ts';
import { createRingMembers } from './views.ts';

const LINE_WIDTH_PX = 13;
/** Canvas angles start at 3 o'clock, but the ring starts at 12. */
const QUARTER_TURN = Math.PI / 2;

/**
 * The arcs of the hash ring in clockwise order, as parallel arrays. An arc is the range between two tokens.
 */
export interface Arcs {
  /** The upper 32 bits of each arc's end position, ascending. */
  readonly high: ArrayLike<number>;
  /** The node that owns each arc. */
  readonly owners: ArrayLike<number>;
}

/** Draws the hash ring formed by `memberIds`, or an empty circle if there are no members. */
export function paintRing(
  ctx: CanvasRenderingContext2D,
  memberIds: readonly number[],
  plan: RingPlan,
  palette: Palette,
  highlightedNode: number | undefined,
): void {
  ctx.lineWidth = LINE_WIDTH_PX;
  if (memberIds.length === 0) {
    ctx.strokeStyle = palette.of('line');
    ctx.beginPath();
    ctx.arc(CENTER, CENTER, BAND_RADIUS, 0, 2 * Math.PI);
    ctx.stroke();
    return;
  }
  const arcs = placeTokens(createRingMembers(memberIds, plan), plan.tokensPerNode);
  const colorOf = (owner: number) => palette.of(nodeColor(hostNumber(owner, plan.seats.length)));
  paintArcs(ctx, arcs, colorOf, highlightedNode);
}

/** With more arcs than this, they are too narrow to tell apart and are drawn fainter. */
const MAX_DISTINCT_ARCS = 200;

/** Draws each arc in its owner's color. If `highlightedNode` is set, the arcs of other nodes are dimmed. */
export function paintArcs(
  ctx: CanvasRenderingContext2D,
  { high, owners }: Arcs,
  colorOf: (owner: number) => string,
  highlightedNode: number | undefined,
): void {
  ctx.lineWidth = LINE_WIDTH_PX;
  const opacity = owners.length > MAX_DISTINCT_ARCS ? 0.5 : 0.85;
  // The ring wraps around: the first arc starts where the last one ends.
  let startAngle = positionToAngle({ high: high[owners.length - 1] ?? 0, low: 0 }) - 2 * Math.PI;
  Array.from(owners).forEach((owner, index) => {
    const endAngle = positionToAngle({ high: high[index] ?? 0, low: 0 });
    ctx.strokeStyle = colorOf(owner);
    if (highlightedNode === undefined) ctx.globalAlpha = opacity;
    else ctx.globalAlpha = owner === highlightedNode ? 1 : 0.22;
    ctx.beginPath();
    ctx.arc(CENTER, CENTER, BAND_RADIUS, startAngle - QUARTER_TURN, endAngle - QUARTER_TURN);
    ctx.stroke();
    startAngle = endAngle;
  });
  ctx.globalAlpha = 1;
}
