import { join } from 'node:path';
import { createRenamer, isServiceHostEvent } from '../../explore/program-names.ts';
import { ActFormatter } from '../../report/terminal/act-formatter.ts';
import type { Paint } from '../../report/terminal/paint.ts';
import type { RunSummary } from '../../report/terminal/run.ts';
import { formatSummary } from '../../report/terminal/run.ts';
import { runInMacrotask } from '../../sweep/run-in-macrotask.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { InternalError } from '../internal-error.ts';
import { err, out } from '../output.ts';
import { choosePaint } from '../paint.ts';
import { runAndWriteReport } from '../report/write-report.ts';
import { formatRunCommand } from '../testcase/open-run.ts';
import type { Testcase } from '../testcase/testcase.ts';
import { loadTestcases } from '../testcase/testcase.ts';
import { createActDetails } from './act-details.ts';
import type { RunPrinter } from './run-printer.ts';
import { PRINTERS } from './run-printer.ts';
import { runTestcase } from './run-testcase.ts';

export interface RunOptions {
  /** Testcase files and folders, as given on the command line. */
  readonly paths: readonly string[];
  /** If `undefined`, each testcase uses its own seed. */
  readonly seed: number | undefined;
  readonly out: string;
  /** Whether to print failures only. */
  readonly quiet: boolean;
  /** Whether to write every event to trace.ndjson. */
  readonly trace: boolean;
  /** Whether to write report.html for each run. */
  readonly report: boolean;
  /** If `undefined`, decided by the terminal and environment. */
  readonly colour: boolean | undefined;
}

/**
 * Implements the default command: runs each testcase once, printing its faults and verdicts and writing its
 * output files.
 */
export async function run(options: RunOptions): Promise<ExitStatus> {
  const testcases = loadTestcases(options.paths);
  const paint = await choosePaint(options.colour);
  return runInMacrotask(() => runAll(testcases, options, paint));
}

function runAll(testcases: readonly Testcase[], options: RunOptions, paint: Paint): ExitStatus {
  const print = options.quiet ? () => {} : (line: string) => out.line(line);
  const results: RunSummary[] = [];
  for (const testcase of testcases) {
    const printer = PRINTERS[testcase.kind];
    const { seed = testcase.seed } = options;
    const command = formatRunCommand(testcase.file, seed);
    const result = InternalError.guard(command, () =>
      runAndPrint(testcase, { seed, command, options, printer }, print, paint),
    );
    if (options.quiet && result.verdict !== 'holds') err.line(`${result.verdict}: ${command}`);
    if (options.report) {
      const reportPath = InternalError.guard(command, () =>
        runAndWriteReport(testcase, seed, options.out, command),
      );
      print(`  report  ${reportPath}`);
    }
    if (testcases.length > 1) print('');
    results.push(result);
  }
  if (results.length > 1) for (const line of formatSummary(results, paint)) print(line);
  return chooseExitStatus(results);
}

interface RunContext {
  readonly seed: number;
  readonly command: string;
  readonly options: RunOptions;
  readonly printer: RunPrinter;
}

/** Runs one testcase, printing its acts (faults and requests) as they happen, and then its result. */
function runAndPrint(
  testcase: Testcase,
  { seed, command, options, printer }: RunContext,
  print: (line: string) => void,
  paint: Paint,
): RunSummary {
  const scenario = testcase.build(seed);
  for (const line of printer.formatHead(testcase.name, scenario, paint)) print(line);
  const folder = join(options.out, testcase.name, `${seed}`);
  const renameHosts = createRenamer(scenario);
  const actFormatter = new ActFormatter(createActDetails(scenario), paint);
  const printRenamed = (line: string): void => print(renameHosts(line));
  const result = runTestcase({
    testcase,
    scenario,
    judge: printer.createJudge(scenario),
    folder,
    trace: options.trace,
    onRareEvent: (event) => {
      if (!isServiceHostEvent(event, scenario))
        for (const line of actFormatter.add(event)) printRenamed(line);
    },
  });
  for (const line of actFormatter.end()) printRenamed(line);
  for (const line of printer.formatResult({ scenario, result, folder, command }, paint)) printRenamed(line);
  return { ...result, score: printer.formatScore(result) };
}

/** Returns the exit status for the worst verdict. */
function chooseExitStatus(results: readonly RunSummary[]): ExitStatus {
  if (results.some(({ verdict }) => verdict === 'broken')) return EXIT.broken;
  return results.some(({ verdict }) => verdict === 'undecided') ? EXIT.undecided : EXIT.holds;
}
