/**
 * A time range, usually the part of a run that is visible on the timeline and in the charts (the "view").
 * Times are ticks, or Unix time in seconds for a live cluster. The functions below pan and zoom a view within
 * the run's `fullRange`.
 */
export interface TimeRange {
  readonly from: number;
  readonly to: number;
}

/** The zoom limit: the shortest visible range. */
export const MIN_VIEW_TICKS = 2;

/** Scales the view by `factor` around the tick `center`. A factor below 1 zooms in. */
export function zoomView(
  { from, to }: TimeRange,
  center: number,
  factor: number,
  fullRange: TimeRange,
): TimeRange {
  const span = Math.max((to - from) * factor, MIN_VIEW_TICKS);
  // Keep `center` at the same fraction of the width, so that it does not move on the screen.
  const fraction = (center - from) / (to - from);
  return clampView({ from: center - fraction * span, to: center + (1 - fraction) * span }, fullRange);
}

/** Pans the view by `ticks`. */
export function moveView({ from, to }: TimeRange, ticks: number, fullRange: TimeRange): TimeRange {
  return clampView({ from: from + ticks, to: to + ticks }, fullRange);
}

const MIN_MARGIN_TICKS = 6;
/** The margin on each side, as a fraction of the range's length. */
const MARGIN_FRACTION = 0.35;

/** Returns a view that shows the ticks `from` to `to` with a margin on both sides. */
export function viewAround(from: number, to: number, fullRange: TimeRange): TimeRange {
  const margin = Math.max(MIN_MARGIN_TICKS, (to - from) * MARGIN_FRACTION);
  return clampView({ from: from - margin, to: to + margin }, fullRange);
}

/** The view scrolls when the playback time gets this close to an edge, as a fraction of the view's width. */
const EDGE_FRACTION = 0.04;
/** Position of the playback time after scrolling at the left or right edge, as a fraction of the view's width. */
const LEFT_LANDING = 0.2;
const RIGHT_LANDING = 0.8;
/** Position of the playback time after a seek to outside the view. */
const SEEK_LANDING = 0.3;

/** Scrolls to keep the playback time visible: by pages, since continuously moving labels are hard to read. */
export function followTime(view: TimeRange, time: number, fullRange: TimeRange): TimeRange {
  const span = view.to - view.from;
  const [leftEdge, rightEdge] = [view.from + span * EDGE_FRACTION, view.to - span * EDGE_FRACTION];
  if (time >= leftEdge && time <= rightEdge) return view;
  const isOutside = time > view.to || time < view.from;
  const edgeLanding = time > rightEdge ? RIGHT_LANDING : LEFT_LANDING;
  const fraction = isOutside ? SEEK_LANDING : edgeLanding;
  return moveView(view, time - view.from - span * fraction, fullRange);
}

/** Shifts the view into `fullRange`, shrinking it if it is too long. */
export function clampView({ from, to }: TimeRange, fullRange: TimeRange): TimeRange {
  const span = Math.min(to - from, fullRange.to - fullRange.from);
  const start = Math.min(Math.max(from, fullRange.from), fullRange.to - span);
  return { from: start, to: start + span };
}

/**
 * Returns round tick values for axis labels. The step is the first of 1, 2, 5, 10, 20, 50, ... that divides
 * the view into at most `maxCount` intervals.
 */
export function listAxisTicks({ from, to }: TimeRange, maxCount: number): readonly number[] {
  let step = 1;
  // The factors cycle through 2, 2.5 and 2, so three of them make a power of ten.
  for (let index = 0; (to - from) / step > maxCount; index += 1) step *= index % 3 === 1 ? 2.5 : 2;
  const first = Math.max(0, Math.ceil(from / step) * step);
  const count = Math.max(0, Math.floor((to - first) / step) + 1);
  return Array.from({ length: count }, (_, index) => first + index * step);
}
