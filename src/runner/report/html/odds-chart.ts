import type { FailureOdds, Rise } from '../../explain/futures.ts';
import { formatPercent } from '../terminal/odds.ts';
import { escapeText } from './escape.ts';

/** Dimensions in SVG units. The plot area spans LEFT to WIDTH - RIGHT_MARGIN, and TOP to BOTTOM. */
const WIDTH = 1000;
const HEIGHT = 190;
const LEFT = 48;
const RIGHT_MARGIN = 12;
const TOP = 10;
const BOTTOM = 160;
const MIN_RISE_WIDTH = 2;
const GRID_PERCENTS = [0, 50, 100];

/**
 * Draws an SVG line chart of how likely a failure was at each tick of a run. The likelihood is the fraction
 * of failing futures: reruns that are identical up to that tick and use different random numbers afterward.
 * @param rise the interval in which the likelihood increases most, which is shaded
 */
export function drawOddsChart(odds: readonly FailureOdds[], rise: Rise | undefined): string {
  const lastTick = Math.max(1, odds[odds.length - 1]?.tick ?? 1);
  const xOf = (tick: number): string => (LEFT + ((WIDTH - LEFT - RIGHT_MARGIN) * tick) / lastTick).toFixed(1);
  const yOf = ({ failed: failedCount, futures: futureCount }: FailureOdds): string =>
    (BOTTOM - ((BOTTOM - TOP) * failedCount) / Math.max(1, futureCount)).toFixed(1);
  const points = odds.map((sample) => `${xOf(sample.tick)},${yOf(sample)}`).join(' ');
  let shade = '';
  if (rise !== undefined) {
    const width = Math.max(MIN_RISE_WIDTH, Number(xOf(rise.to)) - Number(xOf(rise.from))).toFixed(1);
    shade = `<rect class="steepest-rise" x="${xOf(rise.from)}" y="${TOP}" width="${width}" height="${BOTTOM - TOP}"/>`;
  }
  return [
    `<svg class="odds" viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img" aria-label="Share of failing futures by tick">`,
    ...GRID_PERCENTS.map(drawGridLine),
    ...listAxisTicks(lastTick).map(
      (tick) => `<text class="tick" x="${xOf(tick)}" y="${HEIGHT - 12}">${tick}</text>`,
    ),
    shade,
    `<polyline class="odds-series" points="${points}"/>`,
    ...odds.map((sample) => drawSample(sample, xOf(sample.tick), yOf(sample))),
    '</svg>',
  ].join('\n');
}

/** Draws a horizontal line across the plot, labeled on the left. */
function drawGridLine(percent: number): string {
  const y = (BOTTOM - ((BOTTOM - TOP) * percent) / 100).toFixed(1);
  const line = `<path class="grid" d="M${LEFT} ${y}H${WIDTH - RIGHT_MARGIN}"/>`;
  return `${line}<text class="name" x="${LEFT - 6}" y="${Number(y) + 4}">${percent}%</text>`;
}

/** Draws a dot with a tooltip. */
function drawSample(sample: FailureOdds, x: string, y: string): string {
  const tooltip = `tick ${sample.tick}: ${formatPercent(sample)}, ${sample.failed} of ${sample.futures} futures`;
  return `<circle class="odds-series" cx="${x}" cy="${y}" r="4"><title>${escapeText(tooltip)}</title></circle>`;
}

/** Returns at most 11 round tick values for the axis labels, in steps of 1, 2, 5, 10, 20, and so on. */
function listAxisTicks(lastTick: number): readonly number[] {
  let step = 1;
  // The factors cycle through 2, 2.5 and 2, so three of them make a power of ten.
  for (let index = 0; lastTick / step > 10; index += 1) step *= index % 3 === 1 ? 2.5 : 2;
  const ticks: number[] = [];
  for (let tick = 0; tick <= lastTick; tick += step) ticks.push(tick);
  return ticks;
}
