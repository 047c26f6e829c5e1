import type { JudgedRow } from '../../explore/judge.ts';
import { formatEvent } from './events.ts';
import type { Paint } from './paint.ts';
import type { Cell } from './table.ts';
import { formatTable, INDENT_CELL } from './table.ts';

/** The maximum number of events printed as evidence for a failure. `result.json` has all of them. */
const MAX_EVENTS = 8;

/** Formats a row per checker: a pass mark, the checker's name, the expected verdict, and what it observed. */
export function formatVerdicts(rows: readonly JudgedRow[], paint: Paint): readonly string[] {
  return formatTable(
    rows.map((row) => [
      INDENT_CELL,
      createMark(row, paint),
      { text: row.checker },
      { text: row.wanted },
      { text: formatSeen(row), paint: paint.faint },
    ]),
  );
}

/**
 * Formats the witness (the events that prove a failure) of each unmet claim, followed by a one-line reason
 * for each failure that the testcase expects.
 */
export function formatWitnesses(rows: readonly JudgedRow[], paint: Paint): readonly string[] {
  const expectedFailures = rows.filter(({ met, witness }) => met && witness !== undefined);
  return [
    ...rows.filter(({ met }) => !met).flatMap((row) => ['', ...formatWitness(row, paint)]),
    ...(expectedFailures.length === 0 ? [] : ['']),
    ...expectedFailures.map(
      ({ checker, witness }) => `  ${paint.strong(checker)}, broken as claimed: ${witness?.why}`,
    ),
  ];
}

function formatWitness(row: JudgedRow, paint: Paint): readonly string[] {
  const { checker, wanted, verdict, witness, seen } = row;
  if (witness === undefined) {
    return verdict === 'undecided'
      ? [`  ${paint.strong(checker)} could not be judged: ${seen}`]
      : [`  ${paint.bad(checker)} should be ${wanted}, and it holds`];
  }
  const events = witness.events
    .slice(0, MAX_EVENTS)
    .map((event) => `    ${formatEvent(event, witness.why, paint)}`);
  const omittedCount = witness.events.length - events.length;
  return [
    `  ${paint.bad(checker)}: ${witness.why}`,
    ...events,
    ...(omittedCount > 0 ? [`    … and ${omittedCount} more, in result.json`] : []),
  ];
}

/** Formats what a checker observed, prefixed with the verdict unless that is the expected one. */
function formatSeen({ seen, verdict, wanted }: JudgedRow): string {
  if (verdict === 'undecided') return `undecided: ${seen}`;
  const isExpected = verdict === (wanted === 'broken' ? 'broken' : 'holds');
  return isExpected ? seen : `${verdict}: ${seen}`;
}

function createMark({ met, verdict }: JudgedRow, paint: Paint): Cell {
  if (met) return { text: '✓', paint: paint.good };
  return verdict === 'undecided' ? { text: '?', paint: paint.strong } : { text: '✗', paint: paint.bad };
}
