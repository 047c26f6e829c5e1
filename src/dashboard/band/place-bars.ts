import type { RunFindings } from '../../explore/recorded/finding.ts';
import type { OperationBar } from '../../explore/recorded/playback.ts';
import type { View } from './view.ts';

/** The position of an operation in the band. Units: pixels. */
export interface PlacedBar {
  readonly bar: OperationBar;
  readonly lane: number;
  readonly x: number;
  readonly width: number;
  /** The width available for the label, from the left end of the bar; 0 if there is not enough space. */
  readonly room: number;
}

const MIN_WIDTH_PX = 3;
const GAP_PX = 2;
/** Minimum width of a label. */
const MIN_ROOM_PX = 50;
/** The space reserved for the label after a failed operation. */
const FAILED_TEXT_PX = 90;

/**
 * Assigns operations to lanes without overlap. Failed operations and their labels go first, so they are always
 * visible; other operations are dropped when no lane is free.
 * @param bars in request order
 */
export function placeBars(
  bars: readonly OperationBar[],
  view: View,
  { width, lanes }: { readonly width: number; readonly lanes: number },
): readonly PlacedBar[] {
  const taken = Array.from({ length: lanes }, () => new Uint8Array(Math.ceil(width) + 1));
  const pixelsOf = ({ lane }: BarWithoutRoom): Uint8Array => taken[lane] ?? new Uint8Array();
  const failed = placeByResult(bars, true, view, width, taken).map((bar) => ({
    ...bar,
    room: Math.min(measureRoom(bar, pixelsOf(bar)), bar.width + FAILED_TEXT_PX),
  }));
  for (const bar of failed) pixelsOf(bar).fill(1, bar.x, Math.ceil(bar.x + bar.room));
  const others = placeByResult(bars, false, view, width, taken);
  return [...failed, ...others.map((bar) => ({ ...bar, room: measureRoom(bar, pixelsOf(bar)) }))];
}

type BarWithoutRoom = Omit<PlacedBar, 'room'>;

/** @param taken the occupied pixels of each lane */
function placeByResult(
  bars: readonly OperationBar[],
  isFailed: boolean,
  view: View,
  width: number,
  taken: readonly Uint8Array[],
): readonly BarWithoutRoom[] {
  const scale = width / (view.to - view.from);
  const placed: BarWithoutRoom[] = [];
  /** Thousands of operations may start in the same pixel column. Skip the rest once the column is full. */
  let fullColumn = -1;
  for (const bar of bars) {
    if (bar.from > view.to) break;
    if (bar.to < view.from || (bar.end === 'failed') !== isFailed) continue;
    const x = Math.max(0, Math.floor((bar.from - view.from) * scale));
    if (x === fullColumn) continue;
    const end = Math.min(width, Math.max(x + MIN_WIDTH_PX, (Math.min(bar.to, view.to) - view.from) * scale));
    const lane = taken.findIndex((pixels) => isFree(pixels, x, end + GAP_PX));
    if (lane >= 0) {
      taken[lane]?.fill(1, x, Math.ceil(end) + GAP_PX);
      placed.push({ bar, lane, x, width: end - x });
    } else if (taken.every((pixels) => pixels[x] === 1)) fullColumn = x;
  }
  return placed;
}

function isFree(pixels: Uint8Array, from: number, to: number): boolean {
  for (let x = from; x < Math.min(to, pixels.length); x += 1) if (pixels[x] === 1) return false;
  return true;
}

/** The text of a bar may extend beyond it, up to the next bar. */
function measureRoom({ x, width }: BarWithoutRoom, pixels: Uint8Array): number {
  const rightEnd = Math.ceil(x + width) + GAP_PX;
  const nextBar = pixels.indexOf(1, rightEnd);
  const room = (nextBar < 0 ? pixels.length : nextBar) - x - GAP_PX;
  return room < MIN_ROOM_PX ? 0 : room;
}

/** Marks as failed the operations whose reply completes a violation, such as a stale read. Their clients saw no error. */
export function markViolations(
  bars: readonly OperationBar[],
  findings: RunFindings['findings'],
): readonly OperationBar[] {
  const lastEvents = new Set(findings.flatMap(({ row, moment }) => (row === undefined ? [] : [moment - 1])));
  if (lastEvents.size === 0) return bars;
  return bars.map((bar) => (lastEvents.has(bar.endEvent) ? { ...bar, end: 'failed' } : bar));
}
