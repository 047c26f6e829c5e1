/** The result of `orrery race` as text, as a page and as JUnit XML. */

import { formatCount } from '../../base/lib/words.ts';
import { groupBy } from '../../check/collections.ts';
import type { RaceSchedule } from '../../sim/scenario/race-schedule.ts';
import { sanitize, shorten } from '../../sim/trace/format/name.ts';
import type { RaceResult } from '../race/find-races.ts';
import { MAX_RESULT_LENGTH, MAX_STATEMENT_LENGTH, type RaceFinding } from '../race/finding.ts';
import type { RaceGroup } from '../race/search/finding-groups.ts';
import { formatDocument, type PageParts } from './html/document.ts';
import { escapeText } from './html/escape.ts';
import { createFindingTest, createSearchTest, formatJUnitSuites } from './junit.ts';
import { listCoverageRows } from './race-coverage.ts';
import { type Paint, PLAIN } from './terminal/paint.ts';
import { formatTable, INDENT_CELL } from './terminal/table.ts';

const MAX_VALUE_LENGTH = 40;
const CONTEXT_LENGTH = 10;
const MAX_DIFFERENCES = 3;
const MAX_LISTED_STATUSES = 5;
const MAX_SAME_CAUSE = 3;
const BADGES = { passed: 'holds', failed: 'broken', undecided: 'undecided' };
const STYLE = '.summary{max-width:96rem}.summary a{color:var(--blue)}pre{font-size:.8rem;overflow-x:auto}';

function toCell(text: string, maxLength = MAX_VALUE_LENGTH): string {
  return shorten(text.replaceAll('\n', '\\n').replaceAll('\r', '\\r').replaceAll('\t', '\\t'), maxLength);
}

/**
 * Formats a finding: its statements, its outcome beside the right ones, and advice.
 * @param twin the key of a finding with the same cause, whose statements have been shown
 */
export function formatRaceFinding(finding: RaceFinding, paint: Paint, twin?: string): readonly string[] {
  const { kind, title, effect, statements, advice, ignorable = [] } = finding;
  const heading = `${paint.bad(kind.toUpperCase())}  ${paint.strong(sanitize(title))}`;
  if (twin !== undefined)
    return [heading, `  wrong: ${sanitize(effect)}`, `  The cause is that of ${sanitize(twin)}.`];
  const rows = statements.map(({ by, text, result, source = '' }) => {
    const label =
      kind === 'race' || kind === 'order' || by !== 'A' ? `${by === 'B' ? '     ' : ''}${by}  ` : '';
    const statement = toCell(text, MAX_STATEMENT_LENGTH);
    return [
      INDENT_CELL,
      {
        text: `${by === '' ? '' : label}${statement}${result === '' ? '' : ` → ${toCell(result, MAX_RESULT_LENGTH)}`}`,
      },
      { text: sanitize(source), paint: paint.faint },
    ];
  });
  return [
    heading,
    ...formatTable(rows),
    ...formatOutcomes(finding, paint),
    `  wrong: ${sanitize(effect)}`,
    ...(advice === undefined ? [] : [`  ${advice}`]),
    ...ignorable.map(
      (name) =>
        `  If that is harmless, such as a log, a rate limit or a lookup, add to orrery-accepted.txt: ignore ${sanitize(name)}`,
    ),
  ];
}

/** Formats the values of one column. Long ones are shown from just before where they differ. */
function formatValues(values: readonly string[]): readonly string[] {
  const [first = ''] = values;
  let common = 0;
  while (common < first.length && values.every((value) => value[common] === first[common])) common += 1;
  const start = common > MAX_VALUE_LENGTH - CONTEXT_LENGTH ? common - CONTEXT_LENGTH : 0;
  return values.map((value) =>
    value === '' ? "''" : toCell(start === 0 ? value : `…${value.slice(start)}`),
  );
}

/** Those of a burst are counted. */
function formatStatuses(statuses: readonly (number | null)[]): string {
  const texts = statuses.map((status) => `${status ?? 'none'}`);
  const counted = [...groupBy(texts, String)].map(([text, { length }]) => `${length} × ${text}`);
  return (texts.length > MAX_LISTED_STATUSES ? counted : texts).join(', ');
}

function formatOutcomes({ kind, outcomes, differences }: RaceFinding, paint: Paint): readonly string[] {
  const shown = differences.slice(0, MAX_DIFFERENCES);
  const columns = shown.map(({ found, right }) => formatValues([found, ...right]));
  const rows = outcomes.map(({ label, statuses }, index) => [
    label,
    formatStatuses(statuses),
    ...columns.map((values) => values[index] ?? ''),
  ]);
  const [found = [], first = [], second] = rows;
  // The orders of two copies of one request are mirror images.
  const toKey = (index: number): string =>
    JSON.stringify([outcomes[index]?.statuses.toSorted(), columns.map((values) => values[index])]);
  const isSymmetric = kind === 'race' && second !== undefined && toKey(1) === toKey(2);
  const header = ['', 'responses', ...shown.map(({ label }) => toCell(label))];
  return formatTable([
    [INDENT_CELL, ...header.map((text) => ({ text, paint: paint.faint }))],
    ...(isSymmetric ? [found, ['either order', ...first.slice(1)]] : rows).map((row) => [
      INDENT_CELL,
      ...row.map((text) => ({ text })),
    ]),
  ]);
}

export function formatScheduleSize({ from, actors, steps }: RaceSchedule): string {
  return [
    formatCount(from.before + (from.repeats ?? 0), 'earlier request'),
    formatCount(actors.length, 'actor'),
    formatCount(steps.length, 'step'),
    ...(from.copiedHost === undefined ? [] : ['a second host']),
    ...(actors.some(({ field }) => field !== undefined) ? ['a varied field'] : []),
  ].join(', ');
}

export function isFailing({ isMild, isAccepted }: RaceGroup): boolean {
  return !isMild && !isAccepted;
}

/** Formats what follows the findings: the mild and accepted ones, what was not tried, and the verdict. */
export function formatRaceSummary(result: RaceResult, paint: Paint): readonly string[] {
  const { verdict, findings, requestCount, triedCount, runCount, notTried } = result;
  const failing = findings.filter(isFailing);
  const rows = [
    ...failing.flatMap(({ key, alsoShownBy }) =>
      alsoShownBy.slice(0, MAX_SAME_CAUSE).map((title, index) => {
        const restCount = index === MAX_SAME_CAUSE - 1 ? alsoShownBy.length - MAX_SAME_CAUSE : 0;
        return ['same cause', `${key}: ${title}${restCount > 0 ? `; and ${restCount} more` : ''}`];
      }),
    ),
    ...findings
      .filter((group) => !isFailing(group))
      .map(({ isAccepted, title, effect }) => [isAccepted ? 'accepted' : 'mild', `${title}: ${effect}`]),
    ...notTried.map((text) => ['not tried', text]),
    ...listCoverageRows(result),
  ];
  const paintVerdict = { passed: paint.good, failed: paint.bad, undecided: paint.strong }[verdict];
  const work = `${formatCount(requestCount, 'request')}, ${formatCount(triedCount, 'trial')} in ${formatCount(runCount, 'run')}`;
  return [
    ...new Set(
      rows.map(
        ([label = '', text = '']) =>
          `  ${paint.faint(label.padEnd(10))}  ${text.split('\n').map(sanitize).join('\n    ')}`,
      ),
    ),
    `  ${paintVerdict(verdict)}: ${triedCount === 0 ? 'nothing could be tried' : `${formatCount(failing.length, 'finding')} from ${work}`}`,
  ];
}

/** @param getLink returns the relative path of a finding's own page, if it has one */
export function formatRacePage(
  title: string,
  result: RaceResult,
  getLink: (key: string) => string | undefined,
  parts: PageParts,
): string {
  const toBlock = (lines: readonly string[]): string => `<pre>${escapeText(lines.join('\n'))}</pre>`;
  const sections = result.findings.filter(isFailing).flatMap((finding) => {
    const link = getLink(finding.key);
    const heading = escapeText(finding.title);
    return [
      '<section>',
      `<h2>${link === undefined ? heading : `<a href="${escapeText(link)}">${heading}</a>`}</h2>`,
      toBlock([...formatRaceFinding(finding, PLAIN).slice(1), `  key: ${sanitize(finding.key)}`]),
      '</section>',
    ];
  });
  const summary = [
    `<p class="badge ${BADGES[result.verdict]}">${result.verdict}</p>`,
    `<h1>Races and crash bugs</h1><p class="faint">Scenario: ${escapeText(title)}</p>`,
    ...sections,
    `<section><h2>Summary</h2>${toBlock(formatRaceSummary(result, PLAIN))}</section>`,
  ];
  return formatDocument({ title, head: [], style: STYLE, summary, data: [] }, parts);
}

/** One test for each finding, named by its key, and one for the search. */
export function formatRaceJUnit(name: string, result: RaceResult): string {
  const tests = result.findings.map((finding) =>
    createFindingTest({
      key: finding.key,
      isFailing: isFailing(finding),
      message: finding.effect,
      text: formatRaceFinding(finding, PLAIN).join('\n'),
    }),
  );
  return formatJUnitSuites('race', [
    { name, tests: [...tests, createSearchTest(result.verdict, result.notTried)] },
  ]);
}
