/** Scores one testcase of a solution of the course: on Orrery's network, and in the solution's own framework. */
import { must } from '../../base/lib/assert.ts';
import { catchError } from '../../base/lib/attempt.ts';
import { EXIT } from '../../base/os/exit-status.ts';
import { applicationCommand } from '../../base/os/home.ts';
import { quotePath } from '../../base/os/quote.ts';
import { UserError } from '../../base/os/user-error.ts';
import { isMissed, type PointsTable } from '../../check/points-table.ts';
import { toExampleName } from '../../runner/open/examples.ts';
import { InternalError } from '../../runner/open/internal-error.ts';
import { formatRunCommand } from '../../runner/open/run-command.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import { formatFactWarnings } from '../../runner/run/format-facts.ts';
import { simulate } from '../../runner/run/simulate.ts';
import { getPointsVerdict, type Verdict } from '../../runner/run/verdict.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { LogGrader, type Rules } from '../../store/classic/run-grader.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';
import { buildSolution } from '../solution/build.ts';
import { findMemoryFault } from '../solution/memory-fault.ts';
import { FailureLogs, runInFramework } from '../solution/own-framework.ts';

export interface RunScore {
  readonly seed: number;
  readonly verdict: Verdict;
  readonly points: PointsTable;
  /** Why it has not passed, the gravest reason first. A reason may have several lines. */
  readonly reasons: readonly string[];
  /** What a single run would say beside its verdict. */
  readonly warnings: readonly string[];
  /** Whether the program has crashed, exited or been stopped. */
  readonly hasError?: boolean;
  /** Whether a limit has ended the run, which would take as long under the other seeds. */
  readonly isAtLimit?: boolean;
}

export interface SeedScores {
  readonly runs: number;
  readonly passed: number;
  readonly passedSeeds: readonly number[];
  /** Each warning of any run, with the first seed that has it. */
  readonly warnings: readonly string[];
  /** The run that counts. With the policy `median`, the runs that are worse than it are forgiven. */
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
  /** Opens that run in a debugger. */
  readonly debugCommand: string;
}

export interface ScoreOptions {
  readonly firstSeed: number;
  readonly seedCount: number;
  readonly rules: Rules;
  /** Which of the seeds counts. Of two in the middle, the median is the lower one. */
  readonly policy: 'lowest' | 'median';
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
    debugCommand: `${formatRunCommand(testcase, orrery.worst.seed)} --debug network`,
  };
}

export function isWorse(a: RunScore, b: RunScore): boolean {
  if (a.points.earned !== b.points.earned) return a.points.earned < b.points.earned;
  return a.verdict === 'broken' && b.verdict !== 'broken';
}

function scoreSeeds(options: ScoreOptions, score: (seed: number) => RunScore): SeedScores {
  const { firstSeed, seedCount, policy } = options;
  const forgivenCount = policy === 'median' ? Math.floor((seedCount - 1) / 2) : 0;
  const scores: RunScore[] = [];
  while (scores.length < seedCount && scores.filter(({ isAtLimit }) => isAtLimit).length <= forgivenCount)
    scores.push(score(firstSeed + scores.length));
  const passedSeeds = scores.filter(({ verdict }) => verdict === 'holds').map(({ seed }) => seed);
  const firstSeeds = new Map<string, number>();
  for (const { seed, warnings } of scores)
    for (const warning of warnings) firstSeeds.getOrInsert(warning, seed);
  const worstFirst = scores.toSorted((a, b) => Number(isWorse(b, a)) - Number(isWorse(a, b)));
  return {
    runs: scores.length,
    passed: passedSeeds.length,
    passedSeeds,
    warnings: [...firstSeeds].map(([warning, seed]) => `seed ${seed}: ${warning}`),
    worst: must(worstFirst[forgivenCount], 'the run that counts'),
  };
}

function scoreHostedRun(scenario: Scenario, rules: Rules): RunScore {
  let log = '';
  const facts = catchError(CustomProtocolError, () =>
    must(simulate(scenario, { dbgLog: (chunk) => (log += chunk) }).facts, 'the facts of an own node'),
  );
  if (facts instanceof CustomProtocolError) {
    const isAtLimit = facts.facts.kind === 'endless-loop';
    return { ...scoreLog(scenario, log, rules, [facts.message]), isAtLimit };
  }
  const score = { ...scoreLog(scenario, log, rules, []), warnings: formatFactWarnings(facts) };
  const { violations } = facts;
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
  if (program instanceof UserError) {
    if (program.status !== EXIT.badInput) throw program;
    return scoreSeeds(options, (seed) =>
      scoreLog(testcase.build(seed), '', options.rules, [program.message]),
    );
  }
  using logs = new FailureLogs();
  const score = (seed: number): RunScore => {
    const scenario = testcase.build(seed);
    const { log, end, earlyEnd } = runInFramework(program, scenario);
    const errors = end ? [[`the program ${end.problem}`, ...end.details].join('\n  ')] : [];
    const result = scoreLog(scenario, log, options.rules, errors);
    if (result.verdict === 'holds') return result;
    logs.add(seed, log);
    const reasons = earlyEnd === undefined ? result.reasons : [earlyEnd, ...result.reasons];
    return { ...result, reasons, isAtLimit: end?.isAtLimit === true };
  };
  const scores = scoreSeeds(options, score);
  const { worst } = scores;
  if (worst.verdict === 'holds') return scores;
  const hints = [
    `its log: ${quotePath(logs.keep(worst.seed))}`,
    `to repeat it: ${formatGradeCommand(testcase, worst.seed, options.rules)}`,
    `to debug it: ${formatRunCommand(testcase, worst.seed)} --debug framework`,
  ];
  const isHidden = isWorse(worst, hosted) || (worst.hasError && !hosted.hasError);
  const remarks = isHidden && !worst.isAtLimit ? [diagnose(testcase, folder, worst, score)] : [];
  return { ...scores, worst: { ...worst, reasons: [...worst.reasons, ...remarks, ...hints] } };
}

/** Looks into a failure that Orrery's network does not show. */
function diagnose(
  testcase: Testcase,
  folder: string,
  failure: RunScore,
  score: (seed: number) => RunScore,
): string {
  const repeats = Array.from({ length: REPEATS }, () => score(failure.seed)).every(
    ({ verdict, points }) => verdict === failure.verdict && points.earned === failure.points.earned,
  );
  const fault = findMemoryFault(folder, testcase.build(failure.seed));
  return [
    repeats ? 'this result repeats under its seed' : 'this result does not repeat, even under its seed',
    ...(fault === undefined ? [] : [`a sanitizer finds ${fault}`]),
  ].join('; ');
}

function formatGradeCommand({ file, protocol }: Testcase, seed: number, rules: Rules): string {
  const paths = [toExampleName(file), must(protocol, 'a solution')].map(quotePath).join(' ');
  return `${applicationCommand()} grade ${paths} --from ${seed} --seeds 1${rules === 'strict' ? ' --strict' : ''}`;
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
  if (errors.length > 0)
    return { seed, points, verdict: 'broken', reasons: errors, warnings: [], hasError: true };
  const reasons = points.rows
    .filter((row) => isMissed(row) || points.gradable === 0)
    .map(({ earned, points, claim, seen }) => `${earned}/${points} ${claim}: ${seen}`);
  return { seed, points, verdict: getPointsVerdict(points), reasons, warnings: [] };
}
