/** Implements `grade --log FOLDER --as TESTCASE`: all logs in the folder are for the same testcase. */
import { basename, join, parse } from 'node:path';
import { badInput } from '../../base/os/user-error.ts';
import { createMissingResult, createResult, type GradedCourse } from './course-table.ts';
import { findStudentFolder, type LogFolder } from './find-logs.ts';
import { type GradingRules, tryGradeLog } from './grade-log.ts';
import { parseDownloadedName } from './log-path.ts';

/** Returns one row per log, followed by one row, marked as missing, per subfolder without a log. */
export function gradeOneTestcase(folder: LogFolder, testcase: string, rules: GradingRules): GradedCourse {
  const logs = folder.files.flatMap((path) => tryGradeLog({ path, testcase }, rules) ?? []);
  if (logs.length === 0)
    throw badInput(`${folder.path}: no log in this folder; allowed: *.log files, or logs in *.txt files`);
  const rows = logs.map((log) => {
    const { path } = log;
    const student =
      findStudentFolder(folder, path) ?? parseDownloadedName(basename(path))?.student ?? parse(path).name;
    return { student, path, results: [createResult(log)] };
  });
  const studentsWithLog = new Set(rows.map(({ student }) => student));
  const missingRows = folder.subfolders
    .filter((student) => !studentsWithLog.has(student))
    .map((student) => ({
      student,
      path: join(folder.path, student),
      results: [createMissingResult(testcase)],
    }));
  return { logs, rows: [...rows, ...missingRows] };
}
