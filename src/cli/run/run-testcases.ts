import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { joinWithAnd } from '../../base/lib/words.ts';
import { type ExitStatus, getWorstStatus } from '../../base/os/exit-status.ts';
import { describeSystemError, isSystemError } from '../../base/os/system-error.ts';
import { runGuarded } from '../../runner/open/internal-error.ts';
import { formatRunCommand } from '../../runner/open/run-command.ts';
import type { runTestcase } from '../../runner/open/run-testcase.ts';
import { hasClassicLogs, type Testcase } from '../../runner/open/testcase.ts';
import type { runAndWriteReport } from '../../runner/pages/write-report.ts';
import { ActFormatter } from '../../runner/report/terminal/act-formatter.ts';
import type { Paint } from '../../runner/report/terminal/paint.ts';
import { formatSummary, type RunSummary } from '../../runner/report/terminal/run.ts';
import { createWording } from '../../runner/run/create-wording.ts';
import { isService, runsServices } from '../../runner/run/scenario-kind.ts';
import { dropSnapshots } from '../../runner/run/snapshots.ts';
import { VERDICT_NAMES } from '../../runner/run/verdict.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';
import { err, out } from '../output.ts';
import { choosePaint } from '../paint.ts';
import { createActDetails } from './act-details.ts';
import type { formatFailedRun } from './format-failed-run.ts';
import { RUN_FORMATTERS } from './run-formatter.ts';
import { RunProgress } from './run-progress.ts';

export interface RunOptions {
  /** Runs one testcase: `runTestcase`, or `runPlan` if all are classic. */
  readonly run: typeof runTestcase;
  /** Explains a failure of services. It is passed in so that the classic bundle need not hold it. */
  readonly explain?: typeof formatFailedRun;
  /** If `undefined`, each testcase uses its own seed. */
  readonly seed: number | undefined;
  /** Each run writes its files to `<testcase>/<seed>/` below this folder. */
  readonly outFolder: string;
  /** Whether to print failures only. */
  readonly quiet?: boolean;
  /** Whether to write every event to trace.ndjson. */
  readonly trace?: boolean;
  /** Writes report.html for a run, and returns its path. */
  readonly writeReport?: typeof runAndWriteReport | undefined;
  /** If `undefined`, decided by the terminal and environment. */
  readonly color: boolean | undefined;
}

const CLASSIC_LOG_NAMES = ['dbg.log', 'stats.log', 'msgcount.log'];

/** Runs each testcase once, prints its verdicts and writes its files. */
export async function runTestcases(testcases: readonly Testcase[], options: RunOptions): Promise<ExitStatus> {
  const paint = await choosePaint(options.color);
  const print = (lines: readonly string[]): void => out.lines(options.quiet ? [] : lines);
  const results: RunSummary[] = [];
  for (const testcase of testcases) {
    const { seed = testcase.seed } = options;
    const command = formatRunCommand(testcase, seed);
    const folder = join(options.outFolder, testcase.name, `${seed}`);
    const explain = options.quiet ? undefined : options.explain;
    const context = {
      run: options.run,
      explain,
      seed,
      command,
      folder,
      isTraced: options.trace,
      print,
      paint,
    };
    const report = async (): Promise<void> => {
      const { writeReport } = options;
      if (writeReport === undefined) return;
      // A report needs all events, which a normal run does not keep, so this simulates the run again.
      const path = await runGuarded(command, () =>
        writeReport(testcase, testcase.build(seed), folder, command),
      );
      print([`  report  ${path}`]);
    };
    const result = await runGuarded(command, () => runAndPrint(testcase, context)).catch(async (error) => {
      // The page of services also shows a run that an error has ended.
      if (error instanceof CustomProtocolError && runsServices(testcase.build(seed))) await report();
      throw error;
    });
    if (options.quiet && result.verdict !== 'holds') err.line(`${VERDICT_NAMES[result.verdict]}: ${command}`);
    await report();
    if (testcase.kind !== 'classic') dropSnapshots(testcase.build(seed));
    if (testcases.length > 1) print(['']);
    results.push(result);
  }
  if (results.length > 1) print(formatSummary(results, paint));
  return getWorstStatus(results.map(({ verdict }) => verdict));
}

interface RunContext {
  readonly run: typeof runTestcase;
  readonly seed: number;
  readonly command: string;
  readonly folder: string;
  readonly isTraced: boolean | undefined;
  readonly explain: typeof formatFailedRun | undefined;
  readonly print: (lines: readonly string[]) => void;
  readonly paint: Paint;
}

/** Runs one testcase, printing its acts (faults and requests) as they happen, and then its result. */
function runAndPrint(testcase: Testcase, context: RunContext): RunSummary {
  const { seed, command, folder, isTraced, print, paint } = context;
  const scenario = testcase.build(seed);
  const formatter = RUN_FORMATTERS[testcase.kind];
  print(formatter.formatHead(testcase.name, scenario, paint));
  const actFormatter = new ActFormatter(createActDetails(scenario), paint, createWording(scenario));
  const progress = new RunProgress(scenario.endTick);
  const onRareEvent = (event: RareEvent): void => {
    // Maelstrom's built-in services run from the first tick to the last, so there is nothing to tell.
    const lines = 'node' in event && isService(event.node, scenario) ? [] : actFormatter.add(event);
    if (lines.length > 0) progress.clear();
    print(lines);
  };
  const result = progress.showDuring(() =>
    context.run({ testcase, scenario, folder, isTraced, onRareEvent }),
  );
  print(actFormatter.end());
  const copiedLogs = hasClassicLogs(testcase) ? copyLogs(folder) : [];
  print(formatter.formatResult({ scenario, result, folder, copiedLogs, command }, paint));
  const hasFailed = result.rows.some(({ met, witness }) => !met && witness !== undefined);
  if (hasFailed && runsServices(scenario)) print(context.explain?.(testcase, scenario, paint) ?? []);
  return { ...result, score: formatter.formatScore(result) };
}

/**
 * Copies the logs of a classic testcase to the working directory, where the course's grading scripts expect
 * them. Returns the names of those copied, and warns about the rest.
 */
function copyLogs(folder: string): readonly string[] {
  const failures = new Map<string, string>();
  for (const name of CLASSIC_LOG_NAMES) {
    try {
      copyFileSync(join(folder, name), name);
    } catch (error) {
      if (!isSystemError(error)) throw error;
      failures.set(name, describeSystemError(error));
    }
  }
  const reasons = [...new Set(failures.values())].join(', ');
  if (failures.size > 0)
    err.line(
      `cannot copy ${joinWithAnd([...failures.keys()])} to the working directory: ${reasons}; see ${folder}`,
    );
  return CLASSIC_LOG_NAMES.filter((name) => !failures.has(name));
}
