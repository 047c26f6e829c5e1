import type { ExitStatus } from '../../base/os/exit-status.ts';
import { badUsage } from '../../base/os/user-error.ts';
import {
  chooseFormat,
  DEFAULT_SOLUTION_SEEDS,
  type GradeFlags,
  parseSeedFlags,
  rejectFlagsOf,
} from '../../cli/grade/grade-flags.ts';
import { parseWorkerCount } from '../../cli/parse-number.ts';
import type { Loader } from '../../runner/open/load.ts';
import { isSubmission } from './submission.ts';

/** Returns undefined unless the command line of `grade` names a solution. */
export async function gradeIfSolution(flags: GradeFlags, loader: Loader): Promise<ExitStatus | undefined> {
  const { testcases, protocol, framework, gradescope } = flags;
  const paths = protocol === undefined ? testcases.filter((path) => !path.endsWith('.conf')) : [protocol];
  // An empty submission is graded too, if a flag says what it is.
  const hasSolutions = paths.some((path) => Boolean(framework ?? gradescope) || isSubmission(path));
  if (flags.log !== undefined || !hasSolutions) return undefined;
  rejectFlagsOf('--log', flags, 'strict');
  rejectFlagsOf('the scenario of a store', flags, 'workers');
  return (await import('./grade-solutions.ts')).gradeSolutions({
    loader,
    paths,
    testcasePaths: testcases.filter((path) => !paths.includes(path)),
    scoring: {
      ...parseSeedFlags(flags.seeds ?? DEFAULT_SOLUTION_SEEDS, flags.from),
      rules: flags.strict ? 'strict' : 'course',
      policy: parsePolicy(flags.score),
    },
    handoutPath: framework,
    gradescopePath: gradescope,
    allowsUnconfined: flags.unconfined,
    workerCount: parseWorkerCount(flags.workers),
    outFolder: flags.out,
    format: chooseFormat(flags),
    color: flags.color,
  });
}

function parsePolicy(score = 'lowest'): 'lowest' | 'median' {
  if (score === 'lowest' || score === 'median') return score;
  throw badUsage(`--score is '${score}'; allowed: lowest, median`);
}
