/** The entry of the bundle for `.conf` files alone. It is a third of the main bundle's size. */
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { type ExitStatus, getWorstStatus } from '../base/os/exit-status.ts';
import { findTestcases } from '../runner/open/find.ts';
import { runGuarded } from '../runner/open/internal-error.ts';
import { CLASSIC_EXTENSIONS } from '../runner/open/parse/testcase.ts';
import { formatRunCommand } from '../runner/open/run-command.ts';
import { runPlan } from '../runner/open/run-plan.ts';
import { loadAll, loadClassicTestcase, type Testcase } from '../runner/open/testcase.ts';
import type { Paint } from '../runner/report/terminal/paint.ts';
import { formatSummary, type RunSummary } from '../runner/report/terminal/run.ts';
import { exitWith } from './exit-with.ts';
import { DEFAULT_OUT } from './flags.ts';
import { out } from './output.ts';
import { choosePaint } from './paint.ts';
import type { PlainRun } from './plain-run.ts';
import { copyLogs } from './run/copy-logs.ts';
import { RunPrinter } from './run/run-printer.ts';

export function startClassic(plainRun: PlainRun, args: readonly string[]): void {
  exitWith(runAll(plainRun), args);
}

async function runAll({ paths, seed: givenSeed }: PlainRun): Promise<ExitStatus> {
  // 1. Parse all files, so that a mistake in one is reported before anything runs.
  const testcases = loadAll(findTestcases(paths, CLASSIC_EXTENSIONS), loadClassicTestcase);
  const paint = await choosePaint(undefined);
  const summaries: RunSummary[] = [];
  for (const testcase of testcases) {
    const seed = givenSeed ?? testcase.seed;
    const command = formatRunCommand(testcase, seed);
    summaries.push(await runGuarded(command, () => runOne(testcase, seed, command, paint)));
    if (testcases.length > 1) out.lines(['']);
  }
  // The code cache is written only under the flags of the start.
  setInlining('usual');
  if (testcases.length > 1) out.lines(formatSummary(summaries, paint));
  return getWorstStatus(summaries.map(({ verdict }) => verdict));
}

function runOne(testcase: Testcase, seed: number, command: string, paint: Paint): RunSummary {
  // 2. Build the scenario: which nodes start and fail when, and what the clients request.
  const scenario = testcase.build(seed);
  setInlining(scenario.hosts.length <= MAX_SHORT_RUN_NODES ? 'short' : 'usual');

  // 3. Simulate it. A log can be larger than memory, so its lines go to the folder and to the grader as they come.
  const folder = join(DEFAULT_OUT, testcase.name, `${seed}`);
  const printer = new RunPrinter(testcase, scenario, (lines) => out.lines(lines), paint);
  printer.printHead();
  const result = printer.printActs((onRareEvent) => runPlan({ testcase, scenario, folder, onRareEvent }));

  // 4. Write the logs to the working directory.
  const copiedLogs = copyLogs(folder);

  // 5. Print the grade that dbg.log has earned.
  return printer.printResult({ result, folder, copiedLogs, command });
}

/** A run with up to this many nodes is over while V8 is still compiling, so it is faster with less inlining. */
const MAX_SHORT_RUN_NODES = 100;
const INLINED_BYTES = { short: 200, usual: 920 };

function setInlining(run: keyof typeof INLINED_BYTES): void {
  setFlagsFromString(`--max-inlined-bytecode-size-cumulative=${INLINED_BYTES[run]}`);
}
