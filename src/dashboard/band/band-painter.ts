import { makeLegible } from '../style/legible.ts';
import type { Palette } from '../style/palette.ts';
import type { FaultStretch } from './fault-stretches.ts';
import type { PlacedBar } from './place-bars.ts';
import type { View } from './view.ts';

export const LANE_COUNT = 3;
const LANE_HEIGHT_PX = 17;
const LABELS_HEIGHT_PX = 16;
const AXIS_HEIGHT_PX = 17;
const BAR_HEIGHT_PX = 13;
const FONT = '11px Inter, sans-serif';

/** The content of the band. */
export interface BandPicture {
  readonly width: number;
  readonly height: number;
  readonly view: View;
  readonly time: number;
  readonly axisLabels: readonly { readonly tick: number; readonly text: string }[];
  readonly faults: readonly FaultStretch[];
  readonly bars: readonly PlacedBar[];
  /** Request numbers of the operations whose result differs in the compared run. */
  readonly changedRequests: ReadonlySet<number>;
}

export function bandHeight(lanes: number): number {
  return LABELS_HEIGHT_PX + lanes * LANE_HEIGHT_PX + AXIS_HEIGHT_PX;
}

/** Draws faults as shaded stretches, and operations as bars with their texts. */
export function paintBand(pen: CanvasRenderingContext2D, picture: BandPicture, palette: Palette): void {
  const { height } = picture;
  pen.font = FONT;
  pen.textBaseline = 'middle';
  paintAxis(pen, picture, palette, height);
  paintFaults(pen, picture, palette, height);
  for (const placed of picture.bars)
    paintBar(pen, placed, picture.changedRequests.has(placed.bar.request), palette);
  paintTime(pen, picture, palette);
  // Draw labels last, so that no line crosses them.
  for (const { text, x } of placeFaultLabels(picture, (label) => pen.measureText(label).width))
    paintText(pen, text, [x, LABELS_HEIGHT_PX / 2 + 1], 'bad', palette);
  for (const placed of picture.bars) paintBarText(pen, placed, palette);
}

function paintText(
  pen: CanvasRenderingContext2D,
  text: string,
  [x, y]: readonly [number, number],
  colour: string,
  palette: Palette,
): void {
  pen.strokeStyle = palette.of('ground');
  pen.lineWidth = 3;
  pen.lineJoin = 'round';
  pen.globalAlpha = 0.7;
  pen.strokeText(makeLegible(text), x, y);
  pen.globalAlpha = 1;
  pen.fillStyle = palette.of(colour);
  pen.fillText(makeLegible(text), x, y);
}

/**
 * Positions the fault labels without overlap. The most recent fault before the playback time gets priority, since
 * it is the most likely cause of a failure at that time.
 */
export function placeFaultLabels(
  picture: Pick<BandPicture, 'faults' | 'view' | 'width' | 'time'>,
  measure: (text: string) => number,
): readonly { readonly text: string; readonly x: number }[] {
  const { view, width, time } = picture;
  const faults = joinSimultaneous(
    picture.faults.filter(({ from, to }) => to >= view.from && from <= view.to),
  );
  const latest = faults.findLast(({ from }) => from <= time);
  const labels: { readonly text: string; readonly x: number; readonly end: number }[] = [];
  for (const { from, text } of new Set(latest === undefined ? faults : [latest, ...faults])) {
    const length = measure(text) + 4;
    // Near the right edge, shift the label left so that it fits.
    const x = Math.max(4, Math.min(xOf(from, picture) + 4, width - length));
    if (labels.every((other) => x >= other.end || x + length <= other.x))
      labels.push({ text, x, end: x + length });
  }
  return labels;
}

/** Joins the texts of faults that begin together, since their labels have the same place. */
export function joinSimultaneous(
  faults: readonly FaultStretch[],
): readonly Pick<FaultStretch, 'from' | 'text'>[] {
  const textsByStart = new Map<number, Set<string>>();
  for (const { from, text } of faults)
    textsByStart.set(from, (textsByStart.get(from) ?? new Set<string>()).add(text));
  return [...textsByStart].map(([from, texts]) => ({ from, text: [...texts].join(', ') }));
}

function paintTime(pen: CanvasRenderingContext2D, picture: BandPicture, palette: Palette): void {
  const { height } = picture;
  const x = xOf(picture.time, picture);
  if (x < 0 || x > picture.width) return;
  pen.fillStyle = palette.of('brass');
  pen.fillRect(x - 1, 0, 2, height - AXIS_HEIGHT_PX);
  pen.beginPath();
  pen.arc(x, height - AXIS_HEIGHT_PX, 4.5, 0, 2 * Math.PI);
  pen.fill();
}

function xOf(tick: number, { view, width }: Pick<BandPicture, 'view' | 'width'>): number {
  return ((tick - view.from) / (view.to - view.from)) * width;
}

function paintAxis(
  pen: CanvasRenderingContext2D,
  picture: BandPicture,
  palette: Palette,
  height: number,
): void {
  pen.fillStyle = palette.of('line');
  pen.fillRect(0, height - AXIS_HEIGHT_PX, picture.width, 1);
  pen.fillStyle = palette.of('muted');
  for (const { tick, text } of picture.axisLabels) {
    const x = xOf(tick, picture);
    pen.textAlign = x < 12 ? 'left' : x > picture.width - 12 ? 'right' : 'center';
    pen.fillText(text, x, height - 6);
  }
  pen.textAlign = 'left';
}

function paintFaults(
  pen: CanvasRenderingContext2D,
  picture: BandPicture,
  palette: Palette,
  height: number,
): void {
  pen.fillStyle = palette.of('bad');
  let shadedUntilX = 0;
  for (const { from, to } of picture.faults) {
    if (to < picture.view.from || from > picture.view.to) continue;
    const [begin, end] = [Math.max(0, xOf(from, picture)), Math.min(picture.width, xOf(to, picture))];
    // Overlapping faults are shaded only once.
    const unshadedX = Math.max(begin, shadedUntilX);
    shadedUntilX = Math.max(shadedUntilX, begin + 2, end);
    pen.globalAlpha = 0.12;
    pen.fillRect(unshadedX, 0, shadedUntilX - unshadedX, height - AXIS_HEIGHT_PX);
    pen.globalAlpha = 0.7;
    if (from >= picture.view.from) pen.fillRect(begin, 0, 1, height - AXIS_HEIGHT_PX);
    pen.globalAlpha = 1;
  }
}

const COLOURS = { ok: 'family-operations', refused: 'muted', failed: 'bad', open: 'muted' } as const;

function paintBar(
  pen: CanvasRenderingContext2D,
  { bar, lane, x, width }: PlacedBar,
  isChanged: boolean,
  palette: Palette,
): void {
  const y = LABELS_HEIGHT_PX + lane * LANE_HEIGHT_PX + 2;
  pen.fillStyle = palette.of(COLOURS[bar.end]);
  pen.globalAlpha = bar.end === 'failed' ? 0.5 : 0.38;
  pen.fillRect(x, y, width, BAR_HEIGHT_PX);
  pen.globalAlpha = 1;
  pen.fillRect(x, y, 2, BAR_HEIGHT_PX);
  if (isChanged) {
    pen.strokeStyle = palette.of('brass');
    pen.lineWidth = 1.5;
    pen.strokeRect(x - 1, y - 1, Math.max(5, width + 2), BAR_HEIGHT_PX + 2);
  }
}

/** Put the label inside the bar if it fits, or else after the bar if there is more space there. */
function paintBarText(
  pen: CanvasRenderingContext2D,
  { bar, lane, x, width, room }: PlacedBar,
  palette: Palette,
): void {
  if (room === 0) return;
  const label = bar.end === 'failed' ? `✗ ${bar.text}` : bar.text;
  const length = pen.measureText(label).width;
  const offset = length + 8 > width && room - width > width ? width + 3 : 5;
  const share = (room - offset - 2) / length;
  const text = share >= 1 ? label : `${label.slice(0, Math.floor(label.length * share) - 2)}…`;
  const y = LABELS_HEIGHT_PX + lane * LANE_HEIGHT_PX + BAR_HEIGHT_PX / 2 + 3;
  if (offset + length <= width) {
    pen.fillStyle = palette.of('ink');
    pen.fillText(makeLegible(text), x + offset, y);
  } else paintText(pen, text, [x + offset, y], bar.end === 'failed' ? 'bad' : 'soft', palette);
}

/** Finds the operation at a point of the band, or up to 3 pixels beside it. */
export function barAt(bars: readonly PlacedBar[], x: number, y: number): PlacedBar | undefined {
  const lane = Math.floor((y - LABELS_HEIGHT_PX) / LANE_HEIGHT_PX);
  return bars.find(
    (placed) =>
      placed.lane === lane && x >= placed.x - 3 && x <= placed.x + Math.max(placed.width, placed.room) + 3,
  );
}
