import type { FailureOdds, Rise } from '../../explore/explain/futures.ts';
import type { StoryLine } from '../../explore/explain/line.ts';
import type { Paint } from './paint.ts';
import { wrapText } from './story.ts';

/** Block characters that fill 0 to 7 eighths of a cell. */
const EIGHTHS = ['', '▏', '▎', '▍', '▌', '▋', '▊', '▉'] as const;
const BAR_WIDTH = 40;
const INDENT = '  ';
/** The maximum number of explanation steps to cite. */
const MAX_STEPS = 3;

/**
 * Formats a bar chart, for `orrery explain`, of how likely a failure was at each tick. The likelihood is the
 * fraction of failing futures: reruns that are identical up to that tick and use different random numbers
 * afterward.
 * @param rise the interval in which the likelihood increases most
 */
export function formatOdds(
  odds: readonly FailureOdds[],
  rise: Rise | undefined,
  storyLines: readonly StoryLine[],
  paint: Paint,
): readonly string[] {
  const futureCount = odds[0]?.futures ?? 0;
  const tickWidth = odds.reduce((max, { tick }) => Math.max(max, `${tick}`.length), 0);
  return [
    ...wrapText(
      `How likely was it? The run was replayed up to a tick and continued with ${futureCount} other random futures:`,
      INDENT,
      INDENT,
    ),
    '',
    ...odds.map((sample) => {
      const tick = paint.faint(`tick ${`${sample.tick}`.padStart(tickWidth)}`);
      const mark = sample.tick === rise?.to ? '  ◄ rises most' : '';
      return `  ${tick}  ${formatBar(sample)}  ${formatPercent(sample).padStart(4)}${mark}`;
    }),
    '',
    ...wrapText(formatRise(odds, rise, storyLines), INDENT, INDENT),
  ];
}

/** Formats the failure rate, such as `42%`. It rounds down, so 100% means that every rerun failed. */
export function formatPercent({ failed, futures }: FailureOdds): string {
  return futures === 0 ? '–' : `${Math.floor((failed * 100) / futures)}%`;
}

/**
 * Describes the interval in which the failure rate increases most, citing the explanation steps inside it.
 */
export function formatRise(
  odds: readonly FailureOdds[],
  rise: Rise | undefined,
  storyLines: readonly StoryLine[],
): string {
  if (odds.length === 0 || rise === undefined) {
    return 'It never rises: the failure is caused by the settings and faults of the scenario, not by randomness.';
  }
  const { from, to, before, after } = rise;
  // `to` is exclusive.
  const cause =
    to - from === 1
      ? `With what is drawn in tick ${from}`
      : `With what is drawn from tick ${from} to tick ${to - 1}`;
  const change = `${cause} it rises from ${formatPercent(before)} to ${formatPercent(after)}`;
  const steps = storyLines.flatMap(({ tick, text }, index) =>
    tick >= from && tick < to ? [`step ${index + 1} (${text})`] : [],
  );
  if (steps.length === 0)
    return `${change}: not because of a step above, but of random delays and losses of packets.`;
  const moreSuffix = steps.length > MAX_STEPS ? ` and ${steps.length - MAX_STEPS} more` : '';
  return `${change}: ${steps.slice(0, MAX_STEPS).join(', ')}${moreSuffix}.`;
}

function formatBar({ failed, futures }: FailureOdds): string {
  const eighths = futures === 0 ? 0 : Math.floor((failed * BAR_WIDTH * 8) / futures);
  const bar = '█'.repeat(Math.floor(eighths / 8)) + (EIGHTHS[eighths % 8] ?? '');
  return bar.padEnd(BAR_WIDTH, '·');
}
