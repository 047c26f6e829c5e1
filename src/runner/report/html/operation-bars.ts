import type { HistoryBar } from '../terminal/history-report.ts';
import { escapeText } from './escape.ts';

/** Dimensions in pixels. */
const LABELS_WIDTH = 120;
const ROW_HEIGHT = 30;
const EVENT_WIDTH = 26;
const BAR_HEIGHT = 20;
const MIN_BAR_WIDTH = 20;
/** The space above each bar, and between the process names and the plot. */
const GAP = 8;
/** The space left of a bar's label, and after the last row and column. */
const PADDING = 4;
/** The distance from the top of a bar to the baseline of its label. */
const LABEL_BASELINE = 14;
/** The approximate width of a character, used to truncate labels to the width of their bars. */
const CHARACTER_WIDTH = 6.2;
const MAX_NAME_LENGTH = 16;

/**
 * Draws the operations of a history as an SVG timeline, with one row per process. The x axis counts call and
 * return events. An operation that never returned extends to the right edge.
 */
export function drawOperations(bars: readonly HistoryBar[]): string {
  const xOf = (eventRank: number): number => LABELS_WIDTH + eventRank * EVENT_WIDTH;
  const rowByProcess = new Map<string, number>();
  for (const { process } of bars)
    if (!rowByProcess.has(process)) rowByProcess.set(process, rowByProcess.size);
  // Two extra columns leave room for the operations that never returned.
  const width = xOf(Math.max(0, ...bars.map(({ from, to = from }) => to)) + 2);
  const height = rowByProcess.size * ROW_HEIGHT + GAP + PADDING;
  return [
    `<svg width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" aria-label="Operations of each process">`,
    ...[...rowByProcess].map(([process, row]) => drawProcessName(process, row)),
    ...bars.map((bar) =>
      drawBar(bar, {
        left: xOf(bar.from),
        right: bar.to === undefined ? width - PADDING : xOf(bar.to),
        top: (rowByProcess.get(bar.process) ?? 0) * ROW_HEIGHT + GAP,
      }),
    ),
    '</svg>',
  ].join('\n');
}

function drawProcessName(process: string, row: number): string {
  const name = escapeText(truncate(`process ${process}`, MAX_NAME_LENGTH));
  const baseline = row * ROW_HEIGHT + GAP + BAR_HEIGHT - PADDING;
  return `<text class="name" x="${LABELS_WIDTH - GAP}" y="${baseline}">${name}</text>`;
}

/** The edges of a bar, in pixels. */
interface BarPosition {
  readonly left: number;
  readonly right: number;
  readonly top: number;
}

function drawBar(bar: HistoryBar, { left, right, top }: BarPosition): string {
  const { text, outcome, place, proof: proofIndex } = bar;
  const title = `${text}: ${outcome}, ${place}`;
  const width = Math.max(MIN_BAR_WIDTH, right - left);
  // The label keeps its padding on the left, and half of it on the right.
  const label = truncate(text, Math.floor((width - 1.5 * PADDING) / CHARACTER_WIDTH));
  const classes = `request ${outcome}${proofIndex === undefined ? '' : ' proof'}`;
  const box = `x="${left}" y="${top}" width="${width}" height="${BAR_HEIGHT}"`;
  return [
    `<g id="operation-${bar.from}"><title>${escapeText(title)}</title>`,
    `<rect class="${classes}" ${box} rx="3" fill-opacity="0.35"/>`,
    `<text class="label" x="${left + PADDING}" y="${top + LABEL_BASELINE}">${escapeText(label)}</text></g>`,
  ].join('');
}

function truncate(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  return maxLength < 2 ? '' : `${text.slice(0, maxLength - 1)}…`;
}
