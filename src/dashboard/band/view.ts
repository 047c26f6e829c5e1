/** A time range. Unit: ticks, or seconds since 1970 for a real cluster. */
export interface View {
  readonly from: number;
  readonly to: number;
}

/** The shortest time range that is shown. Unit: ticks. */
export const MIN_VIEW_TICKS = 2;

/** Zooms around the tick `center`. @param factor below 1: zooms in */
export function zoomView({ from, to }: View, center: number, factor: number, whole: View): View {
  const span = Math.max((to - from) * factor, MIN_VIEW_TICKS);
  // The share of the view before `center` stays the same, so that tick does not move on the screen.
  const share = (center - from) / (to - from);
  return clampView({ from: center - share * span, to: center + (1 - share) * span }, whole);
}

/** Moves the view by some ticks. */
export function moveView({ from, to }: View, ticks: number, whole: View): View {
  return clampView({ from: from + ticks, to: to + ticks }, whole);
}

const MIN_MARGIN_TICKS = 6;
/** The margin on each side, as a share of the time range. */
const MARGIN_SHARE = 0.35;

/** The view of a time range, with a margin on both sides. */
export function viewAround(from: number, to: number, whole: View): View {
  const margin = Math.max(MIN_MARGIN_TICKS, (to - from) * MARGIN_SHARE);
  return clampView({ from: from - margin, to: to + margin }, whole);
}

/** The view scrolls when the playback time gets this close to an edge, as a fraction of the view's width. */
const EDGE_SHARE = 0.04;
/** Position of the playback time after scrolling at the left or right edge, as a fraction of the view's width. */
const LEFT_SHARE = 0.2;
const RIGHT_SHARE = 0.8;
/** Position of the playback time after a seek to outside the view. */
const JUMP_SHARE = 0.3;

/** Keeps `time` inside the view. The view moves in steps, since a picture that moves all the time is hard to read. */
export function followTime(view: View, time: number, whole: View): View {
  const span = view.to - view.from;
  const [leftEdge, rightEdge] = [view.from + span * EDGE_SHARE, view.to - span * EDGE_SHARE];
  if (time >= leftEdge && time <= rightEdge) return view;
  const isOutside = time > view.to || time < view.from;
  const share = isOutside ? JUMP_SHARE : time > rightEdge ? RIGHT_SHARE : LEFT_SHARE;
  return moveView(view, time - view.from - span * share, whole);
}

/** Moves a view into the whole run, and shortens it if it does not fit. */
export function clampView({ from, to }: View, whole: View): View {
  const span = Math.min(to - from, whole.to - whole.from);
  const start = Math.min(Math.max(from, whole.from), whole.to - span);
  return { from: start, to: start + span };
}

/** Lists at most `max` round ticks to label an axis, in steps of 1, 2, 5, 10, 20, 50 … */
export function listAxisTicks({ from, to }: View, max: number): readonly number[] {
  let step = 1;
  for (let nth = 0; (to - from) / step > max; nth += 1) step *= nth % 3 === 1 ? 2.5 : 2;
  const first = Math.max(0, Math.ceil(from / step) * step);
  const count = Math.max(0, Math.floor((to - first) / step) + 1);
  return Array.from({ length: count }, (_, nth) => first + nth * step);
}
