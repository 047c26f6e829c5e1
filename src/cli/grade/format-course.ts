/** Formats the grades of a course, for a terminal and as CSV. */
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

/** Formats a line for each log or student with mark, points and first remark, and a line with the totals. */
export function formatCourse(lines: readonly CourseRow[], paint: Paint): readonly string[] {
  const marks: Readonly<Record<CourseVerdict, Cell>> = {
    holds: { text: '✓', paint: paint.good },
    undecided: { text: '–', paint: paint.faint },
    missing: { text: '–', paint: paint.faint },
    broken: { text: '✗', paint: paint.bad },
    unreadable: { text: '✗', paint: paint.bad },
  };
  const testcases = listTestcases(lines);
  const head = ['', '', '', 'points', ...testcases].map((text) => ({
    text,
    paint: paint.faint,
    right: true,
  }));
  const rows = lines.map(({ student, path, cells }): readonly Cell[] => {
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
  return [...formatTable(testcases.length > 0 ? [head, ...rows] : rows), '', `  ${formatSums(lines)}`];
}

/** Formats the lines as a table for spreadsheets, with all remarks. */
export function formatCourseCsv(lines: readonly CourseRow[]): string {
  const testcases = listTestcases(lines);
  const paths = lines.some(({ path }) => path !== undefined) ? ['path'] : [];
  const head = ['student', ...paths, 'points', 'of', 'verdict', ...testcases, 'remarks'];
  const rows = lines.map(({ student, path, cells }) => {
    const sum = sumPoints(cells);
    const remarks = groupRemarks(cells, ({ claim, text }) => (claim === undefined ? [text] : [claim, text]));
    return [
      student,
      ...paths.map(() => path ?? ''),
      sum?.earned ?? '',
      sum?.gradable ?? '',
      worstVerdict(cells),
      ...(testcases.length > 0 ? cells.map(({ points }) => points?.earned ?? '') : []),
      remarks.join('; '),
    ].map((value) => (typeof value === 'string' ? printable(value) : value));
  });
  return formatCsv([head, ...rows]);
}

/** The names of the testcases, if each line has several. */
function listTestcases([line]: readonly CourseRow[]): readonly string[] {
  return line === undefined || line.cells.length < 2 ? [] : line.cells.map(({ testcase }) => testcase);
}

/** Lists each remark once, with the testcases that it concerns unless it concerns all. */
function groupRemarks(
  cells: readonly CourseCell[],
  getParts: (remark: CourseCell['remarks'][number]) => readonly string[],
): readonly string[] {
  const testcases = new Map<string, string[]>();
  for (const { testcase, remarks } of cells)
    for (const remark of remarks) {
      const remarkText = getParts(remark).join(': ');
      testcases.set(remarkText, [...(testcases.get(remarkText) ?? []), testcase]);
    }
  return [...testcases].map(([remarkText, names]) =>
    names.length === cells.length ? remarkText : `${names.join(', ')}: ${remarkText}`,
  );
}

function createShareCell(cells: readonly CourseCell[]): Cell {
  const sum = sumPoints(cells);
  return { text: sum === undefined ? '' : formatShare(sum), right: true };
}

/** `4 logs: 1 unreadable, 1 failed, 2 passed; 86 of 120 points` */
function formatSums(lines: readonly CourseRow[]): string {
  const verdicts = lines.map(({ cells }) => worstVerdict(cells));
  const counts = COURSE_VERDICTS.flatMap((verdict) => {
    const lineCount = verdicts.filter((worst) => worst === verdict).length;
    return lineCount === 0 ? [] : [`${lineCount} ${VERDICT_NAMES[verdict]}`];
  });
  const readable = lines.flatMap(({ cells }) => cells).filter(({ points }) => points !== undefined);
  const { earned = 0, gradable = 0 } = sumPoints(readable) ?? {};
  const unit = listTestcases(lines).length > 0 ? 'student' : 'log';
  return `${count(lines.length, unit)}: ${counts.join(', ')}; ${earned} of ${gradable} points`;
}
