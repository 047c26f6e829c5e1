/** Implements `grade FOLDER…` for solutions of the course; see docs/guide/course.md. */

import { join, resolve } from 'node:path';
import { EXIT, type ExitStatus, getWorstStatus } from '../../base/os/exit-status.ts';
import { writeFile } from '../../base/os/make-folder.ts';
import { checkOutputFile } from '../../base/os/output-file.ts';
import { runInOrder } from '../../base/os/run-in-order.ts';
import { badInput, badUsage, UserError } from '../../base/os/user-error.ts';
import { err, out } from '../../cli/output.ts';
import { choosePaint } from '../../cli/paint.ts';
import { ProgressLine } from '../../cli/progress-line.ts';
import { EXAMPLES_FOLDER, relativeToCwd } from '../../runner/open/examples.ts';
import type { Loader } from '../../runner/open/load.ts';
import { CLASSIC_EXTENSIONS } from '../../runner/open/parse/testcase.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import { shareWorkers } from '../../runner/search/pool/share-workers.ts';
import { createPool, LostWorkerError } from '../../runner/search/pool/worker-pool.ts';
import { sanitize } from '../../sim/trace/format/name.ts';
import { describeCompiler } from '../solution/compiler.ts';
import { findConfinementObstacle } from '../solution/confinement.ts';
import { ClassReports } from './class-reports.ts';
import { noteEqualFiles } from './equal-files.ts';
import { formatGradescope } from './format-gradescope.ts';
import { formatCsvHeader, formatSolution, formatSolutionCsv, formatTotal } from './format-solutions.ts';
import {
  createUngraded,
  type GradedSolution,
  getAssignment,
  gradeSolution,
  type Student,
} from './grade-solution.ts';
import { findHandout, type Handout } from './handout.ts';
import type { Scoring, SolutionWorker } from './solution-tasks.ts';
import { openSubmission } from './submission.ts';

export interface SolutionOptions {
  readonly loader: Loader;
  /** Folders and zip files. Several are a class. */
  readonly paths: readonly string[];
  /** If empty, each submission gets the testcases of the assignments that it has. */
  readonly testcasePaths: readonly string[];
  readonly scoring: Scoring;
  readonly handoutPath: string | undefined;
  readonly gradescopePath: string | undefined;
  readonly allowsUnconfined: boolean;
  readonly workerCount: number;
  readonly outFolder: string;
  readonly format: 'text' | 'json' | 'csv';
  readonly color: boolean | undefined;
}

const CLASSIC_NAMES = 'singlefailure multifailure msgdropsinglefailure create delete read update'.split(' ');

export async function gradeSolutions(options: SolutionOptions): Promise<ExitStatus> {
  const { scoring, handoutPath, gradescopePath, format } = options;
  const testcases = loadClassicTestcases(options);
  const handout = handoutPath === undefined ? undefined : findHandout(handoutPath);
  err.line(`compiling with ${describeCompiler()}`);
  const students = listPaths(options).map((path) => openStudent(path, handout, testcases, options));
  const reports = students.length > 1 ? new ClassReports(options.outFolder, scoring) : undefined;
  const notes = noteEqualFiles(students, handout);
  const assigned = testcases.filter((testcase) => students.some((one) => one.testcases.includes(testcase)));
  const columns = assigned.map(({ name }) => name);
  const paint = await choosePaint(options.color);
  const graded: (GradedSolution & { readonly notes: readonly string[] })[] = [];
  await gradeStudents(students, reports, options, (student, solution) => {
    const ownNotes = notes.get(student) ?? [];
    const isFirst = graded.push({ ...solution, notes: ownNotes }) === 1;
    if (format === 'csv') {
      if (isFirst) out.write(formatCsvHeader(columns, options.paths));
      out.write(formatSolutionCsv(solution, columns, ownNotes));
    } else if (format === 'text') {
      const noteLines = ownNotes.map((note) => `  note: ${sanitize(note)}`);
      out.lines([...(isFirst ? [] : ['']), ...formatSolution(solution, scoring, paint), ...noteLines]);
    }
    if (gradescopePath === undefined) return;
    // Without the file, Gradescope reports a fault of the autograder, and no grade.
    if (solution.earned === undefined)
      throw badInput(`${gradescopePath} is not written: ${solution.errors[0]}`);
    writeFile(gradescopePath, formatGradescope(student, solution, scoring), 'give --gradescope another path');
  });
  if (format === 'json')
    out.json({ from: scoring.firstSeed, seeds: scoring.seedCount, score: scoring.policy, solutions: graded });
  if (reports !== undefined) err.line(`the students' reports are in ${reports.folder}`);
  return getWorstStatus(graded.map(({ verdict }) => verdict));
}

/** These are loaded without a solution, so that a mistake of the teacher is an error, and no student's failure. */
function loadClassicTestcases({ testcasePaths: paths, loader }: SolutionOptions): readonly Testcase[] {
  const bundled = CLASSIC_NAMES.map((name) => relativeToCwd(join(EXAMPLES_FOLDER, `${name}.conf`)));
  const testcases = loader.loadTestcases(paths.length > 0 ? paths : bundled, CLASSIC_EXTENSIONS);
  const ungraded = testcases.find(({ kind }) => kind !== 'classic');
  if (ungraded) throw badUsage(`${ungraded.file} has no points; to run it under many seeds, use sweep`);
  return testcases;
}

/** Returns the submissions, once the flags are known to suit their number. */
function listPaths(options: SolutionOptions): readonly string[] {
  const { paths, outFolder, handoutPath, gradescopePath, allowsUnconfined } = options;
  checkOutputFile(gradescopePath, 'result for Gradescope', '--gradescope');
  if (paths.length === 1) return paths;
  if (gradescopePath !== undefined)
    throw badUsage('--gradescope holds the result of one student; pass only one');
  const obstacle = allowsUnconfined ? undefined : findConfinementObstacle();
  if (obstacle !== undefined)
    throw badUsage(
      `this system cannot keep the students' code from your files and from each other: ${obstacle}; grade in a container or virtual machine without secrets, and add --unconfined`,
    );
  // `grade *` matches these too.
  const ownFolders = [outFolder, handoutPath ?? outFolder].map((path) => resolve(path));
  const skipped = paths.filter((path) => ownFolders.includes(resolve(path)));
  err.lines(
    skipped.map((path) => `note: ${path} is not graded, since it is the folder of --out or --framework`),
  );
  return paths.filter((path) => !skipped.includes(path));
}

function openStudent(
  path: string,
  handout: Handout | undefined,
  testcases: readonly Testcase[],
  { testcasePaths }: SolutionOptions,
): Student {
  const submission = openSubmission(path, handout);
  const isAssigned = (testcase: Testcase): boolean =>
    testcasePaths.length > 0 || submission[getAssignment(testcase)] !== undefined;
  return { ...submission, testcases: submission.error === undefined ? testcases.filter(isAssigned) : [] };
}

/**
 * Calls `onResult` in the order of the students. As many students are graded at once as there are workers, but they
 * share all workers, so that the last student, or the only one, still uses each core.
 */
async function gradeStudents(
  students: readonly Student[],
  reports: ClassReports | undefined,
  { scoring, workerCount }: SolutionOptions,
  onResult: (student: Student, solution: GradedSolution) => void,
): Promise<void> {
  const end = new AbortController();
  const { signal } = end;
  const workers: readonly SolutionWorker[] = createPool(() => ({ search: 'solutions' }), {
    size: workerCount,
    signal,
  });
  const withWorker = shareWorkers(workers);
  const countRuns = ({ testcases }: Student): number => testcases.length * scoring.seedCount;
  let totalRuns = students.reduce((sum, student) => sum + countRuns(student), 0);
  const progress = new ProgressLine(totalRuns);
  let doneCount = 0;
  const gradeAnew = (student: Student): Promise<GradedSolution> =>
    gradeSolution(student, scoring, (task) =>
      withWorker((worker) =>
        worker.run({ ...task, mustConfine: findConfinementObstacle() === undefined }, (label) =>
          progress.step(sanitize(label), totalRuns),
        ),
      ),
    ).catch((error: unknown) => {
      if (reports === undefined || signal.aborted) throw error;
      if (error instanceof UserError && error.status !== EXIT.badUsage)
        return createUngraded(student, error.message);
      // An internal error ends its worker too, which prints it.
      if (!(error instanceof LostWorkerError)) throw error;
      return createUngraded(student, `${error.message}; repeat the command to grade this student again`);
    });
  const grade = async (student: Student): Promise<GradedSolution> => {
    if (reports === undefined) return gradeAnew(student);
    const { result, isResumed } = await reports.resume(student, () => gradeAnew(student));
    if (isResumed) totalRuns -= countRuns(student);
    const outcome = `${formatTotal(result)}${isResumed ? ' (graded before)' : ''}`;
    err.clearProgress();
    err.line(`${++doneCount} of ${students.length}  ${sanitize(student.path)}  ${outcome}`);
    return result;
  };
  try {
    await runInOrder(students, {
      workers: workers.map(() => grade),
      shouldStop: () => false,
      signal,
      onResult: (student, solution) => {
        err.clearProgress();
        onResult(student, solution);
      },
    });
  } finally {
    err.clearProgress();
    end.abort();
  }
}
