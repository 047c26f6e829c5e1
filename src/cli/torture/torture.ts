/**
 * The `torture` command: runs a scenario against real node processes, then checks and reports it like a
 * simulated run.
 */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Recording } from '../../explore/explain/recording.ts';
import { Judge } from '../../explore/judge.ts';
import type { RunMeasurements } from '../../explore/run-measurer.ts';
import { RunMeasurer } from '../../explore/run-measurer.ts';
import { DEFAULT_STORAGE } from '../../live/storage/engine.ts';
import type { ScenarioResult } from '../../report/result.ts';
import type { Paint } from '../../report/terminal/paint.ts';
import { formatComparison } from '../../report/terminal/run-comparison.ts';
import { formatScenarioHead, formatScenarioResult } from '../../report/terminal/scenario.ts';
import { formatScenario } from '../../scenario/format/format.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { FlightOfIncarnation } from '../../torture/merge-traces.ts';
import { mergeTraces } from '../../torture/merge-traces.ts';
import { planTorture } from '../../torture/plan.ts';
import type { TortureResult } from '../../torture/torture.ts';
import { torture as runOnRealProcesses } from '../../torture/torture.ts';
import { TortureError } from '../../torture/torture-error.ts';
import type { RareEvent, TraceEvent } from '../../trace/event.ts';
import { Recorder } from '../../trace/recorder.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { applicationCommand, programFile } from '../home.ts';
import { useLiveBundle } from '../live/live-bundle.ts';
import { out } from '../output.ts';
import { choosePaint } from '../paint.ts';
import { quotePath } from '../quote.ts';
import { writeReport } from '../report/write-report.ts';
import { runTestcase } from '../run/run-testcase.ts';
import type { RunListeners, SimulatedRun } from '../run/simulate-run.ts';
import { simulateRun } from '../run/simulate-run.ts';
import { formatRunCommand } from '../testcase/open-run.ts';
import type { Testcase } from '../testcase/testcase.ts';
import { loadTestcase, loadTestcases } from '../testcase/testcase.ts';
import { badInput } from '../user-error.ts';
import { TortureProgress } from './progress.ts';

export interface TortureFlags {
  /** Path of the scenario file. */
  readonly target: string;
  readonly seed: number | undefined;
  readonly nodes: number | undefined;
  /** Overrides the scenario's duration. */
  readonly timeMs: number | undefined;
  readonly storage: string;
  readonly out: string;
  /** Keep the nodes' data, logs and flight records even if the run passes. */
  readonly keep: boolean;
  /** Also simulate the same scenario, and print a comparison. */
  readonly compare: boolean;
  readonly colour: boolean | undefined;
}

/** Torture output goes in its own subfolder, so that it does not overwrite simulated runs. */
const TORTURE_FOLDER = 'torture';
const NODES_FOLDER = 'nodes';
const INJECTED_FAULTS_FILE = 'played.yaml';

/**
 * Runs one scenario on real processes, and prints its verdicts.
 * @throws UserError
 */
export async function torture(flags: TortureFlags): Promise<ExitStatus> {
  const testcase = loadTestcase(flags.target);
  const { seed = testcase.seed } = flags;
  const scenario = withUserErrors(flags.target, () =>
    planTorture(testcase.build(seed), { nodes: flags.nodes, timeMs: flags.timeMs }),
  );
  const paint = await choosePaint(flags.colour);
  const { title, why, source, remarks } = scenario;
  const heading = formatScenarioHead({ testcase: testcase.name, title, why, source, seed, remarks }, paint);
  for (const line of heading) out.line(line);
  const outputFolder = join(flags.out, TORTURE_FOLDER);
  const nodesFolder = join(outputFolder, testcase.name, String(seed), NODES_FOLDER);
  const run = await runOnProcesses(scenario, nodesFolder, flags, paint);
  const flights = await readFlights(run);
  const report = reportRun(
    { testcase, scenario, run, flights, outputFolder, command: formatTortureCommand(flags, seed) },
    paint,
  );
  if (flags.compare) compareWithSimulation(scenario, report, paint);
  const hasPassed = report.result.verdict === 'holds' && report.problems.length === 0;
  if (hasPassed && !flags.keep) rmSync(nodesFolder, { recursive: true, force: true });
  else out.line(`  data, logs and records of the nodes: ${nodesFolder}`);
  if (report.problems.length > 0 || report.result.verdict === 'broken') return EXIT.broken;
  return report.result.verdict === 'holds' && run.isComplete ? EXIT.holds : EXIT.undecided;
}

/**
 * Implements `run --live`: runs each scenario on real processes and in the simulator, and compares the two.
 */
export async function tortureAll({
  paths,
  ...flags
}: Pick<TortureFlags, 'seed' | 'out' | 'colour'> & {
  readonly paths: readonly string[];
}): Promise<ExitStatus> {
  const statuses: ExitStatus[] = [];
  for (const { file } of loadTestcases(paths))
    statuses.push(
      await torture({
        ...flags,
        target: file,
        nodes: undefined,
        timeMs: undefined,
        storage: DEFAULT_STORAGE,
        keep: false,
        compare: true,
      }),
    );
  if (statuses.includes(EXIT.broken)) return EXIT.broken;
  return statuses.find((status) => status !== EXIT.holds) ?? EXIT.holds;
}

async function runOnProcesses(
  scenario: Scenario,
  folder: string,
  flags: TortureFlags,
  paint: Paint,
): Promise<TortureResult> {
  const progress = new TortureProgress(scenario, paint);
  const abortController = new AbortController();
  const abort = (): void => abortController.abort();
  process.on('SIGINT', abort);
  process.on('SIGTERM', abort);
  try {
    const { storage } = flags;
    return await runOnRealProcesses({
      scenario,
      folder,
      program: programFile(),
      storage,
      onEvent: (event) => progress.record(event),
      signal: abortController.signal,
    });
  } catch (error) {
    throw error instanceof TortureError ? badInput(`${flags.target}: ${error.message}`) : error;
  } finally {
    progress.end();
    process.off('SIGINT', abort);
    process.off('SIGTERM', abort);
  }
}

/**
 * Replays the flight record (recorded inputs) of each incarnation (boot) of each node, to recover its
 * internal events and final state. An incarnation that failed to start has no record.
 */
function readFlights({ incarnations }: TortureResult): Promise<readonly FlightOfIncarnation[]> {
  return useLiveBundle(async (live) =>
    incarnations.flatMap((incarnation) => {
      const replayed = live.replayRecord(incarnation.flight);
      return replayed === undefined ? [] : [{ incarnation, replayed }];
    }),
  );
}

interface ReportedRun {
  readonly result: ScenarioResult;
  /** Failures outside the checkers: unexpected exits, and replays that diverged. */
  readonly problems: readonly string[];
  readonly measured: RunMeasurements;
}

interface FinishedTorture {
  readonly testcase: Testcase;
  readonly scenario: Scenario;
  readonly run: TortureResult;
  readonly flights: readonly FlightOfIncarnation[];
  /** The parent folder of all torture output. */
  readonly outputFolder: string;
  readonly command: string;
}

/** Merges the nodes' traces, runs the checkers on them, writes the output files and prints the result. */
function reportRun(finished: FinishedTorture, paint: Paint): ReportedRun {
  const { testcase, run, flights, outputFolder, command } = finished;
  // A scenario's `endTick` is exclusive, while the run's is its last tick.
  const scenario = { ...finished.scenario, endTick: run.endTick + 1 };
  const events = mergeTraces(run, flights);
  const execute = (_: Scenario, listeners: RunListeners): SimulatedRun =>
    replayEvents(events, flights, listeners);
  const folder = join(outputFolder, testcase.name, String(scenario.seed));
  const result = runTestcase({
    testcase,
    scenario,
    judge: new Judge(scenario),
    folder,
    trace: true,
    execute,
  });
  const testcasePath = join(folder, INJECTED_FAULTS_FILE);
  writeReport(folder, {
    testcase,
    command,
    play: formatRunCommand(testcasePath, scenario.seed, 'play'),
    recording: createRecording(scenario, events, result),
    isReal: true,
    story: undefined,
    odds: undefined,
  });
  writeFileSync(testcasePath, formatScenario(createSimulatedCopy(scenario, run, result)));
  const problems = listProblems(finished);
  printReplaySummary(finished, problems, paint);
  out.line(paint.faint(`  to simulate the same faults: ${applicationCommand()} ${quotePath(testcasePath)}`));
  const locations = { files: `all of it in ${folder}`, command };
  const clientLoad = { clients: scenario.workload?.clients ?? 0 };
  for (const line of formatScenarioResult(result, clientLoad, locations, paint)) out.line(line);
  const measurer = new RunMeasurer();
  for (const event of events) measurer.add(event);
  return { result, problems, measured: measurer.end() };
}

function createRecording(
  scenario: Scenario,
  events: readonly TraceEvent[],
  result: ScenarioResult,
): Recording {
  const { rows, verdict, points, digest } = result;
  return { scenario, events, judged: { rows, met: MET_BY_VERDICT[verdict] }, points, digest: `${digest}` };
}

function listProblems({ run, flights }: FinishedTorture): readonly string[] {
  const divergedReplays = flights.flatMap(({ incarnation, replayed: { firstDifferenceAt } }) =>
    firstDifferenceAt === undefined
      ? []
      : `the replay of ${incarnation.flight} differs from the record from input ${firstDifferenceAt} on`,
  );
  return [...run.unexpectedExits, ...divergedReplays];
}

function printReplaySummary(
  { run, flights }: FinishedTorture,
  problems: readonly string[],
  paint: Paint,
): void {
  const inputCount = flights.reduce((sum, { replayed }) => sum + replayed.inputs, 0);
  out.line(
    `  replayed ${inputCount} inputs of ${flights.length} node incarnations${problems.length === 0 ? ', with the same digests' : ''}`,
  );
  if (!run.isComplete) out.line(paint.bad('  stopped early: the verdicts cover the run until then'));
  for (const problem of problems) out.line(paint.bad(`  ${problem}`));
}

/**
 * Simulates the same scenario, and prints both runs side by side. A difference points to a flaw in either the
 * simulator's model or the real runtime.
 */
function compareWithSimulation(scenario: Scenario, { result, measured }: ReportedRun, paint: Paint): void {
  const measurer = new RunMeasurer();
  const { messages } = simulateRun(scenario, { onEvent: (event) => measurer.add(event) });
  const ticks = scenario.endTick;
  const runs = [
    { name: 'simulated', measured: measurer.end(), messages: messages.sent, ticks },
    { name: 'real', measured, messages: result.messages.sent, ticks },
  ] as const;
  out.line();
  for (const line of formatComparison(runs, paint)) out.line(line);
}

/**
 * Builds a scenario from the faults that were actually injected. If it also fails in the simulator, it can be
 * shrunk.
 */
function createSimulatedCopy(
  scenario: Scenario,
  { injected, endTick }: TortureResult,
  { answers }: ScenarioResult,
): Scenario {
  const { workload, heal } = scenario;
  const healedAt = injected.find(({ kind }) => kind === 'heal')?.at;
  return {
    ...scenario,
    acts: injected,
    workload: workload && { ...workload, operations: Math.max(1, answers.asked) },
    heal: heal === undefined || healedAt === undefined ? undefined : { ...heal, at: healedAt },
    endTick: healedAt === undefined ? endTick + 1 : healedAt + (heal?.convergeTicks ?? 0),
  };
}

/** For each verdict of a run, whether it met its expectations. */
const MET_BY_VERDICT = { holds: 'yes', broken: 'no', undecided: 'undecided' } as const;

/**
 * Stands in for `simulateRun`: feeds the events of the real run to the listeners, and computes their digest.
 */
function replayEvents(
  events: readonly RareEvent[],
  flights: readonly FlightOfIncarnation[],
  listeners: RunListeners,
): SimulatedRun {
  const { onRareEvent, onEvent } = listeners;
  const recorder = new Recorder({
    ...(onRareEvent === undefined ? {} : { onRareEvent }),
    ...(onEvent === undefined ? {} : { onEvent }),
  });
  for (const event of events) recorder.rare(event);
  const sent = flights.reduce((sum, { replayed }) => sum + replayed.sent, 0);
  const received = flights.reduce((sum, { replayed }) => sum + replayed.received, 0);
  return { digest: recorder.digest, messages: { sent, received, undelivered: sent - received } };
}

/** Calls `plan`, converting a `TortureError` to a `UserError`. */
function withUserErrors<T>(target: string, plan: () => T): T {
  try {
    return plan();
  } catch (error) {
    throw error instanceof TortureError ? badInput(`${target}: ${error.message}`) : error;
  }
}

function formatTortureCommand({ target, nodes, timeMs, storage }: TortureFlags, seed: number): string {
  const options = [
    ...(nodes === undefined ? [] : ['--nodes', nodes]),
    ...(timeMs === undefined ? [] : ['--time', `${timeMs}ms`]),
    ...(storage === DEFAULT_STORAGE ? [] : ['--storage', storage]),
  ];
  return [formatRunCommand(target, seed, 'torture'), ...options].join(' ');
}
