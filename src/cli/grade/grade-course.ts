/** Grades the logs that the students of a course handed in, all for the same testcase. */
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
  readonly logs: readonly CourseLog[];
  readonly lines: readonly CourseRow[];
}

/** The rules that apply to all logs of a course. */
export type GradingRules = Omit<LogGrading, 'subject'>;

/** Grades all logs of a folder as one testcase. Subfolders without a log get a line too. */
export function gradeOneTestcase(folder: LogFolder, testcase: string, rules: GradingRules): GradedCourse {
  const logs = folder.files.flatMap((log) => judgeCourseLog(log, testcase, rules) ?? []);
  if (logs.length === 0)
    throw badInput(`${folder.path}: no log in this folder; allowed: *.log files, or logs in *.txt files`);
  const lines = logs.map((log) => ({
    student:
      findStudentFolder(folder, log.log) ??
      parseDownloadedName(basename(log.log))?.student ??
      parse(log.log).name,
    path: log.log,
    cells: [createCell(testcase, [log])],
  }));
  const studentsWithLog = new Set(lines.map(({ student }) => student));
  const studentsWithoutLog = folder.folders.filter((student) => !studentsWithLog.has(student));
  return {
    logs,
    lines: [
      ...lines,
      ...studentsWithoutLog.map((student) => ({
        student,
        path: join(folder.path, student),
        cells: [createCell(testcase, [])],
      })),
    ],
  };
}

/** The subfolder of the course that holds a log. @returns undefined for a log directly in the folder of the course */
export function findStudentFolder({ path }: LogFolder, log: string): string | undefined {
  const [name, ...rest] = relative(path, log).split(sep);
  return rest.length > 0 ? name : undefined;
}

/**
 * Grades one log. An invalid one becomes a result with the reason, so that the others are still graded.
 * @param lines the part of the log with the run, if it holds several
 * @returns undefined for a text file that is not a log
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
