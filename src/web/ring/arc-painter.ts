import type { RingPlan } from '../../runner/report/recording/playback.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import { placeTokens } from '../../store/node/core/ring/tokens.ts';
import { hostColorName, type Palette } from '../style/palette.ts';
import { BAND_RADIUS, CENTER, positionToAngle } from './layout.ts';
import { createRingMembers } from './views.ts';

const LINE_WIDTH_PX = 13;
/** Canvas angles start at 3 o'clock, but the ring starts at 12. */
const QUARTER_TURN = Math.PI / 2;

/** The arcs of the hash ring (the ranges between two tokens) in clockwise order, as parallel arrays. */
export interface Arcs {
  /** The upper 32 bits of each arc's end position, ascending. */
  readonly endPositions: ArrayLike<number>;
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
    ctx.strokeStyle = palette.getColor('line');
    ctx.beginPath();
    ctx.arc(CENTER, CENTER, BAND_RADIUS, 0, 2 * Math.PI);
    ctx.stroke();
    return;
  }
  const { high, owners } = placeTokens(createRingMembers(memberIds, plan), plan.tokensPerNode);
  const colorOf = (owner: number) => palette.getColor(hostColorName(hostNumber(owner, plan.seats.length)));
  paintArcs(ctx, { endPositions: high, owners }, colorOf, highlightedNode);
}

/** With more arcs than this, they are too narrow to tell apart and are drawn fainter. */
const MAX_DISTINCT_ARCS = 200;
const OPACITY = { distinct: 0.85, narrow: 0.5, highlighted: 1, dimmed: 0.22 };

/** Draws each arc in its owner's color. If `highlightedNode` is set, the arcs of other nodes are dimmed. */
export function paintArcs(
  ctx: CanvasRenderingContext2D,
  { endPositions, owners }: Arcs,
  colorOf: (owner: number) => string,
  highlightedNode: number | undefined,
): void {
  ctx.lineWidth = LINE_WIDTH_PX;
  const opacity = owners.length > MAX_DISTINCT_ARCS ? OPACITY.narrow : OPACITY.distinct;
  const endAngleOf = (index: number) => positionToAngle({ high: endPositions[index] ?? 0, low: 0 });
  // The ring wraps around: the first arc starts where the last one ends.
  let startAngle = endAngleOf(owners.length - 1) - 2 * Math.PI;
  Array.from(owners).forEach((owner, index) => {
    const endAngle = endAngleOf(index);
    ctx.strokeStyle = colorOf(owner);
    if (highlightedNode === undefined) ctx.globalAlpha = opacity;
    else ctx.globalAlpha = owner === highlightedNode ? OPACITY.highlighted : OPACITY.dimmed;
    ctx.beginPath();
    ctx.arc(CENTER, CENTER, BAND_RADIUS, startAngle - QUARTER_TURN, endAngle - QUARTER_TURN);
    ctx.stroke();
    startAngle = endAngle;
  });
  ctx.globalAlpha = 1;
}
