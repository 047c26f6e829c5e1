import { cut } from '../../../base/lib/readable-text.ts';
import type { Paint } from '../../../runner/report/terminal/paint.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import { observeRun } from '../explain/observe-run.ts';
import { describeTraffic } from '../explain/traffic/describe-traffic.ts';
import { type TrafficStory, tellTraffic } from '../explain/traffic/traffic-story.ts';

/** The width that the columns share. A line has one entry, so that may reach into the next column. */
const TOTAL_WIDTH = 88;
const GAP = '   ';

/** Formats the pattern of a story of services, and its steps with a column for each request. */
export function formatTrafficStory(
  { sentence, columns, rows, notes }: TrafficStory,
  paint: Paint,
): readonly string[] {
  const width = Math.floor(TOTAL_WIDTH / Math.max(1, columns.length));
  const timeWidth = Math.max('ms'.length, ...rows.map(({ at }) => `${at.tick}`.length));
  const formatStart = (time: string, column = 0): string =>
    `  ${paint.faint(time.padStart(timeWidth))}  ${' '.repeat(column * width)}`;
  const titles = columns.map((title) => sanitize(cut(title, TOTAL_WIDTH)));
  // Titles that are too wide get a line each.
  const headings = titles.slice(0, -1).every(({ length }) => length + 2 <= width)
    ? [
        formatStart('ms') +
          paint.strong(
            titles
              .map((title) => title.padEnd(width))
              .join('')
              .trimEnd(),
          ),
      ]
    : titles.map((title, column) => formatStart(column === 0 ? 'ms' : '', column) + paint.strong(title));
  const paints = { slight: paint.faint, plain: (text: string) => text, strong: paint.strong };
  return [
    ...(sentence === undefined ? [] : [`  ${paint.strong(sanitize(sentence))}`]),
    '',
    ...headings.map((line) => line.trimEnd()),
    ...rows.map(({ at, column, text, remarks, weight }) => {
      const mark = column === undefined && columns.length > 0 ? '-- ' : '';
      const entries = [
        paints[weight](mark + sanitize(text)),
        ...remarks.map((remark) => paint.faint(sanitize(remark))),
      ];
      return formatStart(`${at.tick}`, column) + entries.join(GAP);
    }),
    ...notes.map((note) => paint.faint(`  (${note})`)),
  ];
}

/**
 * Reruns services, and formats the requests and statements before an error.
 * @param testError the message of a test's error, if the run itself has none
 */
export function formatLastTraffic(scenario: Scenario, paint: Paint, testError = ''): readonly string[] {
  const run = observeRun(scenario);
  const message = run.outcome instanceof Error ? run.outcome.message : testError;
  return formatTrafficStory(tellTraffic(describeTraffic(run, message)), paint);
}
