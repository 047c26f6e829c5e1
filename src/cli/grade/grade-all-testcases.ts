/**
 * Implements `grade --log FOLDER` without `--as`: each student hands in logs for several testcases.
 *
 *     ann/read.log     a "named" log: its path names the testcase
 *     bob-update.txt   also named; the rest of the file name is the student
 *     cleo/dbg.log     holds "unnamed" runs, whose testcases are guessed from their content
 */
import { basename, relative, resolve } from 'node:path';
import { compareText } from '../../base/lib/order.ts';
import { joinWithAnd, joinWithOr } from '../../base/lib/words.ts';
import { badUsage } from '../../base/os/user-error.ts';
import { TESTCASE_KIND_BY_FILE_NAME } from '../../store/classic/points/subject.ts';
import type { GradedCourse, TestcaseResult } from './course-table.ts';
import { createMissingResult, createResult, createUnreadableResult } from './course-table.ts';
import { findStudentFolder, type LogFolder } from './find-logs.ts';
import { type GradingRules, type LogResult, toUnreadableLog, tryGradeLog } from './grade-log.ts';
import { findStudentInPath, findTestcaseInPath, NO_STUDENT } from './log-path.ts';
import { notALogError } from './read-log-file.ts';
import { findRuns, gradeUnnamedRuns, listCandidateTestcases, type UnnamedRun } from './unnamed-runs.ts';

interface SubmittedFile {
  readonly path: string;
  readonly student: string;
  /** The testcase named in the path, if any. */
  readonly testcase: string | undefined;
  /** Set if the file is a named log. */
  readonly namedLog: LogResult | undefined;
  readonly unnamedRuns: readonly UnnamedRun[];
}

/** Returns one row per student. */
export function gradeAllTestcases(folder: LogFolder, rules: GradingRules): GradedCourse {
  const files = folder.files.map((path) => readSubmittedFile(path, folder, rules));
  const namedLogs = files.flatMap(({ namedLog }) => namedLog ?? []);
  // The assigned testcases are those that anyone named a log after or, failing that, those that were guessed.
  const testcases =
    namedLogs.length > 0
      ? Object.keys(TESTCASE_KIND_BY_FILE_NAME).filter((testcase) =>
          namedLogs.some((log) => log.testcase === testcase),
        )
      : listCandidateTestcases(files.flatMap(({ unnamedRuns }) => unnamedRuns));
  if (testcases.length === 0)
    throw badUsage(
      `no log in ${folder.path} is named after its testcase, as read.log or read/dbg.log is; --as chooses one testcase for all`,
    );
  const allLogs = new Set(namedLogs);
  const rows = listStudents(folder, files).map((student) => {
    const ownFiles = files.filter((file) => file.student === student);
    const results = testcases.map((testcase) => {
      const logs = findLogs(testcase, ownFiles, testcases, rules);
      for (const log of logs) allLogs.add(log);
      return summarizeLogs(testcase, logs, ownFiles, folder);
    });
    return { student: student === NO_STUDENT ? basename(resolve(folder.path)) : student, results };
  });
  return { logs: [...allLogs], rows };
}

function readSubmittedFile(path: string, folder: LogFolder, rules: GradingRules): SubmittedFile {
  const relativePath = relative(folder.path, path);
  const testcase = findTestcaseInPath(relativePath);
  return {
    path,
    student: findStudentInPath(relativePath, testcase),
    testcase,
    namedLog: testcase === undefined ? undefined : tryGradeLog({ path, testcase }, rules),
    unnamedRuns: testcase === undefined ? findRuns(path, relativePath) : [],
  };
}

/** Returns a student's logs for a testcase: the named ones or else an unnamed run that looks like it. */
function findLogs(
  testcase: string,
  studentFiles: readonly SubmittedFile[],
  assignedTestcases: readonly string[],
  rules: GradingRules,
): readonly LogResult[] {
  const namedFiles = studentFiles.filter((file) => file.testcase === testcase);
  const namedLogs = namedFiles.flatMap(({ namedLog }) => namedLog ?? []);
  if (namedLogs.length > 0) return namedLogs;
  const runs = studentFiles.flatMap(({ unnamedRuns }) => unnamedRuns);
  const guessedLog = gradeUnnamedRuns(testcase, runs, assignedTestcases, rules);
  if (guessedLog !== undefined) return [guessedLog];
  // A file such as `read.txt` that is not a log explains more than "no log" would.
  return namedFiles.slice(0, 1).map(({ path }) => toUnreadableLog({ path, testcase }, notALogError(path)));
}

/** Turns a student's logs for a testcase, of which there should be exactly one, into a result. */
function summarizeLogs(
  testcase: string,
  logs: readonly LogResult[],
  studentFiles: readonly SubmittedFile[],
  folder: LogFolder,
): TestcaseResult {
  const [log] = logs;
  if (log === undefined) return createMissingResult(testcase, describeUnnamedLog(studentFiles));
  if (logs.length === 1) return createResult(log);
  // Remarks are sent to students, so their paths are relative to the course folder.
  const paths = logs.map(({ path }) => relative(folder.path, path));
  return createUnreadableResult(testcase, `${joinWithAnd(paths)}: keep only one of these logs`);
}

/** Says which testcases a student's first unnamed log appears to be for, to help explain a missing log. */
function describeUnnamedLog(studentFiles: readonly SubmittedFile[]): string | undefined {
  const runs = studentFiles.find(({ unnamedRuns }) => unnamedRuns.length > 0)?.unnamedRuns ?? [];
  const guesses = new Set(runs.map(({ candidates }) => joinWithOr(candidates)));
  return runs[0] && `${runs[0].relativePath} is a log of ${[...guesses].join(' and of ')}`;
}

/** Lists the students: everyone with a log, plus every subfolder without one. */
function listStudents(folder: LogFolder, files: readonly SubmittedFile[]): readonly string[] {
  const namedFiles = files.filter(({ namedLog }) => namedLog !== undefined);
  const unnamedFiles = files.filter(({ unnamedRuns }) => unnamedRuns.length > 0);
  // Next to named logs, an unnamed one may be unrelated text or the teacher's, so it needs a closer look.
  const certainFiles = namedFiles.length > 0 ? namedFiles : unnamedFiles;
  // If no path names a student, this is a single submission, and its subfolders are not students.
  if (certainFiles.every(({ student }) => student === NO_STUDENT)) return [NO_STUDENT];
  const likelyFiles = unnamedFiles.filter((file) => looksLikeSubmission(file, folder));
  const students = [...certainFiles, ...likelyFiles].map(({ student }) => student);
  const foldersWithLog = [...namedFiles, ...unnamedFiles].map(({ path }) => findStudentFolder(folder, path));
  const foldersWithoutLog = folder.subfolders.filter((name) => !foldersWithLog.includes(name));
  return [...new Set([...students, ...foldersWithoutLog])].sort(compareText);
}

/** Whether a file whose path names no testcase was probably handed in by a student. */
function looksLikeSubmission({ path, student, unnamedRuns }: SubmittedFile, folder: LogFolder): boolean {
  if (findStudentFolder(folder, path) !== undefined) return true;
  // If students have folders, a file outside them only counts if it can be read as a log.
  const isReadable = unnamedRuns.some(({ lines }) => lines !== undefined);
  return student !== NO_STUDENT && (isReadable || folder.subfolders.length === 0);
}
