import { parse } from 'node:path';
import { findSubject, SUBJECTS } from '../../check/points/subject.ts';
import { count } from '../../lib/words.ts';
import { formatPoints, formatTotal } from '../../report/terminal/points.ts';
import { MAX_GROUP_SIZE } from '../../scenario/classic/testcase.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { out } from '../output.ts';
import { choosePaint } from '../paint.ts';
import { parseInteger } from '../parse-number.ts';
import { badUsage } from '../user-error.ts';
import type { CourseVerdict } from './course-table.ts';
import { createCell, worstVerdict } from './course-table.ts';
import { openLogFolder } from './find-logs.ts';
import { formatCourse, formatCourseCsv } from './format-course.ts';
import { gradeOneTestcase } from './grade-course.ts';
import { gradeStudents } from './grade-students.ts';
import type { LogGrading } from './judge-log.ts';
import { judgeLog } from './judge-log.ts';
import { findTestcaseInPath } from './log-path.ts';

export interface GradeLogOptions {
  /** A log file, or a folder of student logs. */
  readonly log: string;
  /** The classic testcase to grade against. If `undefined`, it is inferred from file and folder names. */
  readonly as: string | undefined;
  /** The number of nodes that the assignment requires. Default: `DEFAULT_NODE_COUNT`. */
  readonly nodes: string | undefined;
  readonly strict: boolean;
  readonly format: 'text' | 'json' | 'csv';
  readonly colour: boolean | undefined;
}

const DEFAULT_NODE_COUNT = '10';
const EXIT_STATUS_BY_VERDICT: Readonly<Record<CourseVerdict, ExitStatus>> = {
  holds: EXIT.holds,
  broken: EXIT.broken,
  undecided: EXIT.undecided,
  missing: EXIT.undecided,
  unreadable: EXIT.badInput,
};
const TESTCASE_NAMES = Object.keys(SUBJECTS).join(', ');

/**
 * Implements `grade --log`: grades a `dbg.log` written by another program, or a whole folder of student logs.
 */
export async function gradeSubmissions(options: GradeLogOptions): Promise<ExitStatus> {
  const { log, as, strict, format } = options;
  if (as !== undefined && findSubject(as) === undefined)
    throw badUsage(`--as is '${as}'; allowed is one of ${TESTCASE_NAMES}`);
  const assignedNodes = parseInteger(options.nodes ?? DEFAULT_NODE_COUNT, '--nodes', 1, MAX_GROUP_SIZE);
  const rules = { assignedNodes, strict };
  const folder = openLogFolder(log);
  if (folder === undefined) return gradeSingleLog(options, rules);
  const { logs, rows } =
    as === undefined ? gradeStudents(folder, rules) : gradeOneTestcase(folder, as, rules);
  if (format === 'json') {
    const rowsWithoutLog = rows.filter(({ cells }) => cells.every(({ verdict }) => verdict === 'missing'));
    out.line(
      JSON.stringify(
        { as, logs, missing: rowsWithoutLog.map(({ student, path }) => path ?? student) },
        undefined,
        2,
      ),
    );
  } else if (format === 'csv') out.write(formatCourseCsv(rows));
  else for (const line of formatCourse(rows, await choosePaint(options.colour))) out.line(line);
  const cells = rows.flatMap((row) => row.cells);
  // With --as, a subfolder without a log may not belong to a student, so missing logs do not affect the exit
  // status.
  const countedCells = as === undefined ? cells : cells.filter(({ verdict }) => verdict !== 'missing');
  return EXIT_STATUS_BY_VERDICT[worstVerdict(countedCells)];
}

async function gradeSingleLog(
  { log, as = findTestcaseInPath(log), format, colour }: GradeLogOptions,
  rules: Omit<LogGrading, 'subject'>,
): Promise<ExitStatus> {
  const subject = as === undefined ? undefined : findSubject(as);
  if (as === undefined || subject === undefined)
    throw badUsage(`${log}: no testcase in its name; choose one with --as: ${TESTCASE_NAMES}`);
  const judged = judgeLog(log, { ...rules, subject });
  const { verdict, records, unknown, remarks, points } = judged;
  if (format === 'json')
    out.line(JSON.stringify({ log, as, verdict, unknown, remarks, points }, undefined, 2));
  else if (format === 'csv')
    out.write(
      formatCourseCsv([
        { student: parse(log).name, path: log, cells: [createCell(as, [{ log, as, ...judged }])] },
      ]),
    );
  else {
    const paint = await choosePaint(colour);
    const unknownLines = unknown === 0 ? '' : `, ${count(unknown, 'line')} not understood`;
    out.line(`${paint.strong(log)}  graded as ${as}: ${count(records, 'record')}${unknownLines}`);
    for (const line of formatPoints(points, paint)) out.line(line);
    out.line(`  ${verdict}: ${formatTotal(points)}`);
    for (const remark of remarks) out.line(`  ${remark}`);
  }
  return EXIT[verdict];
}
