/**
 * The `shrink` command: reduces a failing run to a minimal scenario, and saves it as a regression testcase.
 */
import { existsSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isMissed } from '../../check/points/points-table.ts';
import type { Failure } from '../../explore/failures.ts';
import { findFailures } from '../../explore/failures.ts';
import { parseFingerprint } from '../../explore/fingerprint.ts';
import { gradeRun } from '../../explore/run-grader.ts';
import { formatRegression, formatRegressionName } from '../../explore/shrink/regression.ts';
import type { ShrinkOptions, ShrinkResult } from '../../explore/shrink/shrink.ts';
import { shrink } from '../../explore/shrink/shrink.ts';
import { must } from '../../lib/assert.ts';
import { formatShrunk, formatSize } from '../../report/terminal/shrink.ts';
import { formatDuration } from '../../report/terminal/sweep.ts';
import { runInMacrotask } from '../../sweep/run-in-macrotask.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { applicationCommand } from '../home.ts';
import { InternalError } from '../internal-error.ts';
import { makeFolder } from '../make-folder.ts';
import { err, out } from '../output.ts';
import { ProgressLine } from '../progress-line.ts';
import { relocateProtocol } from '../protocol/relocate.ts';
import { quotePath } from '../quote.ts';
import { computeDigest } from '../run/simulate-run.ts';
import { explainFailedWrite } from '../system-error.ts';
import type { OpenedRun } from '../testcase/open-run.ts';
import { formatExplainHint, formatRunCommand, openRun, warnIfRunDiffers } from '../testcase/open-run.ts';
import { badInput } from '../user-error.ts';

export interface ShrinkRunOptions {
  /** A run's output folder, or a testcase file. */
  readonly target: string;
  readonly seed: number | undefined;
  /** The file to write. Default: a generated name in testcases/regression/. */
  readonly out: string | undefined;
  /** The checker that must keep failing. Default: the first one that fails unexpectedly. */
  readonly checker: string | undefined;
  /** Maximum number of candidate runs. */
  readonly runs: number;
  /** Time limit, after which the smallest scenario so far is used. */
  readonly timeMs: number;
}

export async function shrinkRun(options: ShrinkRunOptions): Promise<ExitStatus> {
  const opened = openRun(options.target, options.seed);
  const { scenario } = opened;
  const command = formatRunCommand(options.target, scenario.seed, 'shrink');
  return runInMacrotask(() => InternalError.guard(command, () => shrinkOpened(opened, options)));
}

function shrinkOpened(opened: OpenedRun, options: ShrinkRunOptions): ExitStatus {
  const { name: testcase, scenario } = opened;
  const failures = findFailures(scenario);
  // A failure without a checker row is an error that aborted the run, which then has no digest to compare.
  const ranToCompletion = failures.every(({ row }) => row !== undefined);
  if (opened.saved !== undefined && ranToCompletion) warnIfRunDiffers(opened, computeDigest(scenario));
  const failure = chooseFailure(failures, options.checker);
  if (failure === undefined) throw badInput(explainNoFailure(opened, options.checker));
  const origin = { testcase, seed: scenario.seed };
  const file =
    options.out ?? join('testcases', 'regression', `${formatRegressionName(failure, origin)}.yaml`);
  if (existsSync(file)) throw badInput(`${file}: exists already; choose another file with --out FILE`);
  out.line(`${testcase}  seed ${scenario.seed}: ${failure.fingerprint}`);
  const { text, ...shrunk } = shrinkWithProgress(opened, failure, file, options);
  for (const line of formatShrunk(shrunk)) out.line(line);
  out.line();
  out.write(text);
  writeTestcase(file, text);
  out.line();
  out.line(`  file    ${file}`);
  out.line(`  again   ${applicationCommand()} ${quotePath(file)}`);
  if (!shrunk.isMinimal)
    err.line(
      shrunk.runs < options.runs
        ? `not minimal: stopped after ${formatDuration(options.timeMs)}; --time allows more`
        : `not minimal: stopped after ${options.runs} runs; --runs allows more`,
    );
  return EXIT.holds;
}

/** Shrinks within the limits of `options`, showing progress on a terminal. */
function shrinkWithProgress(
  opened: OpenedRun,
  failure: Failure,
  outputPath: string,
  { runs, timeMs }: ShrinkRunOptions,
): ShrunkTestcase {
  const deadline = performance.now() + timeMs;
  const progress = new ProgressLine(runs);
  const shrunk = shrinkFailure(opened, failure, outputPath, {
    runs,
    shouldStop: () => performance.now() > deadline,
    onProgress: (_, size) => {
      const remainingMs = Math.max(0, deadline - performance.now());
      progress.step(`runs at most, ${formatDuration(remainingMs)} left at most; now ${formatSize(size)}`);
    },
  });
  progress.clear();
  return shrunk;
}

/** Explains why there is nothing to shrink, and what to do instead. */
function explainNoFailure({ name, file, scenario }: OpenedRun, checker: string | undefined): string {
  const run = `${name} with seed ${scenario.seed}`;
  const allowed = 'allowed: a run that fails, or --checker with one that it claims to break';
  if (checker !== undefined) return `${run} does not break ${checker}; ${allowed}`;
  if (!gradeRun(scenario)?.rows.some(isMissed)) return `${run} keeps all its claims; ${allowed}`;
  return `${run} misses points, which cannot be shrunk; ${formatExplainHint(file, scenario.seed)}`;
}

/**
 * Chooses the failure to shrink: by default, the first unmet expectation or protocol error. A failure that
 * the testcase expects can only be selected by naming its checker.
 */
function chooseFailure(failures: readonly Failure[], checker: string | undefined): Failure | undefined {
  if (checker === undefined)
    return failures.find(
      ({ row, fingerprint }) => row?.met === false || parseFingerprint(fingerprint).checker === 'protocol',
    );
  return failures.find(({ row }) => row?.checker === checker);
}

function writeTestcase(file: string, text: string): void {
  explainFailedWrite(file, 'choose another file with --out FILE', () => {
    makeFolder(dirname(file));
    writeFileSync(file, text, { flag: 'wx' });
  });
}

/** A shrunk scenario, and the text of its testcase file. */
export interface ShrunkTestcase extends ShrinkResult {
  readonly text: string;
}

/**
 * Finds the smallest scenario that fails in the same way as the given run.
 * @param outputPath where the testcase will be saved, so that its relative paths resolve
 */
export function shrinkFailure(
  { file, name, scenario }: Pick<OpenedRun, 'file' | 'name' | 'scenario'>,
  { fingerprint }: Failure,
  outputPath: string,
  options: ShrinkOptions,
): ShrunkTestcase {
  const shrunk = must(shrink(scenario, fingerprint, options), 'the failure, the second time');
  const relocated = { ...shrunk, scenario: relocateProtocol(shrunk.scenario, file, outputPath) };
  return { ...shrunk, text: formatRegression(relocated, { testcase: name, seed: scenario.seed }) };
}
