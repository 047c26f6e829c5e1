import { placeTokens } from '../../core/ring/tokens.ts';
import type { RingPlan } from '../../explore/recorded/playback.ts';
import { hostNumber } from '../../sim/identity.ts';
import type { Palette } from '../style/palette.ts';
import { nodeColour } from '../style/palette.ts';
import { BAND_RADIUS, CENTRE, positionToAngle } from './layout.ts';
import { createRingMembers } from './views.ts';

const LINE_WIDTH_PX = 13;
/** A canvas measures angles from the right; the ring begins at the top. */
const QUARTER_TURN = Math.PI / 2;

/** The arcs of the ring, clockwise. */
export interface Arcs {
  /** The end of each arc, ascending: the upper 32 bits of its position. */
  readonly high: ArrayLike<number>;
  /** The node that owns each arc. */
  readonly owners: ArrayLike<number>;
}

/** Draws the ring of some nodes: each arc in the colour of its owner, the node at its end. */
export function paintBand(
  pen: CanvasRenderingContext2D,
  ids: readonly number[],
  plan: RingPlan,
  palette: Palette,
  /** The node whose arcs are highlighted; undefined: none. */
  chosen: number | undefined,
): void {
  pen.lineWidth = LINE_WIDTH_PX;
  if (ids.length === 0) {
    pen.strokeStyle = palette.of('line');
    pen.beginPath();
    pen.arc(CENTRE, CENTRE, BAND_RADIUS, 0, 2 * Math.PI);
    pen.stroke();
    return;
  }
  const arcs = placeTokens(createRingMembers(ids, plan), plan.tokensPerNode);
  const colourOf = (owner: number) => palette.of(nodeColour(hostNumber(owner, plan.seats.length)));
  paintArcs(pen, arcs, colourOf, chosen);
}

/** Up to this number, arcs are wide enough to tell them apart. More are drawn fainter. */
const MAX_DISTINCT_ARCS = 200;

/** Draws each arc in the colour of its owner. @param chosen the node whose arcs are highlighted; undefined: none */
export function paintArcs(
  pen: CanvasRenderingContext2D,
  { high, owners }: Arcs,
  colourOf: (owner: number) => string,
  chosen: number | undefined,
): void {
  pen.lineWidth = LINE_WIDTH_PX;
  const opacity = owners.length > MAX_DISTINCT_ARCS ? 0.5 : 0.85;
  // The first arc begins at the end of the last one.
  let begin = positionToAngle({ high: high[owners.length - 1] ?? 0, low: 0 }) - 2 * Math.PI;
  Array.from(owners).forEach((owner, nth) => {
    const end = positionToAngle({ high: high[nth] ?? 0, low: 0 });
    pen.strokeStyle = colourOf(owner);
    pen.globalAlpha = chosen === undefined ? opacity : owner === chosen ? 1 : 0.22;
    pen.beginPath();
    pen.arc(CENTRE, CENTRE, BAND_RADIUS, begin - QUARTER_TURN, end - QUARTER_TURN);
    pen.stroke();
    begin = end;
  });
  pen.globalAlpha = 1;
}
