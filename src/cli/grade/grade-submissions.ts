/** Implements `grade --log`: grades the log of a student's program (`dbg.log`), or a folder of such logs. */

import { existsSync, statSync } from 'node:fs';
import { parse } from 'node:path';
import { formatCount } from '../../base/lib/words.ts';
import { EXIT, EXIT_BY_VERDICT, type ExitStatus } from '../../base/os/exit-status.ts';
import { missingFileError } from '../../base/os/missing-file.ts';
import { parseInteger } from '../../base/os/parse-number.ts';
import { badUsage } from '../../base/os/user-error.ts';
import type { Paint } from '../../runner/report/terminal/paint.ts';
import { formatPointsTable, formatTotal } from '../../runner/report/terminal/points.ts';
import { VERDICT_NAMES } from '../../runner/run/verdict.ts';
import { sanitize } from '../../sim/trace/format/name.ts';
import { MAX_GROUP_SIZE } from '../../store/classic/conf/testcase.ts';
import { findTestcaseKind, TESTCASE_KIND_BY_FILE_NAME } from '../../store/classic/points/subject.ts';
import { out } from '../output.ts';
import { choosePaint } from '../paint.ts';
import { createResult, type GradedCourse, worstVerdict } from './course-table.ts';
import { openLogFolder } from './find-logs.ts';
import { formatCourse, formatCourseCsv } from './format-course.ts';
import { gradeAllTestcases } from './grade-all-testcases.ts';
import { type GradedLog, type GradingRules, gradeLog, type LogResult } from './grade-log.ts';
import { gradeOneTestcase } from './grade-one-testcase.ts';
import { findTestcaseInPath } from './log-path.ts';
import { findRuns, listCandidateTestcases } from './unnamed-runs.ts';

export interface SubmissionOptions extends Pick<GradingRules, 'strict'> {
  /** A log file, or a folder of student logs. */
  readonly path: string;
  /** The value of `--as`. If `undefined`, the testcase is inferred from file and folder names. */
  readonly testcase: string | undefined;
  /** The value of `--nodes`: how many nodes the assignment requires. */
  readonly nodes: string | undefined;
  readonly format: 'text' | 'json' | 'csv';
  readonly color: boolean | undefined;
}

const DEFAULT_NODE_COUNT = '10';
const EXIT_BY_COURSE_VERDICT = { ...EXIT_BY_VERDICT, missing: EXIT.undecided, unreadable: EXIT.badInput };
const TESTCASE_NAMES = Object.keys(TESTCASE_KIND_BY_FILE_NAME).join(', ');

export async function gradeSubmissions(options: SubmissionOptions): Promise<ExitStatus> {
  const { path, testcase, nodes = DEFAULT_NODE_COUNT, strict, format } = options;
  if (testcase !== undefined && findTestcaseKind(testcase) === undefined)
    throw badUsage(`--as is '${testcase}'; allowed: ${TESTCASE_NAMES}`);
  const rules = { requiredNodeCount: parseInteger(nodes, '--nodes', 1, MAX_GROUP_SIZE), strict };
  const folder = openLogFolder(path);
  if (folder === undefined) return gradeSingleLog(options, rules);

  const course =
    testcase === undefined ? gradeAllTestcases(folder, rules) : gradeOneTestcase(folder, testcase, rules);
  if (format === 'json') out.json(toCourseJson(course, testcase));
  else if (format === 'csv') out.write(formatCourseCsv(course.rows));
  else
    out.lines([
      `the logs in ${sanitize(path)}`,
      ...formatCourse(course.rows, await choosePaint(options.color)),
    ]);
  // With --as, a subfolder without a log may not be a student's, so it does not affect the exit status.
  const countedResults = course.rows
    .flatMap(({ results }) => results)
    .filter(({ verdict }) => testcase === undefined || verdict !== 'missing');
  return EXIT_BY_COURSE_VERDICT[worstVerdict(countedResults)];
}

async function gradeSingleLog(options: SubmissionOptions, rules: GradingRules): Promise<ExitStatus> {
  const { path, testcase = findTestcaseInPath(path) ?? findTestcaseInLog(path), format } = options;
  if (testcase === undefined && path !== '-' && !existsSync(path))
    throw missingFileError(path, 'a dbg.log, or a folder of logs');
  if (testcase === undefined)
    throw badUsage(
      `${path}: no testcase in its name, and its records fit none or several; choose one with --as: ${TESTCASE_NAMES}`,
    );
  const log = gradeLog({ path, testcase }, rules);
  const { verdict, unparsedLineCount, remarks, points } = log;
  if (format === 'json')
    out.json({ log: path, as: testcase, verdict, unknown: unparsedLineCount, remarks, points });
  else if (format === 'csv')
    out.write(formatCourseCsv([{ student: parse(path).name, path, results: [createResult(log)] }]));
  else out.lines(formatLog(log, await choosePaint(options.color)));
  return EXIT_BY_VERDICT[verdict];
}

/** A pipe can be read only once. */
function findTestcaseInLog(path: string): string | undefined {
  const [only, other] =
    existsSync(path) && statSync(path).isFile() ? listCandidateTestcases(findRuns(path, path)) : [];
  return other === undefined ? only : undefined;
}

function formatLog(log: GradedLog, paint: Paint): readonly string[] {
  const { path, testcase, verdict, recordCount, unparsedLineCount, remarks, points } = log;
  const unparsed =
    unparsedLineCount === 0 ? '' : `, ${formatCount(unparsedLineCount, 'line')} not understood`;
  return [
    `${paint.strong(path)}  graded as ${testcase}: ${formatCount(recordCount, 'record')}${unparsed}`,
    ...formatPointsTable(points, paint),
    `  ${VERDICT_NAMES[verdict]}: ${formatTotal(points)}`,
    ...remarks.map((remark) => `  ${remark}`),
  ];
}

function toCourseJson({ logs, rows }: GradedCourse, testcase: string | undefined): object {
  const rowsWithoutLog = rows.filter(({ results }) => results.every(({ verdict }) => verdict === 'missing'));
  const missing = rowsWithoutLog.map(({ student, path }) => path ?? student);
  return { as: testcase, logs: logs.map(toLogJson), missing };
}

/** Renames the fields to those of the released `--json` format. */
function toLogJson(log: LogResult): object {
  const identity = { log: log.path, as: log.testcase };
  if ('error' in log) return { ...identity, mistake: log.error };
  const { verdict, points, recordCount, unparsedLineCount, remarks } = log;
  return { ...identity, verdict, points, records: recordCount, unknown: unparsedLineCount, remarks };
}
