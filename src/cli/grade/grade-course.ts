/**
 * Grades a folder of student logs that are all for the same testcase (`grade --log FOLDER --as TESTCASE`).
 */
import { basename, join, parse, relative, sep } from 'node:path';
import { findSubject } from '../../check/points/subject.ts';
import { must } from '../../lib/assert.ts';
import { badInput, UserError } from '../user-error.ts';
import type { CourseLog, CourseRow } from './course-table.ts';
import { createCell } from './course-table.ts';
import type { LogFolder } from './find-logs.ts';
import type { LogGrading, RunLines } from './judge-log.ts';
import { judgeLog } from './judge-log.ts';
import { parseDownloadedName } from './log-path.ts';

export interface GradedCourse {
  /** The detailed result for each log, for JSON output. */
  readonly logs: readonly CourseLog[];
  /** The summary table. */
  readonly rows: readonly CourseRow[];
}

/** The rules that apply to all logs of a course. */
export type GradingRules = Omit<LogGrading, 'subject'>;

/** Grades every log in the folder as `testcase`. A subfolder without a log gets a row marked as missing. */
export function gradeOneTestcase(folder: LogFolder, testcase: string, rules: GradingRules): GradedCourse {
  const logs = folder.files.flatMap((path) => judgeCourseLog(path, testcase, rules) ?? []);
  if (logs.length === 0)
    throw badInput(`${folder.path}: no log in this folder; allowed: *.log files, or logs in *.txt files`);
  const rows = logs.map((result) => {
    const { log: path } = result;
    const student =
      findStudentFolder(folder, path) ?? parseDownloadedName(basename(path))?.student ?? parse(path).name;
    return { student, path, cells: [createCell(testcase, [result])] };
  });
  const studentsWithLog = new Set(rows.map(({ student }) => student));
  const studentsWithoutLog = folder.folders.filter((student) => !studentsWithLog.has(student));
  return {
    logs,
    rows: [
      ...rows,
      ...studentsWithoutLog.map((student) => ({
        student,
        path: join(folder.path, student),
        cells: [createCell(testcase, [])],
      })),
    ],
  };
}

/**
 * Returns the top-level subfolder that contains the log, or `undefined` if it is directly in the course
 * folder.
 */
export function findStudentFolder({ path }: LogFolder, logPath: string): string | undefined {
  const [name, ...rest] = relative(path, logPath).split(sep);
  return rest.length > 0 ? name : undefined;
}

/**
 * Grades one log. Errors are returned in the result instead of thrown, so that the other logs are still
 * graded.
 * @param lines the line range of the run to grade, if the log contains several runs
 * @returns `undefined` for a `.txt` file that is not a log
 */
export function judgeCourseLog(
  log: string,
  testcase: string,
  rules: GradingRules,
  lines?: RunLines,
): CourseLog | undefined {
  try {
    return {
      log,
      as: testcase,
      ...judgeLog(log, { ...rules, subject: must(findSubject(testcase), testcase) }, lines),
    };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return /\.txt$/i.test(log) ? undefined : { log, as: testcase, mistake: error.message };
  }
}
