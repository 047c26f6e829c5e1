/** Implements `grade FOLDER…` for solutions of the course; see docs/guide/course.md. */
import { join } from 'node:path';
import { catchError } from '../../base/lib/attempt.ts';
import { joinWithAnd } from '../../base/lib/words.ts';
import { EXIT, type ExitStatus, getWorstStatus } from '../../base/os/exit-status.ts';
import { badUsage, UserError } from '../../base/os/user-error.ts';
import { EXAMPLES_FOLDER, relativeToCwd } from '../../runner/open/examples.ts';
import { CLASSIC_EXTENSIONS } from '../../runner/open/parse/testcase.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import { listBuildWarnings } from '../../systems/course/build.ts';
import { describeCompiler } from '../../systems/course/compiler.ts';
import { findSolution, type Solution } from '../../systems/course/find-solution.ts';
import { listMissingFrameworkFiles } from '../../systems/course/own-framework.ts';
import { needsStore } from '../../systems/course/testcase-conf.ts';
import { loadTestcase, loadTestcases } from '../../tester/load.ts';
import { err, out } from '../output.ts';
import { choosePaint } from '../paint.ts';
import { ProgressLine } from '../progress-line.ts';
import { formatSolution, formatSolutionsCsv, type GradedSolution } from './format-solutions.ts';
import { type ScoreOptions, scoreTestcase } from './score-solution.ts';
import { warnIfUnrepeatable } from './warn-if-unrepeatable.ts';

export interface SolutionOptions extends Omit<ScoreOptions, 'onRun'> {
  readonly folders: readonly string[];
  /** If empty, each folder gets the testcases of the assignments that it has. */
  readonly testcasePaths: readonly string[];
  readonly format: 'text' | 'json' | 'csv';
  readonly color: boolean | undefined;
}

const CLASSIC_NAMES = 'singlefailure multifailure msgdropsinglefailure create delete read update'.split(' ');

export async function gradeSolutions(options: SolutionOptions): Promise<ExitStatus> {
  const { folders, testcasePaths, firstSeed, seedCount, format } = options;
  const bundled = CLASSIC_NAMES.map((name) => relativeToCwd(join(EXAMPLES_FOLDER, `${name}.conf`)));
  // These are loaded without a solution, so that a mistake of the teacher is an error, and no student's failure.
  const testcases = loadTestcases(testcasePaths.length > 0 ? testcasePaths : bundled, CLASSIC_EXTENSIONS);
  const ungraded = testcases.find(({ kind }) => kind !== 'classic');
  if (ungraded) throw badUsage(`${ungraded.file} has no points; to run it under many seeds, use sweep`);
  err.line(`compiling with ${describeCompiler()}`);
  const paint = await choosePaint(options.color);
  const graded = folders.map((folder, index) => {
    const result = gradeSolution(folder, testcases, options);
    err.clearProgress();
    if (format === 'text') out.lines([...(index > 0 ? [''] : []), ...formatSolution(result, options, paint)]);
    return result;
  });
  if (format === 'json') out.json({ from: firstSeed, seeds: seedCount, solutions: graded });
  const names = testcases.map(({ name }) => name);
  if (format === 'csv') out.write(formatSolutionsCsv(graded, names));
  return getWorstStatus(graded.map(({ verdict }) => verdict));
}

function gradeSolution(folder: string, all: readonly Testcase[], options: SolutionOptions): GradedSolution {
  const errors = new Set<string>();
  const remarks = new Set<string>();
  const unlessBadInput = <T>(action: () => T): T | undefined => {
    const result = catchError(UserError, action);
    if (!(result instanceof UserError)) return result;
    if (result.status !== EXIT.badInput) throw result;
    errors.add(result.message);
    return undefined;
  };
  const solution = unlessBadInput(() => findSolution(folder));
  const isChosen = options.testcasePaths.length > 0;
  const testcases = all.filter((testcase) => solution && (isChosen || findOwnCode(solution, testcase)));
  const progress = new ProgressLine(testcases.length * options.seedCount);
  const brokenCode = new Set<string | undefined>();
  const scores = testcases.flatMap((plain) => {
    const code = solution && findOwnCode(solution, plain);
    if (brokenCode.has(code)) return [];
    const testcase = unlessBadInput(() => loadTestcase(plain.file, { protocol: folder }));
    if (testcase === undefined) {
      brokenCode.add(code);
      return [];
    }
    for (const warning of code === undefined ? [] : listBuildWarnings(code))
      remarks.add(`warning: ${warning}`);
    const obstacle = describeObstacle(code);
    if (obstacle !== undefined) remarks.add(`${obstacle}, so only the runs on Orrery's network count`);
    const onRun = (label: string): void => progress.step(label);
    const score = scoreTestcase(testcase, obstacle === undefined ? code : undefined, { ...options, onRun });
    if (['read', 'singlefailure'].includes(testcase.name) && !score.orrery.worst.isAtLimit)
      warnIfUnrepeatable([testcase], options.firstSeed);
    return [score];
  });
  const verdicts = [...scores.map(({ verdict }) => verdict), ...(errors.size > 0 ? ['broken'] : [])];
  return {
    folder,
    code: [solution?.membership ?? [], solution?.store ?? []].flat(),
    verdict: (['broken', 'undecided'] as const).find((verdict) => verdicts.includes(verdict)) ?? 'holds',
    earned: scores.reduce((sum, { earned }) => sum + earned, 0),
    assigned: testcases.map(({ name }) => name),
    scores,
    errors: [...errors],
    remarks: [...remarks],
  };
}

/** Returns the folder of the assignment that the testcase belongs to. */
function findOwnCode({ membership, store }: Solution, { build, seed }: Testcase): string | undefined {
  return needsStore(build(seed)) ? store : membership;
}

/** Says why the solution's own framework cannot run a testcase. */
function describeObstacle(code: string | undefined): string | undefined {
  if (code === undefined) return 'the framework of MP2 has no membership testcases';
  const missing = listMissingFrameworkFiles(code);
  return missing.length === 0 ? undefined : `${code} lacks the framework's ${joinWithAnd(missing)}`;
}
