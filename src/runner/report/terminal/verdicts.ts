import { NODE_WORDING, type Wording } from '../../../sim/trace/format/wording.ts';
import type { JudgedRow } from '../../run/judge.ts';
import { formatCheckerResult } from '../../run/verdict.ts';
import { formatEvent } from './events.ts';
import type { Paint } from './paint.ts';
import { createStatusCell, formatTable, INDENT_CELL } from './table.ts';

/** The maximum number of events printed as evidence for a failure. `result.json` has all of them. */
const MAX_EVENTS = 8;

/** Formats a row per checker: whether its expectation was met, its name, its result, and what it observed. */
export function formatVerdicts(rows: readonly JudgedRow[], paint: Paint): readonly string[] {
  return formatTable(
    rows.map((row) => [
      INDENT_CELL,
      row.met || row.verdict !== 'undecided'
        ? createStatusCell(row.met, paint)
        : { text: '?', paint: paint.strong },
      { text: ['holds', 'broken'].includes(row.wanted) ? row.checker : `${row.checker}: ${row.wanted}` },
      { text: formatCheckerResult(row) },
      { text: row.seen, paint: paint.faint },
    ]),
  );
}

/**
 * Formats the witness (the events that prove a failure) of each unmet expectation, followed by a one-line reason
 * for each failure that the testcase expects.
 */
export function formatWitnesses(
  rows: readonly JudgedRow[],
  paint: Paint,
  wording = NODE_WORDING,
): readonly string[] {
  const expectedFailures = rows.filter(({ met, witness }) => met && witness !== undefined);
  return [
    ...rows.filter(({ met }) => !met).flatMap((row) => ['', ...formatUnmetExpectation(row, paint, wording)]),
    ...(expectedFailures.length === 0 ? [] : ['']),
    ...expectedFailures.map(
      ({ checker, witness }) => `  ${paint.strong(checker)} failed as expected: ${witness?.why}`,
    ),
  ];
}

/** Formats one line for each failure but the one that has a story. */
export function formatOtherFailures(
  rows: readonly JudgedRow[],
  told: JudgedRow,
  paint: Paint,
): readonly string[] {
  const lines = rows.flatMap((row) =>
    row !== told && row.witness ? [`  ${paint.bad(row.checker)}: ${row.witness.why}`] : [],
  );
  return lines.length === 0 ? [] : ['', ...lines];
}

function formatUnmetExpectation(row: JudgedRow, paint: Paint, wording: Wording): readonly string[] {
  const { checker, verdict, witness, seen } = row;
  if (witness === undefined) {
    return verdict === 'undecided'
      ? [`  ${paint.strong(checker)} is undecided: ${seen}`]
      : [`  ${paint.bad(checker)} was expected to fail, but passed`];
  }
  const events = witness.events
    // The events of a failed client are its output, whose end matters most.
    .slice(0, checker === 'clients' ? undefined : MAX_EVENTS);
  const omittedCount = witness.events.length - events.length;
  return [
    `  ${paint.bad(checker)}: ${witness.why}`,
    ...events.flatMap((event) => formatEvent(event, paint, wording)).map((line) => `    ${line}`),
    ...(omittedCount > 0 ? [`    … and ${omittedCount} more, in result.json`] : []),
  ];
}
