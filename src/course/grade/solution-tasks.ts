/** What a worker process does for `grade FOLDER…`: it builds a program of a solution, or scores one testcase. */

import { UserError } from '../../base/os/user-error.ts';
import { describeUnrepeatable } from '../../cli/grade/warn-if-unrepeatable.ts';
import type { Loader } from '../../runner/open/load.ts';
import type { Executor } from '../../runner/search/pool/serve-tasks.ts';
import { type BuildKind, buildSolution, listBuildWarnings } from '../solution/build.ts';
import { requireConfinement } from '../solution/confinement.ts';
import { type ScoreOptions, scoreTestcase, type TestcaseScore } from './score-solution.ts';
import { catchBadInput } from './submission.ts';

export type Scoring = Omit<ScoreOptions, 'onRun'>;

interface BuildTask {
  readonly kind: BuildKind;
  readonly code: string;
}

interface ScoreTask {
  readonly kind: 'score';
  readonly file: string;
  readonly protocol: string;
  /** The code to run in its own framework, if that is possible. */
  readonly code: string | undefined;
  readonly scoring: Scoring;
}

export type SolutionTask = BuildTask | ScoreTask;

/** Each worker probes the system itself, and a passing failure there must not lift the confinement. */
type WorkerTask = SolutionTask & { readonly mustConfine: boolean };

export interface TaskResult {
  readonly score?: TestcaseScore;
  readonly warnings?: readonly string[];
  /** Such as the compiler's first lines. */
  readonly error?: string;
}

/** Its progress is the label of each run that begins. */
export type SolutionWorker = Executor<WorkerTask, TaskResult, string>;

export function runSolutionTask(
  task: WorkerTask,
  { loadTestcase }: Loader,
  onRun: (label: string) => void = () => {},
): TaskResult {
  if (task.mustConfine) requireConfinement();
  if (task.kind !== 'score') {
    const program = catchBadInput(() => buildSolution(task.code, task.kind));
    if (program instanceof UserError) return { error: program.message };
    return { warnings: task.kind === 'hosted' ? listBuildWarnings(task.code) : [] };
  }
  const { file, protocol, code, scoring } = task;
  const testcase = catchBadInput(() => loadTestcase(file, { protocol }));
  if (testcase instanceof UserError) return { error: testcase.message };
  const score = scoreTestcase(testcase, code, { ...scoring, onRun });
  const isRepeated = ['read', 'singlefailure'].includes(testcase.name) && !score.orrery.worst.isAtLimit;
  const warning = isRepeated ? describeUnrepeatable([testcase], scoring.firstSeed) : undefined;
  const warnings = score.orrery.warnings.map((text) => `${testcase.name}, ${text}`);
  return { score, warnings: warning === undefined ? warnings : [...warnings, warning] };
}
