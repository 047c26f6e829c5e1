/** The `torture` command: runs a scenario on real node processes, and checks it like a simulated run. */

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ExitStatus, getWorstStatus } from '../../../base/os/exit-status.ts';
import { APPLICATION_FILE, applicationCommand } from '../../../base/os/home.ts';
import { quotePath } from '../../../base/os/quote.ts';
import { badInput, badUsage } from '../../../base/os/user-error.ts';
import { out } from '../../../cli/output.ts';
import { choosePaint } from '../../../cli/paint.ts';
import type { RunFlags } from '../../../cli/run/run-testcases.ts';
import type { Loader } from '../../../runner/open/load.ts';
import { formatScenario } from '../../../runner/open/parse/format-scenario.ts';
import { formatRunCommand } from '../../../runner/open/run-command.ts';
import { runTestcase } from '../../../runner/open/run-testcase.ts';
import { INJECTED_FAULTS_FILE } from '../../../runner/open/saved-run.ts';
import type { Testcase } from '../../../runner/open/testcase.ts';
import { writeReport } from '../../../runner/report/pages/write-report.ts';
import type { Paint } from '../../../runner/report/terminal/paint.ts';
import { formatScenarioHeader, formatScenarioResult } from '../../../runner/report/terminal/scenario.ts';
import type { ScenarioResult } from '../../../runner/run/result.ts';
import { type RunListeners, type SimulatedRun, simulate } from '../../../runner/run/simulate.ts';
import { createRecorder } from '../../../runner/run/trace.ts';
import type { Verdict } from '../../../runner/run/verdict.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import { NODE_WORDING } from '../../../sim/trace/format/wording.ts';
import { RunMeasurer } from '../../../store/facts/run-measurer.ts';
import { DEFAULT_STORAGE } from '../../server/storage/engine.ts';
import { mergeTraces, type ReplayedProcessRun } from '../../torture/merge-traces.ts';
import { planTorture } from '../../torture/plan.ts';
import { torture as runNodeProcesses, type TortureResult } from '../../torture/torture.ts';
import { TortureError } from '../../torture/torture-error.ts';
import { withLiveBundle } from '../live/live-bundle.ts';
import { TortureProgress } from './progress.ts';
import { formatComparison } from './run-comparison.ts';

export interface TortureFlags {
  /** Path of the scenario file. */
  readonly file: string;
  readonly seed: number | undefined;
  readonly nodeCount: number | undefined;
  /** Overrides the scenario's duration. */
  readonly timeMs: number | undefined;
  readonly storage: string;
  readonly outFolder: string;
  /** Keep the nodes' data, logs and flight records even if the run passes. */
  readonly keep: boolean;
  /** Also simulate the same scenario, and print a comparison. */
  readonly compare: boolean;
  readonly color: boolean | undefined;
}

/** Torture output goes in its own subfolder, so that it does not overwrite simulated runs. */
const TORTURE_FOLDER = 'torture';
const NODES_FOLDER = 'nodes';
/** For each verdict of a run, whether it met its expectations. */
const MET_BY_VERDICT = { holds: 'yes', broken: 'no', undecided: 'undecided' } as const;

/** Everything that was observed in a run on real processes. */
interface RealRun extends TortureResult {
  /** What each incarnation (boot) of each node did, as recovered by replaying its recorded inputs. */
  readonly replays: readonly ReplayedProcessRun[];
  /** The events of the clients, the faults and all nodes, merged into one trace. */
  readonly trace: readonly RareEvent[];
}

/** Runs one scenario on real processes, prints the verdicts of its checkers, and returns the worst. */
export async function runTorture(flags: TortureFlags, { loadTestcase }: Loader): Promise<Verdict> {
  const testcase = loadTestcase(flags.file);
  const { seed = testcase.seed } = flags;
  const scenario = await withUserErrors(flags.file, () => planTorture(testcase.build(seed), flags));
  const paint = await choosePaint(flags.color);
  const { title, why, source, remarks } = scenario;
  out.lines(formatScenarioHeader({ testcase: testcase.name, title, why, source, seed, remarks }, paint));

  const folder = join(flags.outFolder, TORTURE_FOLDER, testcase.name, String(seed));
  const nodesFolder = join(folder, NODES_FOLDER);
  const run = await withUserErrors(flags.file, () =>
    runAndObserve(scenario, nodesFolder, flags.storage, paint),
  );
  const command = formatTortureCommand(flags, seed);
  const result = judgeAndWriteFiles(testcase, scenario, run, { folder, command });
  const problems = listProblems(run);

  printReplaySummary(run, problems, paint);
  const faultsPath = quotePath(join(folder, INJECTED_FAULTS_FILE));
  out.line(paint.faint(`  to simulate the same faults: ${applicationCommand()} ${faultsPath}`));
  const clientLoad = { clientCount: scenario.workload?.clients ?? 0 };
  out.lines(formatScenarioResult(result, clientLoad, { files: folder, command }, paint, NODE_WORDING));
  if (flags.compare) compareWithSimulation(scenario, run, result, paint);

  const verdict = problems.length > 0 ? 'broken' : result.verdict;
  if (verdict === 'holds' && !flags.keep) rmSync(nodesFolder, { recursive: true, force: true });
  else out.line(`  data, logs and records of the nodes: ${nodesFolder}`);
  return verdict === 'holds' && !run.isComplete ? 'undecided' : verdict;
}

/** Implements `run --live`: runs each scenario on real processes and in the simulator, and compares them. */
export async function tortureAll(flags: RunFlags, loader: Loader): Promise<ExitStatus> {
  const refused = (['loss', 'set', 'protocol'] as const).find((name) => flags[name] !== undefined);
  if (refused !== undefined) throw badUsage(`--${refused} is for simulated runs; leave out --live`);
  const defaults = { nodeCount: undefined, timeMs: undefined, storage: DEFAULT_STORAGE, keep: false };
  const verdicts: Verdict[] = [];
  for (const { file } of loader.loadTestcases(flags.paths))
    verdicts.push(await runTorture({ ...defaults, ...flags, file, compare: true }, loader));
  return getWorstStatus(verdicts);
}

/** Runs the scenario until it ends or the user interrupts it, and then replays what the nodes recorded. */
async function runAndObserve(
  scenario: Scenario,
  folder: string,
  storage: string,
  paint: Paint,
): Promise<RealRun> {
  const progress = new TortureProgress(scenario, paint);
  const abortController = new AbortController();
  const abort = (): void => abortController.abort();
  process.on('SIGINT', abort).on('SIGTERM', abort);
  const run = await runNodeProcesses({
    scenario,
    folder,
    program: APPLICATION_FILE,
    storage,
    onEvent: (event) => progress.record(event),
    signal: abortController.signal,
  }).finally(() => {
    progress.end();
    process.off('SIGINT', abort).off('SIGTERM', abort);
  });
  const replays = await withLiveBundle(async (live) =>
    run.incarnations.flatMap((incarnation) => {
      // An incarnation that failed to start has no flight record.
      const replayed = live.replayFlightFile(incarnation.flightRecordPath);
      return replayed === undefined ? [] : [{ incarnation, replayed }];
    }),
  );
  return { ...run, replays, trace: mergeTraces(run, replays) };
}

/** Runs the checkers on the trace, and writes the same files as for a simulated run, plus the faults. */
function judgeAndWriteFiles(
  testcase: Testcase,
  planned: Scenario,
  run: RealRun,
  { folder, command }: { readonly folder: string; readonly command: string },
): ScenarioResult {
  // A scenario's `endTick` is exclusive, while the run's is its last tick.
  const scenario = { ...planned, endTick: run.endTick + 1 };
  const execute = (_: Scenario, listeners: RunListeners) => feedTrace(run, listeners);
  const result = runTestcase({
    testcase: { ...testcase, kind: 'scenario' },
    scenario,
    folder,
    isTraced: true,
    execute,
  });
  const { rows, verdict, points, digest } = result;
  const judged = { rows, met: MET_BY_VERDICT[verdict] };
  const recording = { scenario, events: run.trace, judged, points, digest: `${digest}` };
  const faultsPath = join(folder, INJECTED_FAULTS_FILE);
  const playCommand = formatRunCommand(faultsPath, scenario.seed, 'play');
  writeReport(folder, { testcase, command, playCommand, recording, isReal: true });
  writeFileSync(
    faultsPath,
    formatScenario(withInjectedFaults(scenario, run, result.requestCounts.asked + countCalls(run))),
  );
  return result;
}

const countCalls = ({ trace }: RealRun) => trace.filter(({ kind }) => kind === 'called').length;

/** Lists the failures outside the checkers: unexpected exits, and replays that diverged. */
function listProblems({ problems, replays }: RealRun): readonly string[] {
  const divergedReplays = replays.flatMap(({ incarnation, replayed: { inputCountAtMismatch } }) =>
    inputCountAtMismatch === undefined
      ? []
      : `the replay of ${incarnation.flightRecordPath} diverges from the record at input ${inputCountAtMismatch}`,
  );
  return [...problems, ...divergedReplays];
}

function printReplaySummary(run: RealRun, problems: readonly string[], paint: Paint): void {
  const inputCount = run.replays.reduce((sum, { replayed }) => sum + replayed.inputCount, 0);
  const digests = problems.length === 0 ? ', with the same digests' : '';
  out.line(`  replayed ${inputCount} inputs of ${run.replays.length} node incarnations${digests}`);
  if (!run.isComplete) out.line(paint.bad('  stopped early: the verdicts cover the run until then'));
  for (const problem of problems) out.line(paint.bad(`  ${problem}`));
}

/**
 * Simulates the same scenario, and prints both runs side by side. A difference points to a flaw in either the
 * simulator's model or the real runtime.
 */
function compareWithSimulation(scenario: Scenario, run: RealRun, result: ScenarioResult, paint: Paint): void {
  const real = new RunMeasurer();
  for (const event of run.trace) real.add(event);
  const simulated = new RunMeasurer();
  const { messages } = simulate(scenario, { onEvent: (event) => simulated.add(event) });
  const tickCount = scenario.endTick;
  const runs = [
    { name: 'simulated', measured: simulated.end(), messageCount: messages.sent, tickCount },
    { name: 'real', measured: real.end(), messageCount: result.messages.sent, tickCount },
  ] as const;
  out.line();
  out.lines(formatComparison(runs, paint));
}

/** Builds a scenario from the faults that were really injected, so that they can be simulated and shrunk. */
function withInjectedFaults(
  scenario: Scenario,
  { injected, endTick }: RealRun,
  requestCount: number,
): Scenario {
  const { workload, heal } = scenario;
  const healedAt = injected.find(({ kind }) => kind === 'heal')?.at;
  return {
    ...scenario,
    acts: injected,
    workload: workload && { ...workload, operations: Math.max(1, requestCount) },
    heal: heal === undefined || healedAt === undefined ? undefined : { ...heal, at: healedAt },
    endTick: healedAt === undefined ? endTick + 1 : healedAt + (heal?.convergeTicks ?? 0),
  };
}

/** Stands in for `simulate`: feeds the trace of the real run to the listeners, and computes its digest. */
function feedTrace({ trace, replays }: RealRun, listeners: RunListeners): SimulatedRun {
  const recorder = createRecorder(listeners);
  for (const event of trace) recorder.recordRare(event);
  const sent = replays.reduce((sum, { replayed }) => sum + replayed.sentCount, 0);
  const received = replays.reduce((sum, { replayed }) => sum + replayed.receivedCount, 0);
  return { digest: recorder.digest, messages: { sent, received, undelivered: sent - received } };
}

async function withUserErrors<T>(scenarioFile: string, work: () => T | Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw error instanceof TortureError ? badInput(`${scenarioFile}: ${error.message}`) : error;
  }
}

function formatTortureCommand({ file, nodeCount, timeMs, storage }: TortureFlags, seed: number): string {
  const options = [
    ...(nodeCount === undefined ? [] : ['--nodes', nodeCount]),
    ...(timeMs === undefined ? [] : ['--time', `${timeMs}ms`]),
    ...(storage === DEFAULT_STORAGE ? [] : ['--storage', storage]),
  ];
  return [formatRunCommand(file, seed, 'torture'), ...options].join(' ');
}
