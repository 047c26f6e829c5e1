import type { OperationBar } from '../../runner/report/recording/playback.ts';
import type { TimeRange } from '../player/time-range.ts';

/** The position of a client operation's bar on the timeline, in pixels. */
export interface PlacedBar {
  readonly operation: OperationBar;
  readonly lane: number;
  readonly x: number;
  readonly width: number;
  /** The width available for the label, from the left end of the bar; 0 if there is not enough space. */
  readonly labelSpace: number;
}

const MIN_WIDTH_PX = 3;
const GAP_PX = 2;
/** Minimum width of a label. */
const MIN_LABEL_PX = 50;
/** The space reserved for the label after a failed operation. */
const FAILED_LABEL_PX = 90;

/**
 * Lays out client operations as bars on the timeline, assigning them to lanes so that they do not overlap.
 * Failed operations and their labels are placed first. An operation is dropped if no lane has space for it.
 * @param operations in request order
 */
export function placeBars(
  operations: readonly OperationBar[],
  view: TimeRange,
  { timelineWidth, laneCount }: { readonly timelineWidth: number; readonly laneCount: number },
): readonly PlacedBar[] {
  // One flag per pixel column and lane: 1 if occupied.
  const occupancy = Array.from({ length: laneCount }, () => new Uint8Array(Math.ceil(timelineWidth) + 1));
  const pixelsOf = ({ lane }: UnlabeledBar): Uint8Array => occupancy[lane] ?? new Uint8Array();
  const place = (isIncluded: (operation: OperationBar) => boolean) =>
    assignLanes(operations, isIncluded, view, timelineWidth, occupancy);
  const failedBars = place(({ end }) => end === 'failed').map((bar) => ({
    ...bar,
    labelSpace: Math.min(measureLabelSpace(bar, pixelsOf(bar)), bar.width + FAILED_LABEL_PX),
  }));
  // Reserve the space of these labels before the other bars are placed.
  for (const bar of failedBars) pixelsOf(bar).fill(1, bar.x, Math.ceil(bar.x + bar.labelSpace));
  const otherBars = place(({ end }) => end !== 'failed');
  return [
    ...failedBars,
    ...otherBars.map((bar) => ({ ...bar, labelSpace: measureLabelSpace(bar, pixelsOf(bar)) })),
  ];
}

type UnlabeledBar = Omit<PlacedBar, 'labelSpace'>;

/** Puts each visible, included operation into the first free lane, and marks its pixels as occupied. */
function assignLanes(
  operations: readonly OperationBar[],
  isIncluded: (operation: OperationBar) => boolean,
  view: TimeRange,
  timelineWidth: number,
  occupancy: readonly Uint8Array[],
): readonly UnlabeledBar[] {
  const pixelsPerTick = timelineWidth / (view.to - view.from);
  const placed: UnlabeledBar[] = [];
  // Thousands of operations may start in the same pixel column. Skip the rest once the column is full.
  let fullColumn = -1;
  for (const operation of operations) {
    const { from, to } = operation;
    if (from > view.to) break;
    if (to < view.from || !isIncluded(operation)) continue;
    const x = Math.max(0, Math.floor((from - view.from) * pixelsPerTick));
    if (x === fullColumn) continue;
    const toX = (Math.min(to, view.to) - view.from) * pixelsPerTick;
    const endX = Math.min(timelineWidth, Math.max(x + MIN_WIDTH_PX, toX));
    const lane = occupancy.findIndex((pixels) => isFree(pixels, x, endX + GAP_PX));
    if (lane >= 0) {
      occupancy[lane]?.fill(1, x, Math.ceil(endX) + GAP_PX);
      placed.push({ operation, lane, x, width: endX - x });
    } else if (occupancy.every((pixels) => pixels[x] === 1)) fullColumn = x;
  }
  return placed;
}

function isFree(pixels: Uint8Array, from: number, to: number): boolean {
  for (let x = from; x < Math.min(to, pixels.length); x += 1) if (pixels[x] === 1) return false;
  return true;
}

/** Returns the width from a bar's left end to the next bar, or 0 if that is too narrow for a label. */
function measureLabelSpace({ x, width }: UnlabeledBar, pixels: Uint8Array): number {
  const firstFreeX = Math.ceil(x + width) + GAP_PX;
  const nextBarX = pixels.indexOf(1, firstFreeX);
  const labelSpace = (nextBarX < 0 ? pixels.length : nextBarX) - x - GAP_PX;
  return labelSpace < MIN_LABEL_PX ? 0 : labelSpace;
}
