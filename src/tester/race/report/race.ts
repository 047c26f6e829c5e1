/** The result of `orrery race` as text and as JUnit XML. */

import { formatCount } from '../../../base/lib/words.ts';
import { createFindingTest, createSearchTest, formatJUnitSuites } from '../../../runner/report/junit.ts';
import { type Paint, PLAIN } from '../../../runner/report/terminal/paint.ts';
import { formatTable, INDENT_CELL } from '../../../runner/report/terminal/table.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import type { RaceSchedule } from '../../plan/race-schedule.ts';
import type { RaceResult } from '../find-races.ts';
import { MAX_RESULT_LENGTH, MAX_STATEMENT_LENGTH, type RaceFinding } from '../finding.ts';
import { tabulateOutcomes, toCell } from '../outcome-table.ts';
import type { RaceGroup } from '../search/finding-groups.ts';
import { listCoverageRows } from './race-coverage.ts';

const MAX_WARNINGS = 5;
const MAX_SAME_CAUSE = 3;

/**
 * Formats a finding: its statements, its outcome beside the right ones, and advice.
 * @param twin the key of a finding with the same cause, whose statements have been shown
 */
export function formatRaceFinding(finding: RaceFinding, paint: Paint, twin?: string): readonly string[] {
  const { kind, title, effect, statements, advice, sourceNote, ignorable = [] } = finding;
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
    ...[advice, sourceNote].flatMap((text) => (text === undefined ? [] : `  ${text}`)),
    ...ignorable.map(
      (name) =>
        `  If that is harmless, such as a log, a rate limit or a lookup, add to orrery-accepted.txt: ignore ${sanitize(name)}`,
    ),
  ];
}

function formatOutcomes(finding: RaceFinding, paint: Paint): readonly string[] {
  const [header = [], ...rows] = tabulateOutcomes(finding);
  return formatTable([
    [INDENT_CELL, ...header.map((text) => ({ text, paint: paint.faint }))],
    ...rows.map((row) => [INDENT_CELL, ...row.map((text) => ({ text }))]),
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
      .map(({ isAccepted, title, effect, rule }) => [
        isAccepted ? 'accepted' : 'mild',
        `${title}: ${effect}${rule ? ` (rule ${rule})` : ''}`,
      ]),
    ...(result.warnings ?? []).slice(0, MAX_WARNINGS).map((text) => ['warning', text]),
    ...notTried.map((text) => ['not tried', text]),
    ...listCoverageRows(result),
  ];
  const paintVerdict = { passed: paint.good, failed: paint.bad, undecided: paint.strong }[verdict];
  const { knownWriterCount = 0, lacking = [] } = result.coverage ?? {};
  const share = `; the flow reaches ${knownWriterCount - lacking.length} of ${formatCount(knownWriterCount, 'writing operation')}`;
  const work = `${formatCount(requestCount, 'request')}, ${formatCount(triedCount, 'trial')} in ${formatCount(runCount, 'run')}${knownWriterCount > 0 ? share : ''}`;
  const paragraphs = rows.map(
    ([label = '', text = '']) =>
      `  ${paint.faint(label.padEnd(10))}  ${text.split('\n').map(sanitize).join('\n    ')}`,
  );
  return [
    ...[...new Set(paragraphs)].flatMap((paragraph) => paragraph.split('\n')),
    `  ${paintVerdict(verdict)}: ${triedCount === 0 ? 'nothing could be tried' : `${formatCount(failing.length, 'finding')} from ${work}`}`,
  ];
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
