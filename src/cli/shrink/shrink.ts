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
import { formatExplainHint, formatOwnNodeFlags, formatRunCommand } from '../../runner/open/run-command.ts';
import { formatShrunk, formatSize } from '../../runner/report/terminal/shrink.ts';
import { formatDuration } from '../../runner/report/terminal/sweep.ts';
import { createWording } from '../../runner/run/create-wording.ts';
import { gradeRun } from '../../runner/run/judge-run.ts';
import { simulate } from '../../runner/run/simulate.ts';
import { formatKey } from '../../runner/search/accepted/failure-key.ts';
import { type ShrunkTestcase, shrinkFailure } from '../../runner/search/sweep/shrink-run.ts';
import { formatRegressionName } from '../../runner/shrink/regression.ts';
import { MAX_CONFIRMING_RUNS, type ShrinkOptions } from '../../runner/shrink/shrink.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Wording } from '../../sim/trace/format/wording.ts';
import { type OpenedRun, type RunTarget, warnIfRunDiffers } from '../open-run.ts';
import { err, out } from '../output.ts';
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
  /** Programs take minutes to shrink, and whoever stops that keeps the best result so far. */
  readonly savesProgress?: true;
}

export async function shrinkRun(run: OpenedRun, options: ShrinkCommandOptions): Promise<ExitStatus> {
  const { name: testcase, scenario } = run;
  const command = formatRunCommand({ ...options, file: options.target }, scenario.seed, 'shrink');
  const budget = new Budget(options.timeLimitMs);
  const [failure, played] = await runGuarded(command, () => chooseFailure(run, options.checker));
  const defaultName = formatRegressionName(failure, { testcase, seed: scenario.seed });
  const file = chooseFile(options, defaultName);
  out.line(`${testcase}  seed ${scenario.seed}: ${formatKey(failure.identity)}`);

  const wording = createWording(scenario);
  const progress = new ProgressLine(options.maxRuns);
  const onText = options.savesProgress ? (text: string) => replaceFile(file, text) : undefined;
  if (options.savesProgress) out.line(`  the progress is saved to ${file}`);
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

export function chooseFile({ outFile }: ShrinkCommandOptions, defaultName: string): string {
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

export function saveShrunk(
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
  if (run.saved !== undefined && ranToCompletion) warnIfRunDiffers(run, `${simulate(run.scenario).digest}`);
  const failure = failures.find(({ row, identity }) =>
    checker === undefined
      ? row?.met === false || ['protocol', 'state'].includes(identity.checker)
      : identity.checker === checker,
  );
  if (failure === undefined) throw badInput(`nothing to shrink: ${explainNoFailure(run, checker)}`);
  return [failure, scenario];
}
