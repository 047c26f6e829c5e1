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
  const { log, as: testcase, strict, format } = options;
  if (testcase !== undefined && findSubject(testcase) === undefined)
    throw badUsage(`--as is '${testcase}'; allowed is one of ${TESTCASE_NAMES}`);
  const assignedNodes = parseInteger(options.nodes ?? DEFAULT_NODE_COUNT, '--nodes', 1, MAX_GROUP_SIZE);
  const rules = { assignedNodes, strict };
  const folder = openLogFolder(log);
  if (folder === undefined) return gradeSingleLog(options, rules);
  const { logs, rows } =
    testcase === undefined ? gradeStudents(folder, rules) : gradeOneTestcase(folder, testcase, rules);
  if (format === 'json') {
    const rowsWithoutLog = rows.filter(({ cells }) => cells.every(({ verdict }) => verdict === 'missing'));
    const missing = rowsWithoutLog.map(({ student, path }) => path ?? student);
    out.line(JSON.stringify({ as: testcase, logs, missing }, undefined, 2));
  } else if (format === 'csv') out.write(formatCourseCsv(rows));
  else for (const line of formatCourse(rows, await choosePaint(options.colour))) out.line(line);
  const cells = rows.flatMap((row) => row.cells);
  // With --as, a subfolder without a log may not belong to a student, so missing logs do not affect the exit
  // status.
  const countedCells = testcase === undefined ? cells : cells.filter(({ verdict }) => verdict !== 'missing');
  return EXIT_STATUS_BY_VERDICT[worstVerdict(countedCells)];
}

async function gradeSingleLog(
  { log, as: testcase = findTestcaseInPath(log), format, colour }: GradeLogOptions,
  rules: Omit<LogGrading, 'subject'>,
): Promise<ExitStatus> {
  const subject = testcase === undefined ? undefined : findSubject(testcase);
  if (testcase === undefined || subject === undefined)
    throw badUsage(`${log}: no testcase in its name; choose one with --as: ${TESTCASE_NAMES}`);
  const judged = judgeLog(log, { ...rules, subject });
  const { verdict, records: recordCount, unknown: unknownCount, remarks, points } = judged;
  if (format === 'json') {
    const json = { log, as: testcase, verdict, unknown: unknownCount, remarks, points };
    out.line(JSON.stringify(json, undefined, 2));
  } else if (format === 'csv') {
    const cell = createCell(testcase, [{ log, as: testcase, ...judged }]);
    out.write(formatCourseCsv([{ student: parse(log).name, path: log, cells: [cell] }]));
  } else {
    const paint = await choosePaint(colour);
    const unknownLines = unknownCount === 0 ? '' : `, ${count(unknownCount, 'line')} not understood`;
    out.line(`${paint.strong(log)}  graded as ${testcase}: ${count(recordCount, 'record')}${unknownLines}`);
    for (const line of formatPoints(points, paint)) out.line(line);
    out.line(`  ${verdict}: ${formatTotal(points)}`);
    for (const remark of remarks) out.line(`  ${remark}`);
  }
  return EXIT[verdict];
}
