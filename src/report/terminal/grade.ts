import type { PointsTable } from '../../check/points/points-table.ts';
import { count } from '../../lib/words.ts';
import type { Paint } from './paint.ts';
import { formatShare } from './points.ts';
import type { Cell } from './table.ts';
import { formatTable, INDENT_CELL } from './table.ts';

/** The graded results of one testcase across many seeds. */
export interface Grade {
  readonly testcase: string;
  readonly runs: number;
  /** The number of seeds that passed. */
  readonly held: number;
  /** The run with the fewest points. */
  readonly worst: { readonly seed: number; readonly points: PointsTable; readonly command: string };
  /** The claims (graded requirements) that lost points, each with the number of seeds affected. */
  readonly missed: readonly { readonly claim: string; readonly seeds: number }[];
}

/**
 * Formats the output of `orrery grade`: a row per testcase with its worst run, the missed claims, and the
 * total score.
 */
export function formatGrades(grades: readonly Grade[], paint: Paint): readonly string[] {
  const rows = grades.map((grade): readonly Cell[] => [
    INDENT_CELL,
    createMark(grade, paint),
    { text: grade.testcase },
    { text: formatShare(grade.worst.points), right: true },
    { text: `${grade.held} of ${count(grade.runs, 'seed')}`, right: true },
    { text: `worst: ${grade.worst.command}`, paint: paint.faint },
  ]);
  const missedLines = grades.flatMap((grade) =>
    grade.missed.map(
      ({ claim, seeds }) =>
        `  ${paint.bad('✗')}  ${grade.testcase}: ${claim}; missed under ${count(seeds, 'seed')}`,
    ),
  );
  return [
    ...formatTable(rows),
    ...(missedLines.length === 0 ? [] : ['', ...missedLines]),
    '',
    `  ${formatTotal(grades, paint)}`,
  ];
}

function createMark({ held: passedCount, runs: runCount, worst }: Grade, paint: Paint): Cell {
  // No mark applies if the cluster is too small for any claim to be graded.
  if (worst.points.gradable === 0) return { text: '–', paint: paint.faint };
  return passedCount < runCount ? { text: '✗', paint: paint.bad } : { text: '✓', paint: paint.good };
}

function formatTotal(grades: readonly Grade[], paint: Paint): string {
  const sum = (pointsOf: (points: PointsTable) => number) =>
    grades.reduce((total, { worst }) => total + pointsOf(worst.points), 0);
  const earned = sum((points) => points.earned);
  const possible = sum((points) => points.gradable);
  if (possible === 0) return 'the groups are too small: no points can be graded';
  const text = `${earned}/${possible} points`;
  return earned === possible ? paint.good(text) : paint.bad(text);
}
