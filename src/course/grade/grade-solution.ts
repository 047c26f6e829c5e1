/** Grades one submission of the course, by handing its builds and then its testcases to the workers. */
import { must } from '../../base/lib/assert.ts';
import { joinWithAnd } from '../../base/lib/words.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import type { Verdict } from '../../runner/run/verdict.ts';
import { needsStore } from '../../scenario/scenario.ts';
import { LogGrader } from '../../store/classic/run-grader.ts';
import { describeCompiler } from '../solution/compiler.ts';
import { listMissingFrameworkFiles } from '../solution/own-framework.ts';
import type { TestcaseScore } from './score-solution.ts';
import type { Scoring, SolutionTask, TaskResult } from './solution-tasks.ts';
import { listCode, type Submission } from './submission.ts';

export interface Student extends Submission {
  readonly testcases: readonly Testcase[];
}

/** The field names are those of `--json`. */
export interface GradedSolution {
  readonly folder: string;
  /** The copy of the submission that is unpacked or laid on the handout, if there is one. */
  readonly copy: string | undefined;
  /** The folders in which the sources were found. */
  readonly code: readonly string[];
  readonly compiler: string;
  readonly verdict: Verdict;
  /** Undefined if it could not be graded, through no fault of the student. */
  readonly earned: number | undefined;
  readonly maximum: number;
  /** The number of seeds under which every run has passed. */
  readonly seedsPassed: number;
  /** The names of its testcases. Those whose code does not compile have no score. */
  readonly assigned: readonly string[];
  readonly scores: readonly TestcaseScore[];
  readonly errors: readonly string[];
  readonly remarks: readonly string[];
  readonly warnings: readonly string[];
}

type Finding = TaskResult & { readonly remark?: string };

export function getAssignment({ build, seed }: Testcase): 'membership' | 'store' {
  return needsStore(build(seed)) ? 'store' : 'membership';
}

/** Returns the folder whose nodes run the testcase on Orrery's network. */
export function findHostedCode(student: Student, testcase: Testcase): string | undefined {
  return student[getAssignment(testcase)] ?? student.store;
}

export async function gradeSolution(
  student: Student,
  scoring: Scoring,
  run: (task: SolutionTask) => Promise<TaskResult>,
): Promise<GradedSolution> {
  if (student.obstacle !== undefined) return createUngraded(student, student.obstacle);
  // Each program is built once, and then the testcases find it in the cache.
  const builds = new Map<string, Promise<TaskResult>>();
  const build = (kind: 'hosted' | 'framework', code: string | undefined): Promise<TaskResult> | undefined =>
    code === undefined ? undefined : builds.getOrInsertComputed(kind + code, () => run({ kind, code }));
  const grade = async (testcase: Testcase): Promise<readonly Finding[]> => {
    const ownCode = student[getAssignment(testcase)];
    const obstacle = describeObstacle(ownCode);
    const code = obstacle === undefined ? ownCode : undefined;
    const [hosted = {}] = await Promise.all([
      build('hosted', findHostedCode(student, testcase)),
      build('framework', code),
    ]);
    if (hosted.error !== undefined) return [hosted];
    const result = await run({
      kind: 'score',
      file: testcase.file,
      protocol: student.protocol,
      code,
      scoring,
    });
    if (obstacle === undefined || result.error !== undefined) return [hosted, result];
    const remark = `${nameOriginal(student, obstacle)}, so only the runs on Orrery's network count`;
    return [hosted, { ...result, remark }];
  };
  const findings = await Promise.all(student.testcases.map(grade));
  return addUp(student, student.error === undefined ? findings.flat() : [{ error: student.error }]);
}

export function createUngraded(student: Student, reason: string): GradedSolution {
  return { ...addUp(student, []), verdict: 'undecided', earned: undefined, errors: [reason] };
}

function addUp(student: Student, findings: readonly Finding[]): GradedSolution {
  const { path, protocol, testcases, replaced } = student;
  const scores = findings.flatMap(({ score }) => score ?? []);
  const errors = findings.flatMap(({ error }) => (error === undefined ? [] : nameOriginal(student, error)));
  const verdicts = [...scores.map(({ verdict }) => verdict), ...(errors.length > 0 ? ['broken'] : [])];
  const [first = [], ...others] = scores
    .flatMap(({ orrery, framework }) => (framework === undefined ? [orrery] : [orrery, framework]))
    .map(({ passedSeeds }) => passedSeeds);
  const passedSeeds = first.filter((seed) => others.every((seeds) => seeds.includes(seed)));
  const remarks = [...student.remarks, ...findings.flatMap(({ remark }) => remark ?? [])];
  if (errors.length > 0 && replaced.length > 0)
    remarks.push(`the handout's files replace the edited ${joinWithAnd(replaced)}`);
  return {
    folder: path,
    copy: protocol === path ? undefined : protocol,
    code: listCode(student),
    compiler: describeCompiler(),
    verdict: (['broken', 'undecided'] as const).find((verdict) => verdicts.includes(verdict)) ?? 'holds',
    earned: scores.reduce((sum, { earned }) => sum + earned, 0),
    maximum: testcases.reduce((sum, testcase) => sum + getMaximum(testcase, scores), 0),
    seedsPassed: errors.length > 0 ? 0 : passedSeeds.length,
    assigned: testcases.map(({ name }) => name),
    scores,
    errors: [...new Set(errors)],
    remarks: [...new Set(remarks)],
    warnings: [...new Set(findings.flatMap(({ warnings = [] }) => warnings))],
  };
}

export function getMaximum({ name, build, seed }: Testcase, scores: readonly TestcaseScore[]): number {
  const score = scores.find(({ testcase }) => testcase === name);
  return score?.gradable ?? new LogGrader(must(build(seed).grading, 'a grading')).end().total;
}

/** The student knows the submission by its own name, and not by that of the copy. */
function nameOriginal({ path, protocol }: Submission, message: string): string {
  return message.replaceAll(protocol, () => path);
}

/** Says why the solution's own framework cannot run a testcase. */
function describeObstacle(code: string | undefined): string | undefined {
  if (code === undefined) return 'the framework of MP2 has no membership testcases';
  const missing = listMissingFrameworkFiles(code);
  return missing.length === 0 ? undefined : `${code} lacks the framework's ${joinWithAnd(missing)}`;
}
