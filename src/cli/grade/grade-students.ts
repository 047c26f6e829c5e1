import { basename, relative, resolve } from 'node:path';
import { SUBJECTS } from '../../check/points/subject.ts';
import { compareText } from '../../lib/order.ts';
import { list } from '../../lib/words.ts';
import { badUsage } from '../user-error.ts';
import type { CourseLog } from './course-table.ts';
import { createCell } from './course-table.ts';
import type { LogFolder } from './find-logs.ts';
import type { GradedCourse, GradingRules } from './grade-course.ts';
import { findStudentFolder, judgeCourseLog } from './grade-course.ts';
import { notALogError } from './judge-log.ts';
import { findStudentInPath, findTestcaseInPath } from './log-path.ts';
import type { UnnamedRun } from './unnamed-runs.ts';
import { findRuns, judgeUnnamed, listPossibleTestcases } from './unnamed-runs.ts';

/** Grades a course with several testcases. These are found by the names of logs, or else by their content. */
export function gradeStudents(folder: LogFolder, rules: GradingRules): GradedCourse {
  const files = folder.files.map((path): NamedFile => {
    const name = relative(folder.path, path);
    const testcase = findTestcaseInPath(name);
    return { path, name, testcase, student: findStudentInPath(name, testcase) };
  });
  const namedLogs = files.flatMap(({ path, testcase, student }) => {
    const gradedLog = testcase === undefined ? undefined : judgeCourseLog(path, testcase, rules);
    return gradedLog === undefined ? [] : [{ log: gradedLog, student }];
  });
  const unnamedRuns = files.flatMap(({ path, name, testcase, student }) =>
    testcase === undefined ? findRuns(path, name).map((run) => ({ run, student })) : [],
  );
  const testcases =
    namedLogs.length > 0
      ? Object.keys(SUBJECTS).filter((testcase) => namedLogs.some(({ log }) => log.as === testcase))
      : listPossibleTestcases(unnamedRuns.map(({ run }) => run));
  if (testcases.length === 0)
    throw badUsage(
      `no log in ${folder.path} is named after its testcase, as read.log or read/dbg.log is; --as chooses one testcase for all`,
    );
  const graded = listStudents(folder, namedLogs, unnamedRuns).map((student) => {
    const ownLogs = namedLogs.filter((named) => named.student === student).map(({ log }) => log);
    const runs = unnamedRuns.filter((unnamed) => unnamed.student === student).map(({ run }) => run);
    const ownFiles = files.filter((file) => file.student === student);
    const gradedTestcases = testcases.map((testcase) => {
      const matchingLogs = ownLogs.filter((log) => log.as === testcase);
      if (matchingLogs.length > 0) return { testcase, logs: matchingLogs };
      const guessedLogs = judgeUnnamed(testcase, runs, testcases, rules);
      return { testcase, logs: guessedLogs.length > 0 ? guessedLogs : reportInvalidLog(testcase, ownFiles) };
    });
    const cells = gradedTestcases.map(({ testcase, logs }) =>
      createCell(testcase, logs, { folder: folder.path, otherLog: describeOtherLog(runs) }),
    );
    return {
      logs: gradedTestcases.flatMap(({ logs }) => logs),
      line: { student: student === '' ? basename(resolve(folder.path)) : student, cells },
    };
  });
  return {
    logs: [...new Set([...namedLogs.map(({ log }) => log), ...graded.flatMap(({ logs }) => logs)])],
    lines: graded.map(({ line }) => line),
  };
}

interface NamedFile {
  readonly path: string;
  /** The path below the folder of the course. */
  readonly name: string;
  /** The testcase that the name contains. */
  readonly testcase: string | undefined;
  readonly student: string;
}

/** All students with a log, and all folders without one. */
function listStudents(
  folder: LogFolder,
  namedLogs: readonly { readonly log: CourseLog; readonly student: string }[],
  unnamedRuns: readonly { readonly run: UnnamedRun; readonly student: string }[],
): readonly string[] {
  const studentsWithLog = new Set(
    (namedLogs.length > 0 ? namedLogs : unnamedRuns).map(({ student }) => student),
  );
  // If all logs are directly in the folder, as those of a single program, its subfolders are not students.
  if (studentsWithLog.size === 1 && studentsWithLog.has('')) return [''];
  const logs = [...namedLogs.map(({ log }) => log), ...unnamedRuns.map(({ run }) => run)];
  const foldersWithLog = new Set(logs.map(({ log }) => findStudentFolder(folder, log)));
  const studentsWithRuns = unnamedRuns
    .filter(({ run }) => belongsToStudent(folder, run))
    .map(({ student }) => student);
  const emptyFolders = folder.folders.filter((name) => !foldersWithLog.has(name));
  return [...new Set([...studentsWithLog, ...studentsWithRuns, ...emptyFolders])].sort(compareText);
}

/** A text file without records is reported as an invalid log only if its testcase has no other. */
function reportInvalidLog(testcase: string, ownFiles: readonly NamedFile[]): readonly CourseLog[] {
  const invalidFile = ownFiles.find((file) => file.testcase === testcase);
  return invalidFile === undefined
    ? []
    : [{ log: invalidFile.path, as: testcase, mistake: notALogError(invalidFile.path).message }];
}

/** Whether a run belongs to a student. Outside the folders of students there may be other text files, and logs of the teacher. */
function belongsToStudent(folder: LogFolder, { log, run }: UnnamedRun): boolean {
  if (findStudentFolder(folder, log) !== undefined) return true;
  return (
    findStudentInPath(relative(folder.path, log)) !== '' && (run !== undefined || folder.folders.length === 0)
  );
}

/** Describes another log of a student, for the remark on a missing one. */
function describeOtherLog(runs: readonly UnnamedRun[]): string | undefined {
  const [firstRun] = runs;
  if (firstRun === undefined) return undefined;
  return `${firstRun.name} is of ${list(listPossibleTestcases(runs.filter(({ log }) => log === firstRun.log)))}`;
}
