/** The function `run` of the library: one scenario under one seed. */
import { join } from 'node:path';
import type { HistoryEvent } from '../check/history/event.ts';
import { formatLeadUp } from '../cli/explain/lead-up.ts';
import { InternalError } from '../cli/internal-error.ts';
import { runTestcase } from '../cli/run/run-testcase.ts';
import { ClientHistory, chooseHistoryFamily } from '../explore/client-history.ts';
import type { Recording } from '../explore/explain/recording.ts';
import { recordRun } from '../explore/explain/recording.ts';
import { Judge } from '../explore/judge.ts';
import { CustomProtocolError } from '../hosted/protocol/custom-protocol-error.ts';
import { simulate } from '../hosted/simulate.ts';
import { MAX_SEED } from '../lib/random.ts';
import { PLAIN } from '../report/terminal/paint.ts';
import type { Scenario as BuiltScenario, Scenario } from '../scenario/scenario.ts';
import { SERVICES } from '../scenario/services.ts';
import { runInMacrotask } from '../sweep/run-in-macrotask.ts';
import type { RareEvent } from '../trace/event.ts';
import { Recorder } from '../trace/recorder.ts';
import { explainRun } from './explain.ts';
import { checkDeterministic } from './in-process-protocol.ts';
import type { OpenedScenario, ScenarioSource } from './open.ts';
import { openScenario, saveScenario } from './open.ts';
import { rejectUnknownOptions, requireInteger, resolveFolder } from './options.ts';
import type { RunResult } from './result.ts';
import { getVerdict, listChecks, toPlainEvent } from './result.ts';

export interface RunOptions {
  /** The seed of all random choices. Default: the seed of the scenario, or 1. */
  readonly seed?: number | undefined;
  /**
   * The folder to which the path of the scenario is relative; for an object, the path of its protocol. Default:
   * the working directory.
   */
  readonly folder?: string | URL | undefined;
  /**
   * Writes the files of the run below this folder, as the command line does. By default no files are written.
   */
  readonly out?: string | undefined;
}

const OPTIONS: Readonly<Record<keyof RunOptions, true>> = { seed: true, folder: true, out: true };

export async function runScenario(source: ScenarioSource, options: RunOptions): Promise<RunResult> {
  rejectUnknownOptions(options, OPTIONS);
  const openedSource = openScenario(source, resolveFolder(options));
  const { seed = openedSource.testcase.seed, out } = options;
  requireInteger('seed', seed, 0, MAX_SEED);
  const folder = out === undefined ? undefined : join(out, openedSource.testcase.name, `${seed}`);
  const opened = folder === undefined ? openedSource : saveScenario(openedSource, folder);
  const { testcase } = opened;
  const scenario = testcase.build(seed);
  return runInMacrotask(() => runOpened(opened, scenario, folder));
}

function runOpened(opened: OpenedScenario, scenario: BuiltScenario, folder: string | undefined): RunResult {
  const { testcase } = opened;
  const { seed } = scenario;
  const judge = testcase.kind === 'scenario' ? new Judge(scenario) : undefined;
  const command = opened.commandFor(seed);
  const testcaseResult = withReproduction(scenario, command, () =>
    runTestcase({ testcase, scenario, judge, folder, trace: false }),
  );
  const digest = `${testcaseResult.digest}`;
  if (opened.inProcessProtocol !== undefined)
    withReproduction(scenario, command, () => checkDeterministic(scenario, digest));
  let recording: Recording | undefined;
  const record = (): Recording => {
    recording ??= recordRun(scenario);
    return recording;
  };
  const verdict = getVerdict(testcaseResult);
  // Services cannot be simulated while promises of the test are executed, and tests call these functions there.
  const isService = scenario.protocol?.file === SERVICES;
  const history = isService ? recordHistory(scenario) : undefined;
  if (isService) record();
  const result = {
    passed: verdict === 'passed',
    verdict,
    title: scenario.title,
    seed,
    digest,
    checks: listChecks(testcaseResult),
    command,
    history: () => history ?? recordHistory(scenario),
    events: () => record().events.map(toPlainEvent),
  };
  return { ...result, explain: () => explainRun(result, record) };
}

/** The history of the clients in a run. */
function recordHistory(scenario: BuiltScenario): readonly HistoryEvent[] {
  const clients = new ClientHistory(chooseHistoryFamily(scenario));
  const history: HistoryEvent[] = [];
  const onRareEvent = (event: RareEvent): void => {
    const historyEvent = clients.add(event);
    if (historyEvent !== undefined) history.push(historyEvent);
  };
  simulate(scenario, new Recorder({ onRareEvent }));
  return history;
}

/**
 * The error that users of `run` get if a protocol throws, or does something that protocols cannot do. Inside the
 * simulator that is a `CustomProtocolError`; this one adds the last events and the command that reproduces it.
 * `cause` is the error that the protocol has thrown.
 */
class ProtocolError extends Error {
  override readonly name = 'ProtocolError';
}

/** More events would hide the stack of the error. */
const MAX_EVENTS = 10;

/**
 * Executes a part of a run. Errors are reported with the events that led to them, and with the command that
 * reproduces them.
 */
function withReproduction<T>(scenario: Scenario, command: string, work: () => T): T {
  try {
    return InternalError.guard(command, work);
  } catch (error) {
    if (!(error instanceof CustomProtocolError)) throw error;
    // If the simulator itself rejected something, the cause is a nested `CustomProtocolError` that only repeats the message.
    const cause = error.cause instanceof CustomProtocolError ? {} : { cause: error.cause };
    const events = formatLeadUp(scenario, MAX_EVENTS, PLAIN);
    const story = events.length === 0 ? [] : ['the last events that led to it:', ...events];
    throw new ProtocolError([error.message, ...story, `reproduce: ${command}`].join('\n'), cause);
  }
}
