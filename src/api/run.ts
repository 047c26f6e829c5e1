/** Implements the library's `run`: simulates one scenario under one seed. */

import { join } from 'node:path';
import { MAX_SEED } from '../base/lib/random.ts';
import { runInMacrotask } from '../base/os/run-in-macrotask.ts';
import { maskSecrets, maskText } from '../base/os/secrets.ts';
import type { HistoryEvent } from '../check/history/event.ts';
import { type Recording, recordRun } from '../runner/explain/recording.ts';
import { InternalError } from '../runner/open/internal-error.ts';
import type { Loader } from '../runner/open/load.ts';
import { runTestcase } from '../runner/open/run-testcase.ts';
import { formatLeadUp } from '../runner/report/terminal/lead-up.ts';
import { PLAIN } from '../runner/report/terminal/paint.ts';
import { ClientHistory, chooseHistoryModel } from '../runner/run/client-history.ts';
import { simulate } from '../runner/run/simulate.ts';
import { dropSnapshots } from '../runner/run/snapshots.ts';
import type { Scenario as InternalScenario } from '../scenario/scenario.ts';
import type { RareEvent, TraceEvent } from '../sim/trace/event.ts';
import { CustomProtocolError } from '../systems/sandbox/custom-protocol-error.ts';
import { explainRun } from './explain.ts';
import { checkDeterministic } from './in-process-protocol.ts';
import { type OpenedScenario, openScenario, type ScenarioSource, saveScenario } from './open.ts';
import { rejectUnknownOptions, requireInteger, resolveFolder } from './options.ts';
import { getVerdict, listChecks, type RunResult, toPlainEvent } from './result.ts';

export interface RunOptions {
  /** Seed for all random choices. Default: the scenario's seed, or 1. */
  readonly seed?: number | undefined;
  /** Base folder for the path of the scenario, or of its protocol. Default: the working directory. */
  readonly folder?: string | URL | undefined;
  /** Folder to write the run's output files to, as the command line does. By default nothing is written. */
  readonly out?: string | undefined;
}

const KNOWN_OPTIONS: Readonly<Record<keyof RunOptions, true>> = { seed: true, folder: true, out: true };

export async function runScenario(
  source: ScenarioSource,
  options: RunOptions,
  loader: Loader,
): Promise<RunResult> {
  rejectUnknownOptions(options, KNOWN_OPTIONS);
  let opened = openScenario(source, resolveFolder(options), loader);
  const { seed = opened.testcase.seed, out } = options;
  requireInteger('seed', seed, 0, MAX_SEED);
  const runFolder = out === undefined ? undefined : join(out, opened.testcase.name, `${seed}`);
  // The files of a run refer to its scenario file, so a scenario object has to become one.
  if (runFolder !== undefined) opened = saveScenario(opened, runFolder);
  const scenario = await runInMacrotask(() => opened.testcase.build(seed));
  // Services cannot be simulated from inside a promise callback, since they drain the microtask queue.
  return runInMacrotask(() => runAndCheck(opened, scenario, runFolder)).finally(() =>
    dropSnapshots(scenario),
  );
}

function runAndCheck(
  opened: OpenedScenario,
  scenario: InternalScenario,
  runFolder: string | undefined,
): RunResult {
  const { testcase } = opened;
  const { seed } = scenario;
  const command = opened.commandFor(seed);
  // Services cannot be simulated again after an `await`, so their events and history are kept from this run.
  const kept = scenario.system && new KeptRun();
  const testcaseResult = withReproduction(scenario, command, () =>
    runTestcase({ testcase, scenario, folder: runFolder, ...kept?.listeners }),
  );
  const digest = `${testcaseResult.digest}`;
  if (opened.inProcessProtocol !== undefined)
    withReproduction(scenario, command, () => checkDeterministic(scenario, digest));
  const { judged, points } = testcaseResult;
  let recording: Recording | undefined = kept &&
    judged && { scenario, events: kept.events, judged, points, digest };
  const getRecording = (): Recording => {
    recording ??= recordRun(scenario);
    return recording;
  };
  const verdict = getVerdict(testcaseResult);
  // Only a failure needs the traffic of services.
  if (kept !== undefined && verdict === 'failed') recording = recordRun(scenario);
  const result = {
    passed: verdict === 'passed',
    verdict,
    title: scenario.title,
    seed,
    digest,
    checks: maskSecrets(listChecks(testcaseResult)),
    command,
    history: () => kept?.history ?? recordHistory(scenario),
    events: () => getRecording().events.map(toPlainEvent),
  };
  return { ...result, explain: () => maskText(explainRun(result, getRecording)) };
}

/** Collects all events of a run, and its client history. */
class KeptRun {
  readonly events: TraceEvent[] = [];
  readonly history: HistoryEvent[] = [];
  readonly listeners = {
    onEvent: (event: TraceEvent): void => void this.events.push(event),
    onHistoryEvent: (event: HistoryEvent): void => void this.history.push(event),
  };
}

/** Repeats a run to collect its client history. */
function recordHistory(scenario: InternalScenario): readonly HistoryEvent[] {
  const clients = new ClientHistory(chooseHistoryModel(scenario));
  const history: HistoryEvent[] = [];
  const onRareEvent = (event: RareEvent): void => {
    const historyEvent = clients.add(event);
    if (historyEvent !== undefined) history.push(historyEvent);
  };
  simulate(scenario, { onRareEvent });
  return history;
}

/**
 * Thrown by `run` when a custom protocol throws or does something forbidden. Wraps the simulator's
 * `CustomProtocolError`, adding the last events and the command that reproduces the run. `cause` is the
 * protocol's original error.
 */
class ProtocolError extends Error {
  override readonly name = 'ProtocolError';
}

/** Number of events shown in a `ProtocolError`. More would bury the stack trace. */
const MAX_EVENTS = 10;

/** Calls `work`, adding the reproduction command to any error, and the last events to a protocol's. */
function withReproduction<T>(scenario: InternalScenario, command: string, work: () => T): T {
  try {
    return InternalError.guard(command, work);
  } catch (error) {
    if (!(error instanceof CustomProtocolError)) throw error;
    // If the simulator itself raised the error, the cause only repeats the message, so omit it.
    const cause = error.cause instanceof CustomProtocolError ? {} : { cause: error.cause };
    const events = formatLeadUp(scenario, MAX_EVENTS, PLAIN);
    const eventLines = events.length === 0 ? [] : ['the last events that led to it:', ...events];
    throw new ProtocolError([error.message, ...eventLines, `reproduce: ${command}`].join('\n'), cause);
  }
}
