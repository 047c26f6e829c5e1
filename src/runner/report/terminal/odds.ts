import { NODE_WORDING } from '../../../sim/trace/format/wording.ts';
import type { FailureOdds, Rise } from '../../explain/futures.ts';
import type { StoryLine } from '../../explain/steps/line.ts';
import type { Paint } from './paint.ts';
import { wrapText } from './story.ts';

/** Block characters that fill 0 to 7 eighths of a cell. */
const EIGHTHS = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉'] as const;
const BAR_WIDTH = 40;
const INDENT = '  ';
/** The maximum number of explanation steps to cite. */
const MAX_STEPS = 3;

/**
 * Formats a bar chart, for `orrery explain`, of the odds of a failure at each tick. The odds are the fraction
 * of failing futures: reruns that are identical up to that tick and use different random numbers afterward.
 * @param rise the interval in which the odds increase most
 */
export function formatOdds(
  odds: readonly FailureOdds[],
  rise: Rise | undefined,
  storyLines: readonly StoryLine[],
  paint: Paint,
  wording = NODE_WORDING,
): readonly string[] {
  const futureCount = odds[0]?.futures ?? 0;
  const tickWidth = odds.reduce((max, { tick }) => Math.max(max, `${tick}`.length), 0);
  return [
    ...wrapText(
      `How likely was it? The run was replayed up to a tick and continued with ${futureCount} other random futures. This share of them fails in the same way:`,
      INDENT,
      INDENT,
    ),
    '',
    ...odds.map((sample) => {
      const tick = paint.faint(wording.time(`${sample.tick}`.padStart(tickWidth)));
      const mark = sample.tick === rise?.to ? '  ◄ rises most' : '';
      return `  ${tick}  ${formatBar(sample)}  ${formatPercent(sample).padStart(4)}${mark}`;
    }),
    '',
    ...wrapText(formatRise(odds, rise, storyLines, wording), INDENT, INDENT),
  ];
}

/** Formats the odds, such as `42%`. It rounds down, so 100% means that every future failed. */
export function formatPercent({ failed: failedCount, futures: futureCount }: FailureOdds): string {
  return futureCount === 0 ? '–' : `${Math.floor((failedCount * 100) / futureCount)}%`;
}

/** Describes the interval in which the odds increase most, citing the explanation steps inside it. */
export function formatRise(
  odds: readonly FailureOdds[],
  rise: Rise | undefined,
  storyLines: readonly StoryLine[],
  wording = NODE_WORDING,
): string {
  if (odds.every(({ failed, futures }) => failed === futures))
    return 'The odds never rise: the failure is caused by the settings and faults of the scenario, not by randomness.';
  if (rise === undefined)
    return 'No moment stands out, since these differences may be chance. A larger --futures can tell.';
  const { from, to, before, after } = rise;
  // `to` is exclusive.
  const ticks = to - from === 1 ? wording.time(from) : `ticks ${from} to ${to - 1}`;
  const change = `The random choices in ${ticks} raise the odds from ${formatPercent(before)} to ${formatPercent(after)}`;
  const steps = storyLines.flatMap(({ tick, text }, index) =>
    tick >= from && tick < to ? [`step ${index + 1} (${text})`] : [],
  );
  if (steps.length === 0)
    return `${change}: no step of the story is the cause, but random delays and losses of packets.`;
  const moreSuffix = steps.length > MAX_STEPS ? ` and ${steps.length - MAX_STEPS} more` : '';
  return `${change}: ${steps.slice(0, MAX_STEPS).join(', ')}${moreSuffix}.`;
}

function formatBar({ failed: failedCount, futures: futureCount }: FailureOdds): string {
  const eighths = futureCount === 0 ? 0 : Math.floor((failedCount * BAR_WIDTH * 8) / futureCount);
  const bar = '█'.repeat(Math.floor(eighths / 8)) + (EIGHTHS[eighths % 8] ?? '');
  return bar.padEnd(BAR_WIDTH, '·');
}
