/** The `shrink` command: reduces a failing run to a minimal scenario, and saves it as a testcase. */

import { existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { Budget } from '../../base/os/budget.ts';
import { EXIT, type ExitStatus } from '../../base/os/exit-status.ts';
import { applicationCommand } from '../../base/os/home.ts';
import { writeFile } from '../../base/os/make-folder.ts';
import { quotePath } from '../../base/os/quote.ts';
import { badInput } from '../../base/os/user-error.ts';
import { isMissed } from '../../check/points-table.ts';
import { type Failure, identifyRun } from '../../runner/explain/identity/failures.ts';
import { runGuarded } from '../../runner/open/internal-error.ts';
import { formatMovedScenario } from '../../runner/open/moved-scenario.ts';
import { formatExplainHint, formatOwnNodeFlags, formatRunCommand } from '../../runner/open/run-command.ts';
import { PLAIN } from '../../runner/report/terminal/paint.ts';
import { formatShrunk, formatSize } from '../../runner/report/terminal/shrink.ts';
import { formatDuration } from '../../runner/report/terminal/sweep.ts';
import { createWording } from '../../runner/run/create-wording.ts';
import { gradeRun } from '../../runner/run/judge-run.ts';
import { runsMaelstrom } from '../../runner/run/scenario-kind.ts';
import { simulate } from '../../runner/run/simulate.ts';
import { formatKey } from '../../runner/search/accepted/failure-key.ts';
import { type ShrunkTestcase, shrinkFailure } from '../../runner/search/sweep/shrink-run.ts';
import { formatRegressionName } from '../../runner/shrink/regression.ts';
import type { ShrinkOptions } from '../../runner/shrink/shrink.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { sanitize } from '../../sim/trace/format/name.ts';
import type { Wording } from '../../sim/trace/format/wording.ts';
import { withFinding } from '../../tester/cli/race/with-finding.ts';
import { narrowScenario, toFileName } from '../../tester/race/finding-scenario.ts';
import { formatScheduleSize } from '../../tester/race/report/race.ts';
import { shrinkSchedule } from '../../tester/race/shrink-schedule.ts';
import { runsServices } from '../../tester/scenario/runs-services.ts';
import { MAX_CONFIRMING_RUNS } from '../../tester/services/shrinking.ts';
import type { OpenedRun } from '../open-run.ts';
import { openRun, type RunTarget, warnIfRunDiffers } from '../open-run.ts';
import { err, out, warn } from '../output.ts';
import { ProgressLine } from '../progress-line.ts';

const FILE_ADVICE = 'choose another file with --out FILE';

export interface ShrinkCommandOptions extends RunTarget {
  /** The file to write. Default: a generated name in testcases/regression/. */
  readonly outFile: string | undefined;
  /** The checker that must keep failing. Default: the first one that fails unexpectedly. */
  readonly checker: string | undefined;
  /** Maximum number of candidate runs. */
  readonly maxRuns: number;
  /** Time limit, after which the smallest scenario so far is used. */
  readonly timeLimitMs: number;
}

export async function runShrinkCommand(options: ShrinkCommandOptions): Promise<ExitStatus> {
  const run = openRun(options.target, options.seed, warn, options);
  const { name: testcase, scenario } = run;
  if (scenario.race !== undefined) return shrinkFinding(run, options);
  const command = formatRunCommand({ ...options, file: options.target }, scenario.seed, 'shrink');
  const budget = new Budget(options.timeLimitMs);
  const [failure, played] = await runGuarded(command, () => chooseFailure(run, options.checker));
  const defaultName = formatRegressionName(failure, { testcase, seed: scenario.seed });
  const file = chooseFile(options, defaultName);
  out.line(`${testcase}  seed ${scenario.seed}: ${formatKey(failure.identity)}`);

  const wording = createWording(scenario);
  const progress = new ProgressLine(options.maxRuns);
  // Programs take minutes to shrink, and whoever stops that keeps the best result so far.
  const isSlow = runsServices(scenario) || runsMaelstrom(scenario);
  const onText = isSlow ? (text: string) => replaceFile(file, text) : undefined;
  if (isSlow) out.line(`  the progress is saved to ${file}`);
  const shrunk = await runGuarded(command, () =>
    shrinkFailure({ ...run, scenario: played }, failure, file, {
      ...createLimits(options.maxRuns, budget, progress, wording),
      onText,
    }),
  );
  err.clearProgress();

  out.lines([...formatShrunk(shrunk, wording), '']);
  return saveShrunk(shrunk, file, options, formatOwnNodeFlags(run));
}

function shrinkFinding(run: OpenedRun, options: ShrinkCommandOptions): Promise<ExitStatus> {
  const { checker, maxRuns, timeLimitMs } = options;
  const command = { name: 'shrink', paint: PLAIN, checker, statusIfPassed: EXIT.badInput } as const;
  return withFinding(run, command, async (found, reproduction) => {
    const file = chooseFile(options, toFileName(found.finding));
    out.line(`${run.name}  seed ${run.scenario.seed}: ${sanitize(found.finding.key)}`);
    const [budget, progress] = [new Budget(timeLimitMs), new ProgressLine(maxRuns)];
    const shrunk = await shrinkSchedule(
      found,
      (schedule) => reproduction.judge(schedule).finally(() => progress.step('schedules')),
      (runs) => runs >= maxRuns || budget.isSpent,
    );
    err.clearProgress();
    out.lines([
      `  from  ${formatScheduleSize(found.schedule)}`,
      `  to    ${formatScheduleSize(shrunk.schedule)}`,
      '',
    ]);
    const text = formatMovedScenario(narrowScenario(run.scenario, shrunk.finding), run.file, file);
    return saveShrunk({ ...shrunk, text }, file, options);
  });
}

function chooseFile({ outFile }: ShrinkCommandOptions, defaultName: string): string {
  const file = outFile ?? join('testcases', 'regression', `${defaultName}.yaml`);
  if (existsSync(file)) throw badInput(`${file}: exists already; ${FILE_ADVICE}`);
  return file;
}

/** Leaves the old text or the new one, whenever the process is stopped. */
function replaceFile(file: string, text: string): void {
  if (!existsSync(file)) return writeFile(file, text, FILE_ADVICE, 'wx');
  const draft = `${file}.${process.pid}`;
  writeFile(draft, text, FILE_ADVICE);
  renameSync(draft, file);
}

function saveShrunk(
  shrunk: Pick<ShrunkTestcase, 'text' | 'runs' | 'isMinimal'>,
  file: string,
  options: ShrinkCommandOptions,
  flags: readonly string[] = [],
): ExitStatus {
  out.write(shrunk.text);
  replaceFile(file, shrunk.text);
  out.lines([
    '',
    `  file       ${file}`,
    `  reproduce  ${[applicationCommand(), quotePath(file), ...flags].join(' ')}`,
  ]);
  if (!shrunk.isMinimal)
    err.line(
      shrunk.runs < options.maxRuns - MAX_CONFIRMING_RUNS
        ? `not minimal: stopped after ${formatDuration(options.timeLimitMs)}; --time allows more`
        : `not minimal: stopped after ${options.maxRuns} runs; --runs allows more`,
    );
  return EXIT.ok;
}

function createLimits(
  maxRuns: number,
  budget: Budget,
  progress: ProgressLine,
  wording: Wording,
): ShrinkOptions {
  return {
    runs: maxRuns,
    // One more candidate, and the run that confirms the result.
    shouldStop: budget.reserveSteps(2),
    onProgress: (_, size) => {
      progress.step(
        `runs, up to ${formatDuration(budget.leftMs)} left; smallest so far: ${formatSize(size, wording)}`,
      );
    },
  };
}

/** Explains why there is nothing to shrink, and what to do instead. */
function explainNoFailure(opened: OpenedRun, checker: string | undefined): string {
  const { name, scenario } = opened;
  const run = `${name} with seed ${scenario.seed}`;
  const allowed = 'allowed: a run that fails, or --checker with a checker that the testcase expects to fail';
  if (checker !== undefined) return `${run} does not fail ${checker}; ${allowed}`;
  const { points } = gradeRun(scenario);
  if (!points?.rows.some(isMissed)) return `${run} meets all its expectations; ${allowed}`;
  return `${run} misses points, which cannot be shrunk; ${formatExplainHint(opened, scenario.seed)}`;
}

/**
 * Chooses the failure to shrink: by default, the first unmet expectation, impossible state or protocol error. A failure that
 * the testcase expects can only be selected by naming its checker.
 */
function chooseFailure(run: OpenedRun, checker: string | undefined): readonly [Failure, Scenario] {
  const { failures, scenario } = identifyRun(run.scenario);
  // A run that an error has aborted has no digest.
  const ranToCompletion = failures.every(({ digest }) => digest !== undefined);
  if (run.saved !== undefined && ranToCompletion)
    warnIfRunDiffers(run, `${simulate(run.scenario).digest}`, warn);
  const failure = failures.find(({ row, identity }) =>
    checker === undefined
      ? row?.met === false || ['protocol', 'state'].includes(identity.checker)
      : identity.checker === checker,
  );
  if (failure === undefined) throw badInput(`nothing to shrink: ${explainNoFailure(run, checker)}`);
  return [failure, scenario];
}
