import type { HistoryBar } from '../terminal/history-report.ts';
import { escapeText } from './escape.ts';

/** Dimensions in pixels. */
const LABELS_WIDTH = 120;
const ROW_HEIGHT = 30;
const EVENT_WIDTH = 26;
/** The approximate width of a character, used to truncate labels to the width of their bars. */
const CHARACTER_WIDTH = 6.2;
const MAX_NAME_LENGTH = 16;

/**
 * Draws the operations of a history as an SVG timeline, with one row per process. The x axis counts call and
 * return events. An operation that never returned extends to the right edge.
 */
export function drawOperations(bars: readonly HistoryBar[]): string {
  const xOf = (event: number): number => LABELS_WIDTH + event * EVENT_WIDTH;
  const rowByProcess = new Map<string, number>();
  for (const { process } of bars)
    if (!rowByProcess.has(process)) rowByProcess.set(process, rowByProcess.size);
  const width = xOf(Math.max(0, ...bars.map(({ from, to = from }) => to)) + 2);
  const height = rowByProcess.size * ROW_HEIGHT + 12;
  return [
    `<svg width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" aria-label="Operations of each process">`,
    ...[...rowByProcess].map(
      ([name, row]) =>
        `<text class="name" x="${LABELS_WIDTH - 8}" y="${row * ROW_HEIGHT + 24}">${escapeText(truncate(`process ${name}`, MAX_NAME_LENGTH))}</text>`,
    ),
    ...bars.map((bar) => {
      const to = bar.to === undefined ? width - 4 : xOf(bar.to);
      return drawBar(bar, {
        from: xOf(bar.from),
        to,
        y: (rowByProcess.get(bar.process) ?? 0) * ROW_HEIGHT + 8,
      });
    }),
    '</svg>',
  ].join('\n');
}

/** The left, right and top edges of a bar, in pixels. */
interface BarPosition {
  readonly from: number;
  readonly to: number;
  readonly y: number;
}

function drawBar(bar: HistoryBar, { from, to, y }: BarPosition): string {
  const { text, outcome, place, proof } = bar;
  const title = `${text}: ${outcome}, ${place}`;
  const width = Math.max(EVENT_WIDTH - 6, to - from);
  const label = truncate(text, Math.floor((width - 6) / CHARACTER_WIDTH));
  return [
    `<g id="operation-${bar.from}"><title>${escapeText(title)}</title>`,
    `<rect class="request ${outcome}${proof === undefined ? '' : ' proof'}" x="${from}" y="${y}" width="${width}" height="${ROW_HEIGHT - 10}" rx="3" fill-opacity="0.35"/>`,
    `<text class="label" x="${from + 4}" y="${y + 14}">${escapeText(label)}</text></g>`,
  ].join('');
}

function truncate(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  return maxLength < 2 ? '' : `${text.slice(0, maxLength - 1)}…`;
}
