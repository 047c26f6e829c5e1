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
  /** A log, or a folder with the logs of a course. */
  readonly log: string;
  /** The classic testcase of the log; undefined: taken from the names of files and folders. */
  readonly as: string | undefined;
  /** The number of nodes in the assignment; undefined: that of the classic testcases. */
  readonly nodes: string | undefined;
  readonly strict: boolean;
  readonly format: 'text' | 'json' | 'csv';
  readonly colour: boolean | undefined;
}

const CLASSIC_NODES = '10';
const COURSE_STATUS: Readonly<Record<CourseVerdict, ExitStatus>> = {
  holds: EXIT.holds,
  broken: EXIT.broken,
  undecided: EXIT.undecided,
  missing: EXIT.undecided,
  unreadable: EXIT.badInput,
};
const TESTCASE_NAMES = Object.keys(SUBJECTS).join(', ');

/** Grades the log of another program, or all logs below the folder of a course. */
export async function gradeSubmissions(options: GradeLogOptions): Promise<ExitStatus> {
  const { log, as, strict, format } = options;
  if (as !== undefined && findSubject(as) === undefined)
    throw badUsage(`--as is '${as}'; allowed is one of ${TESTCASE_NAMES}`);
  const assignedNodes = parseInteger(options.nodes ?? CLASSIC_NODES, '--nodes', 1, MAX_GROUP_SIZE);
  const rules = { assignedNodes, strict };
  const folder = openLogFolder(log);
  if (folder === undefined) return gradeSingleLog(options, rules);
  const { logs, lines } =
    as === undefined ? gradeStudents(folder, rules) : gradeOneTestcase(folder, as, rules);
  if (format === 'json') {
    const linesWithoutLog = lines.filter(({ cells }) => cells.every(({ verdict }) => verdict === 'missing'));
    out.line(
      JSON.stringify(
        { as, logs, missing: linesWithoutLog.map(({ student, path }) => path ?? student) },
        undefined,
        2,
      ),
    );
  } else if (format === 'csv') out.write(formatCourseCsv(lines));
  else for (const line of formatCourse(lines, await choosePaint(options.colour))) out.line(line);
  const cells = lines.flatMap((line) => line.cells);
  // With --as, a subfolder without a log may belong to no student, so a missing log does not count.
  return COURSE_STATUS[
    worstVerdict(as === undefined ? cells : cells.filter(({ verdict }) => verdict !== 'missing'))
  ];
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
