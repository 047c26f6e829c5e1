import { basename, relative, resolve } from 'node:path';
import { SUBJECTS } from '../../check/points/subject.ts';
import { compareText } from '../../lib/order.ts';
import { list } from '../../lib/words.ts';
import { badUsage } from '../user-error.ts';
import type { CourseCell, CourseLog } from './course-table.ts';
import { createCell } from './course-table.ts';
import type { LogFolder } from './find-logs.ts';
import type { GradedCourse, GradingRules } from './grade-course.ts';
import { findStudentFolder, judgeCourseLog } from './grade-course.ts';
import { notALogError } from './judge-log.ts';
import { findStudentInPath, findTestcaseInPath } from './log-path.ts';
import type { UnnamedRun } from './unnamed-runs.ts';
import { findRuns, judgeUnnamed, listPossibleTestcases } from './unnamed-runs.ts';

/**
 * Grades a course folder with several testcases per student, producing one row per student. A log's testcase
 * is taken from its path (a "named" log) or, failing that, guessed from its content (an "unnamed" run).
 */
export function gradeStudents(folder: LogFolder, rules: GradingRules): GradedCourse {
  const files = folder.files.map((path): CandidateFile => {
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
  // The assigned testcases are those that anyone named a log after or, failing that, those that runs look
  // like.
  const testcases =
    namedLogs.length > 0
      ? Object.keys(SUBJECTS).filter((testcase) => namedLogs.some(({ log }) => log.as === testcase))
      : listPossibleTestcases(unnamedRuns.map(({ run }) => run));
  if (testcases.length === 0)
    throw badUsage(
      `no log in ${folder.path} is named after its testcase, as read.log or read/dbg.log is; --as chooses one testcase for all`,
    );
  const gradedStudents = listStudents(folder, namedLogs, unnamedRuns).map((student) => {
    const submission = {
      files: files.filter((file) => file.student === student),
      namedLogs: namedLogs.filter((named) => named.student === student).map(({ log }) => log),
      runs: unnamedRuns.filter((unnamed) => unnamed.student === student).map(({ run }) => run),
    };
    const { logs, cells } = gradeSubmission(submission, testcases, folder, rules);
    // A single submission names no student, and is listed under the name of its folder.
    return { logs, row: { student: student === '' ? basename(resolve(folder.path)) : student, cells } };
  });
  return {
    logs: [...new Set([...namedLogs.map(({ log }) => log), ...gradedStudents.flatMap(({ logs }) => logs)])],
    rows: gradedStudents.map(({ row }) => row),
  };
}

/** Everything that one student handed in. */
interface Submission {
  readonly files: readonly CandidateFile[];
  readonly namedLogs: readonly CourseLog[];
  readonly runs: readonly UnnamedRun[];
}

/** Grades each testcase for one student, from a log named after it or else from a run that looks like it. */
function gradeSubmission(
  { files, namedLogs, runs }: Submission,
  testcases: readonly string[],
  folder: LogFolder,
  rules: GradingRules,
): { readonly logs: readonly CourseLog[]; readonly cells: readonly CourseCell[] } {
  const findLogs = (testcase: string): readonly CourseLog[] => {
    const matchingLogs = namedLogs.filter((log) => log.as === testcase);
    if (matchingLogs.length > 0) return matchingLogs;
    const guessedLogs = judgeUnnamed(testcase, runs, testcases, rules);
    return guessedLogs.length > 0 ? guessedLogs : reportInvalidLog(testcase, files);
  };
  const graded = testcases.map((testcase) => ({ testcase, logs: findLogs(testcase) }));
  const context = { folder: folder.path, otherLog: describeOtherLog(runs) };
  return {
    logs: graded.flatMap(({ logs }) => logs),
    cells: graded.map(({ testcase, logs }) => createCell(testcase, logs, context)),
  };
}

/** A candidate log file, with what its path says about it. */
interface CandidateFile {
  readonly path: string;
  /** The path relative to the course folder. */
  readonly name: string;
  /** The testcase named in the path, if any. */
  readonly testcase: string | undefined;
  /** Empty if the path names no student. */
  readonly student: string;
}

/** Lists the students: everyone with a log, plus every subfolder without one. */
function listStudents(
  folder: LogFolder,
  namedLogs: readonly { readonly log: CourseLog; readonly student: string }[],
  unnamedRuns: readonly { readonly run: UnnamedRun; readonly student: string }[],
): readonly string[] {
  const studentsWithLog = new Set(
    (namedLogs.length > 0 ? namedLogs : unnamedRuns).map(({ student }) => student),
  );
  // If no log names a student, this is a single submission, and its subfolders are not students.
  if (studentsWithLog.size === 1 && studentsWithLog.has('')) return [''];
  const logs = [...namedLogs.map(({ log }) => log), ...unnamedRuns.map(({ run }) => run)];
  const foldersWithLog = new Set(logs.map(({ log }) => findStudentFolder(folder, log)));
  const studentsWithRuns = unnamedRuns
    .filter(({ run }) => belongsToStudent(folder, run))
    .map(({ student }) => student);
  const emptyFolders = folder.folders.filter((name) => !foldersWithLog.has(name));
  return [...new Set([...studentsWithLog, ...studentsWithRuns, ...emptyFolders])].sort(compareText);
}

/**
 * Fallback for a testcase with no gradable log: if a file is named after it anyway, reports that file as not
 * a log.
 */
function reportInvalidLog(testcase: string, studentFiles: readonly CandidateFile[]): readonly CourseLog[] {
  const invalidFile = studentFiles.find((file) => file.testcase === testcase);
  return invalidFile === undefined
    ? []
    : [{ log: invalidFile.path, as: testcase, mistake: notALogError(invalidFile.path).message }];
}

/**
 * Whether an unnamed run is a student's submission. Files outside student folders may be unrelated text or
 * the teacher's logs.
 */
function belongsToStudent(folder: LogFolder, { log: path, run }: UnnamedRun): boolean {
  if (findStudentFolder(folder, path) !== undefined) return true;
  const namesStudent = findStudentInPath(relative(folder.path, path)) !== '';
  const isReadable = run !== undefined;
  const isFlatFolder = folder.folders.length === 0;
  return namesStudent && (isReadable || isFlatFolder);
}

/** Says which testcase a student's first unnamed log appears to be for, to help explain a missing log. */
function describeOtherLog(runs: readonly UnnamedRun[]): string | undefined {
  const [firstRun] = runs;
  if (firstRun === undefined) return undefined;
  return `${firstRun.name} is of ${list(listPossibleTestcases(runs.filter(({ log }) => log === firstRun.log)))}`;
}
