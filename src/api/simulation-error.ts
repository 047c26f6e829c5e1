import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hashText } from '../base/lib/hash.ts';
import { toOneLine } from '../base/os/secrets.ts';
import { isSystemError } from '../base/os/system-error.ts';
import { formatScenario, withoutDefaults } from '../runner/open/parse/format-scenario.ts';
import { relocateScenarioPaths } from '../runner/open/relocate.ts';
import { formatRunCommand } from '../runner/open/run-command.ts';
import { formatEvents, formatLeadUp } from '../runner/report/terminal/lead-up.ts';
import { PLAIN } from '../runner/report/terminal/paint.ts';
import { runUntilFailure } from '../runner/run/run-until-failure.ts';
import { simulate } from '../runner/run/simulate.ts';
import type { FileExtension } from '../scenario/file/scenario-fields.ts';
import type { Scenario as InternalScenario } from '../scenario/scenario.ts';
import type { RareEvent } from '../sim/trace/event.ts';
import { listFaultPeriods } from '../sim/trace/fault-periods.ts';
import { hostNumber } from '../sim/world/node-ids.ts';
import { CustomProtocolError } from '../systems/sandbox/custom-protocol-error.ts';
import type { Scenario } from './scenario.ts';
import { findCallerPosition } from './stack-frames.ts';
import { formatCounterexample, SweepError } from './sweep-error.ts';

/** Limit on the activity events shown, and separately on the faults. More would bury the stack trace. */
const MAX_EVENTS = 15;
const SAVED_RUNS = join('out', 'simulate');

/** Thrown by `simulate` when a run fails. `cause` is the error of the test, the protocol or a check. */
export class SimulationError extends Error {
  override readonly name = 'SimulationError';
  readonly seed: number;
  /**
   * A scenario that reproduces the run without the test function, for `run` and `sweep`. The test's actions
   * appear in it as faults and operations.
   */
  readonly scenario: Scenario;

  constructor(message: string, seed: number, scenario: Scenario, cause: unknown) {
    super(message, { cause });
    this.seed = seed;
    this.scenario = scenario;
  }
}

interface FailedTest {
  readonly folder: string;
  readonly reproduce: string;
  readonly notes: readonly string[];
  readonly extension: FileExtension | undefined;
}

/** Creates the error for a failed run, which is given in both its internal and its public form. */
export function createSimulationError(
  internalScenario: InternalScenario,
  scenario: Scenario,
  cause: unknown,
  { folder, reproduce, notes, extension }: FailedTest,
): SimulationError {
  const { title, seed } = internalScenario;
  const lines = [
    `${title}: failed with seed ${seed}`,
    ...formatCause(internalScenario, cause, (text) => withoutDefaults(text, extension)),
    ...notes,
    ...(internalScenario.system ? saveRun(internalScenario, folder) : []),
    `reproduce: the same test with ${reproduce}`,
  ];
  return new SimulationError(lines.join('\n'), seed, scenario, cause);
}

/**
 * Saves the run as a scenario file, and formats the command that opens it.
 * @param folder to which the paths of the scenario are relative
 */
function saveRun(scenario: InternalScenario, folder: string): readonly string[] {
  const text = formatScenario(relocateScenarioPaths(scenario, join(folder, 'test'), join(SAVED_RUNS, 'run')));
  // Tests that run side by side must not share a file.
  const file = join(SAVED_RUNS, `${(hashText(text, 0) >>> 0).toString(16)}.yaml`);
  try {
    mkdirSync(SAVED_RUNS, { recursive: true });
    writeFileSync(file, text);
  } catch (error) {
    // The failure of the test matters more.
    if (isSystemError(error)) return [];
    throw error;
  }
  return [`open in a browser: ${formatRunCommand(file, scenario.seed, 'play')}`];
}

/** Formats a failed check with its shrunk scenario, and any other error with the events that preceded it. */
function formatCause(
  internalScenario: InternalScenario,
  cause: unknown,
  shorten: (text: string) => string,
): readonly string[] {
  if (cause instanceof SweepError)
    return cause.failures.flatMap((failure) => [
      toOneLine(failure.why),
      ...formatCounterexample(failure, shorten),
    ]);
  if (cause instanceof CustomProtocolError)
    return [cause.message, ...withHeading(formatLeadUp(internalScenario, MAX_EVENTS, PLAIN))];
  const { message = String(cause) } = (cause ?? {}) as Partial<Error>;
  // The `TypeError` of `fetch` only says `fetch failed`. The reason is in its own cause.
  const detail = cause instanceof TypeError && cause.cause instanceof Error ? `: ${cause.cause.message}` : '';
  const position = findCallerPosition(cause);
  const location = position === undefined ? [] : [`at ${position}`];
  const events =
    internalScenario.system?.code?.explainer.formatLeadUp(internalScenario, message + detail) ??
    formatLastEvents(internalScenario);
  return [message + detail, ...location, ...withHeading(events)];
}

function withHeading(eventLines: readonly string[]): readonly string[] {
  return eventLines.length === 0 ? [] : ['what happened last:', ...eventLines];
}

/** Events that occur in every run, and are not worth showing. */
const ROUTINE_EVENTS: readonly RareEvent['kind'][] = ['host-created', 'surveyed'];
/** Events that change the environment of the nodes. Crashes and pauses count as activity of the nodes. */
const FAULT_EVENTS: readonly RareEvent['kind'][] = [
  'fault-installed',
  'fault-removed',
  'host-slowed',
  'clock-changed',
  'disk-changed',
  'loss-changed',
];

/** Replays the run, and formats its last events apart from packets and timers. */
function formatLastEvents(internalScenario: InternalScenario): readonly string[] {
  const events: RareEvent[] = [];
  runUntilFailure(() => simulate(internalScenario, { onRareEvent: (event) => void events.push(event) }));
  const notableEvents = events.filter(({ kind }) => !ROUTINE_EVENTS.includes(kind));
  return formatEvents(
    selectRecentEvents(notableEvents, internalScenario.hosts.length),
    internalScenario,
    PLAIN,
  );
}

/** Selects the most recent activity of clients and nodes, plus the faults that were active during it. */
function selectRecentEvents(events: readonly RareEvent[], hostCount: number): readonly RareEvent[] {
  const activity = events.filter(({ kind }) => !FAULT_EVENTS.includes(kind)).slice(-MAX_EVENTS);
  const firstIndex = activity[0] === undefined ? 0 : events.indexOf(activity[0]);
  const activeFaults = listFaultPeriods(events.slice(0, firstIndex), (node) => hostNumber(node, hostCount))
    .filter(({ to }) => to === undefined)
    .map(({ cause }) => cause);
  const laterFaults = events.slice(firstIndex).filter(({ kind }) => FAULT_EVENTS.includes(kind));
  const selectedEvents = new Set([...activity, ...[...activeFaults, ...laterFaults].slice(-MAX_EVENTS)]);
  return events.filter((event) => selectedEvents.has(event));
}
