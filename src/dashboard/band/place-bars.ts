import type { RunFindings } from '../../explore/recorded/finding.ts';
import type { OperationBar } from '../../explore/recorded/playback.ts';
import type { TimeRange } from './time-range.ts';

/** The position of a client operation's bar on the timeline, in pixels. */
export interface PlacedBar {
  readonly bar: OperationBar;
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
 * @param bars the operations in request order
 */
export function placeBars(
  bars: readonly OperationBar[],
  view: TimeRange,
  { width, lanes }: { readonly width: number; readonly lanes: number },
): readonly PlacedBar[] {
  // One flag per pixel column and lane: 1 if occupied.
  const occupancy = Array.from({ length: lanes }, () => new Uint8Array(Math.ceil(width) + 1));
  const pixelsOf = ({ lane }: UnlabeledBar): Uint8Array => occupancy[lane] ?? new Uint8Array();
  const failedBars = assignLanes(bars, 'failed', view, width, occupancy).map((bar) => ({
    ...bar,
    labelSpace: Math.min(measureLabelSpace(bar, pixelsOf(bar)), bar.width + FAILED_LABEL_PX),
  }));
  // Reserve the space of these labels before the other bars are placed.
  for (const bar of failedBars) pixelsOf(bar).fill(1, bar.x, Math.ceil(bar.x + bar.labelSpace));
  const otherBars = assignLanes(bars, 'other', view, width, occupancy);
  return [
    ...failedBars,
    ...otherBars.map((bar) => ({ ...bar, labelSpace: measureLabelSpace(bar, pixelsOf(bar)) })),
  ];
}

type UnlabeledBar = Omit<PlacedBar, 'labelSpace'>;

/** Puts each visible bar of `group` into the first lane with space, and marks its pixels in `occupancy`. */
function assignLanes(
  bars: readonly OperationBar[],
  group: 'failed' | 'other',
  view: TimeRange,
  width: number,
  occupancy: readonly Uint8Array[],
): readonly UnlabeledBar[] {
  const pixelsPerTick = width / (view.to - view.from);
  const placed: UnlabeledBar[] = [];
  // Thousands of operations may start in the same pixel column. Skip the rest once the column is full.
  let fullColumn = -1;
  for (const bar of bars) {
    if (bar.from > view.to) break;
    if (bar.to < view.from || (bar.end === 'failed') !== (group === 'failed')) continue;
    const x = Math.max(0, Math.floor((bar.from - view.from) * pixelsPerTick));
    if (x === fullColumn) continue;
    const endX = Math.min(
      width,
      Math.max(x + MIN_WIDTH_PX, (Math.min(bar.to, view.to) - view.from) * pixelsPerTick),
    );
    const lane = occupancy.findIndex((pixels) => isFree(pixels, x, endX + GAP_PX));
    if (lane >= 0) {
      occupancy[lane]?.fill(1, x, Math.ceil(endX) + GAP_PX);
      placed.push({ bar, lane, x, width: endX - x });
    } else if (occupancy.every((pixels) => pixels[x] === 1)) fullColumn = x;
  }
  return placed;
}

function isFree(pixels: Uint8Array, from: number, to: number): boolean {
  for (let x = from; x < Math.min(to, pixels.length); x += 1) if (pixels[x] === 1) return false;
  return true;
}

/**
 * Returns the width available for a bar's label, which may extend up to the next bar, or 0 if it is too
 * narrow.
 */
function measureLabelSpace({ x, width }: UnlabeledBar, pixels: Uint8Array): number {
  const firstFreeX = Math.ceil(x + width) + GAP_PX;
  const nextBarX = pixels.indexOf(1, firstFreeX);
  const labelSpace = (nextBarX < 0 ? pixels.length : nextBarX) - x - GAP_PX;
  return labelSpace < MIN_LABEL_PX ? 0 : labelSpace;
}

/**
 * Marks operations as failed if their reply violates a checked property, such as a stale read, even though
 * the client saw no error.
 */
export function markViolations(
  bars: readonly OperationBar[],
  findings: RunFindings['findings'],
): readonly OperationBar[] {
  // Only findings of a checker have a `row` in the verdict table. Their last event is the offending reply.
  const violatingEvents = new Set(
    findings.flatMap(({ row, moment: eventCount }) => (row === undefined ? [] : [eventCount - 1])),
  );
  if (violatingEvents.size === 0) return bars;
  return bars.map((bar) => (violatingEvents.has(bar.endEvent) ? { ...bar, end: 'failed' } : bar));
}
