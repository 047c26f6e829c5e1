import { formatCount } from '../../../base/lib/words.ts';
import type { PointsTable } from '../../../check/points-table.ts';
import type { Paint } from './paint.ts';
import { formatPointsScore } from './points.ts';
import { type Cell, createStatusCell, formatTable, INDENT_CELL } from './table.ts';

/** The graded results of one testcase across many seeds. The field names are those of `grade --json`. */
export interface Grade {
  readonly testcase: string;
  readonly runs: number;
  /** The number of seeds that passed. */
  readonly held: number;
  /** The run with the fewest points, and the shell command that reproduces it. */
  readonly worst: { readonly seed: number; readonly points: PointsTable; readonly command: string };
  /** The claims (graded requirements) that lost points, each with the number of seeds affected. */
  readonly missed: readonly { readonly claim: string; readonly seeds: number }[];
}

/** Formats the output of `orrery grade`: each testcase's worst run, the missed claims, and the total. */
export function formatGrades(grades: readonly Grade[], paint: Paint): readonly string[] {
  const rows = grades.map((grade): readonly Cell[] => [
    INDENT_CELL,
    // `gradable` is the number of points that can be earned, which is 0 if the cluster is too small.
    createStatusCell(grade.worst.points.gradable === 0 ? undefined : grade.held >= grade.runs, paint),
    { text: grade.testcase },
    { text: formatPointsScore(grade.worst.points), right: true },
    { text: `${grade.held} of ${formatCount(grade.runs, 'seed')}`, right: true },
    { text: `worst: ${grade.worst.command}`, paint: paint.faint },
  ]);
  const missedLines = grades.flatMap((grade) =>
    grade.missed.map(
      ({ claim, seeds }) =>
        `  ${paint.bad('✗')}  ${grade.testcase}: ${claim}; missed under ${formatCount(seeds, 'seed')}`,
    ),
  );
  return [
    ...formatTable(rows),
    ...(missedLines.length === 0 ? [] : ['', ...missedLines]),
    '',
    `  ${formatTotal(grades, paint)}`,
  ];
}

function formatTotal(grades: readonly Grade[], paint: Paint): string {
  const sum = (pointsOf: (points: PointsTable) => number) =>
    grades.reduce((total, { worst }) => total + pointsOf(worst.points), 0);
  const earned = sum((points) => points.earned);
  const possible = sum((points) => points.gradable);
  if (possible === 0) return 'the clusters are too small: no points can be graded';
  const text = `${earned}/${possible} points`;
  return earned === possible ? paint.good(text) : paint.bad(text);
}
