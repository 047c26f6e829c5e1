/** Formats the course table of `grade --log`, for the terminal and as CSV. */
import { count } from '../../lib/words.ts';
import { formatCsv } from '../../report/csv.ts';
import type { Paint } from '../../report/terminal/paint.ts';
import { formatShare } from '../../report/terminal/points.ts';
import type { Cell } from '../../report/terminal/table.ts';
import { formatTable } from '../../report/terminal/table.ts';
import { printable } from '../../trace/format/name.ts';
import type { CourseCell, CourseRow, CourseVerdict } from './course-table.ts';
import { COURSE_VERDICTS, sumPoints, worstVerdict } from './course-table.ts';

const VERDICT_NAMES: Readonly<Record<CourseVerdict, string>> = {
  holds: 'passed',
  undecided: 'undecided',
  missing: 'missing',
  broken: 'failed',
  unreadable: 'unreadable',
};

/** Formats one line per log or student (verdict mark, points and first remark), followed by the totals. */
export function formatCourse(courseRows: readonly CourseRow[], paint: Paint): readonly string[] {
  const marks: Readonly<Record<CourseVerdict, Cell>> = {
    holds: { text: '✓', paint: paint.good },
    undecided: { text: '–', paint: paint.faint },
    missing: { text: '–', paint: paint.faint },
    broken: { text: '✗', paint: paint.bad },
    unreadable: { text: '✗', paint: paint.bad },
  };
  const testcases = listTestcases(courseRows);
  // The three untitled columns hold the indentation, the verdict mark and the name.
  const header = ['', '', '', 'points', ...testcases].map((text) => ({
    text,
    paint: paint.faint,
    right: true,
  }));
  const rows = courseRows.map(({ student, path, cells }): readonly Cell[] => {
    const [remark] = groupRemarks(cells, ({ text }) => [text]);
    return [
      { text: '' },
      marks[worstVerdict(cells)],
      { text: printable(path ?? student) },
      createShareCell(cells),
      ...(testcases.length > 0 ? cells.map((cell) => createShareCell([cell])) : []),
      { text: printable(remark ?? ''), paint: paint.faint },
    ];
  });
  return [
    ...formatTable(testcases.length > 0 ? [header, ...rows] : rows),
    '',
    `  ${formatTotals(courseRows)}`,
  ];
}

/** Formats the table as CSV, including all remarks. */
export function formatCourseCsv(courseRows: readonly CourseRow[]): string {
  const testcases = listTestcases(courseRows);
  const pathColumn = courseRows.some(({ path }) => path !== undefined) ? ['path'] : [];
  const header = ['student', ...pathColumn, 'points', 'of', 'verdict', ...testcases, 'remarks'];
  const rows = courseRows.map(({ student, path, cells }) => {
    const sum = sumPoints(cells);
    const remarks = groupRemarks(cells, ({ claim, text }) => (claim === undefined ? [text] : [claim, text]));
    return [
      student,
      ...pathColumn.map(() => path ?? ''),
      sum?.earned ?? '',
      sum?.gradable ?? '',
      worstVerdict(cells),
      ...(testcases.length > 0 ? cells.map(({ points }) => points?.earned ?? '') : []),
      remarks.join('; '),
    ].map((value) => (typeof value === 'string' ? printable(value) : value));
  });
  return formatCsv([header, ...rows]);
}

/** Returns the names of the per-testcase columns. There are none if only one testcase is graded. */
function listTestcases([firstRow]: readonly CourseRow[]): readonly string[] {
  return firstRow === undefined || firstRow.cells.length < 2
    ? []
    : firstRow.cells.map(({ testcase }) => testcase);
}

/**
 * Deduplicates the remarks of a row. Each is prefixed with its testcases, unless it applies to all of them.
 * @param getParts returns the parts of a remark to show, which are joined with colons
 */
function groupRemarks(
  cells: readonly CourseCell[],
  getParts: (remark: CourseCell['remarks'][number]) => readonly string[],
): readonly string[] {
  const testcasesByRemark = new Map<string, string[]>();
  for (const { testcase, remarks } of cells)
    for (const remark of remarks) {
      const remarkText = getParts(remark).join(': ');
      testcasesByRemark.set(remarkText, [...(testcasesByRemark.get(remarkText) ?? []), testcase]);
    }
  return [...testcasesByRemark].map(([remarkText, names]) =>
    names.length === cells.length ? remarkText : `${names.join(', ')}: ${remarkText}`,
  );
}

function createShareCell(cells: readonly CourseCell[]): Cell {
  const sum = sumPoints(cells);
  return { text: sum === undefined ? '' : formatShare(sum), right: true };
}

/** Formats a summary such as `4 logs: 1 unreadable, 1 failed, 2 passed; 86 of 120 points`. */
function formatTotals(courseRows: readonly CourseRow[]): string {
  const verdicts = courseRows.map(({ cells }) => worstVerdict(cells));
  const counts = COURSE_VERDICTS.flatMap((verdict) => {
    const rowCount = verdicts.filter((worst) => worst === verdict).length;
    return rowCount === 0 ? [] : [`${rowCount} ${VERDICT_NAMES[verdict]}`];
  });
  const readableCells = courseRows.flatMap(({ cells }) => cells).filter(({ points }) => points !== undefined);
  const { earned = 0, gradable = 0 } = sumPoints(readableCells) ?? {};
  const unit = listTestcases(courseRows).length > 0 ? 'student' : 'log';
  return `${count(courseRows.length, unit)}: ${counts.join(', ')}; ${earned} of ${gradable} points`;
}
