/** Scores one testcase of a solution of the course: on Orrery's network, and in the solution's own framework. */
import { must } from '../../base/lib/assert.ts';
import { catchError } from '../../base/lib/attempt.ts';
import { UserError } from '../../base/os/user-error.ts';
import { isMissed, type PointsTable } from '../../check/points-table.ts';
import { InternalError } from '../../runner/open/internal-error.ts';
import { formatRunCommand } from '../../runner/open/run-command.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import { simulate } from '../../runner/run/simulate.ts';
import { getPointsVerdict, type Verdict } from '../../runner/run/verdict.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { LogGrader, type Rules } from '../../store/course/run-grader.ts';
import { buildSolution } from '../../systems/course/build.ts';
import { findMemoryFault, runInFramework } from '../../systems/course/own-framework.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';

export interface RunScore {
  readonly seed: number;
  readonly verdict: Verdict;
  readonly points: PointsTable;
  /** Why it has not passed, the gravest reason first. A reason may have several lines. */
  readonly reasons: readonly string[];
  /** Whether the program has crashed, exited or been stopped. */
  readonly hasError?: boolean;
  /** Whether a limit has ended the run, which would take as long under the other seeds. */
  readonly isAtLimit?: boolean;
}

export interface SeedScores {
  readonly runs: number;
  readonly passed: number;
  readonly worst: RunScore;
}

export interface TestcaseScore {
  readonly testcase: string;
  readonly verdict: Verdict;
  /** The lower of the two worst runs. */
  readonly earned: number;
  readonly gradable: number;
  readonly orrery: SeedScores;
  readonly framework: SeedScores | undefined;
  /** Shows the worst run on Orrery's network. */
  readonly command: string;
}

export interface ScoreOptions {
  readonly firstSeed: number;
  readonly seedCount: number;
  readonly rules: Rules;
  readonly onRun: (label: string) => void;
}

/** A run in the framework that scores lower is made so many more times, to see whether it repeats. */
const REPEATS = 2;

/** @param folder the code to run in its own framework, if that is possible */
export function scoreTestcase(
  testcase: Testcase,
  folder: string | undefined,
  options: ScoreOptions,
): TestcaseScore {
  const orrery = scoreSeeds(options, (seed) => {
    options.onRun(`${testcase.protocol} ${testcase.name} seed ${seed}`);
    return InternalError.guard(formatRunCommand(testcase, seed), () =>
      scoreHostedRun(testcase.build(seed), options.rules),
    );
  });
  const framework =
    folder === undefined ? undefined : scoreInFramework(testcase, folder, orrery.worst, options);
  const { verdict, points } =
    framework && isWorse(framework.worst, orrery.worst) ? framework.worst : orrery.worst;
  return {
    testcase: testcase.name,
    verdict,
    earned: points.earned,
    gradable: orrery.worst.points.gradable,
    orrery,
    framework,
    // `explain` judges by the course's rules, and so may find no failure.
    command: formatRunCommand(testcase, orrery.worst.seed, options.rules === 'strict' ? 'play' : 'explain'),
  };
}

export function isWorse(a: RunScore, b: RunScore): boolean {
  if (a.points.earned !== b.points.earned) return a.points.earned < b.points.earned;
  return a.verdict === 'broken' && b.verdict !== 'broken';
}

function scoreSeeds({ firstSeed, seedCount }: ScoreOptions, score: (seed: number) => RunScore): SeedScores {
  const scores: RunScore[] = [];
  while (scores.length < seedCount && !scores.at(-1)?.isAtLimit)
    scores.push(score(firstSeed + scores.length));
  return {
    runs: scores.length,
    passed: scores.filter(({ verdict }) => verdict === 'holds').length,
    worst: scores.reduce((worst, next) => (isWorse(next, worst) ? next : worst)),
  };
}

function scoreHostedRun(scenario: Scenario, rules: Rules): RunScore {
  let log = '';
  const violations = catchError(
    CustomProtocolError,
    () => simulate(scenario, { dbgLog: (chunk) => (log += chunk) }).facts?.violations ?? [],
  );
  if (violations instanceof CustomProtocolError) {
    const isAtLimit = violations.facts.kind === 'endless-loop';
    return { ...scoreLog(scenario, log, rules, [violations.message]), isAtLimit };
  }
  const score = scoreLog(scenario, log, rules, []);
  if (violations.length === 0) return score;
  const states = violations.map(({ kind, why }) => `${kind}, which costs no points: ${why}`);
  return { ...score, verdict: 'broken', reasons: [...score.reasons, ...states] };
}

function scoreInFramework(
  testcase: Testcase,
  folder: string,
  hosted: RunScore,
  options: ScoreOptions,
): SeedScores {
  const program = catchError(UserError, () => buildSolution(folder, 'framework'));
  const score = (seed: number): RunScore => {
    const scenario = testcase.build(seed);
    if (program instanceof UserError) return scoreLog(scenario, '', options.rules, [program.message]);
    const { log, end } = runInFramework(program, scenario);
    const errors = end ? [[`the program ${end.problem}`, ...end.details].join('\n  ')] : [];
    return { ...scoreLog(scenario, log, options.rules, errors), isAtLimit: end?.isAtLimit === true };
  };
  const scores = scoreSeeds(options, score);
  const { worst } = scores;
  const isHidden = isWorse(worst, hosted) || (worst.hasError && !hosted.hasError);
  if (program instanceof UserError || worst.isAtLimit || !isHidden) return scores;
  const repeats = Array.from({ length: REPEATS }, () => score(worst.seed)).every(
    ({ verdict, points }) => verdict === worst.verdict && points.earned === worst.points.earned,
  );
  const fault = findMemoryFault(folder, testcase.build(worst.seed));
  const remarks = [
    repeats ? 'this result repeats under its seed' : 'this result does not repeat, even under its seed',
    ...(fault === undefined ? [] : [`a sanitizer finds ${fault}`]),
  ];
  return { ...scores, worst: { ...worst, reasons: [...worst.reasons, remarks.join('; ')] } };
}

/** After an error, a run keeps the points of its log so far, but does not pass. */
function scoreLog(
  { seed, grading }: Scenario,
  log: string,
  rules: Rules,
  errors: readonly string[],
): RunScore {
  const grader = new LogGrader(must(grading, 'a grading'), rules);
  grader.feed(log);
  const points = grader.end();
  if (errors.length > 0) return { seed, points, verdict: 'broken', reasons: errors, hasError: true };
  const reasons = points.rows
    .filter((row) => isMissed(row) || points.gradable === 0)
    .map(({ earned, points, claim, seen }) => `${earned}/${points} ${claim}: ${seen}`);
  return { seed, points, verdict: getPointsVerdict(points), reasons };
}
