import { repeatsOperation } from '../cli/explain/http-events.ts';
import { formatEventLines, formatLeadUp } from '../cli/explain/lead-up.ts';
import { findSignal } from '../explore/explain/signal-note.ts';
import { runUntilFailure } from '../explore/failures.ts';
import { CustomProtocolError } from '../hosted/protocol/custom-protocol-error.ts';
import { simulate } from '../hosted/simulate.ts';
import { PLAIN } from '../report/terminal/paint.ts';
import type { Scenario as BuiltScenario } from '../scenario/scenario.ts';
import type { RareEvent } from '../trace/event.ts';
import { Recorder } from '../trace/recorder.ts';
import type { Scenario } from './scenario.ts';
import { findCallerPosition } from './stack-frames.ts';
import { formatCounterexample, SweepError } from './sweep-error.ts';

/**
 * Thrown by `simulate` when a run fails. `cause` is the error from the test function, the protocol or a
 * check.
 */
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

/**
 * Creates the error for a failed run, replaying the run to show the last events.
 * @param built the recorded run in its internal form
 * @param scenario the same run as a public scenario object
 */
export function createSimulationError(
  built: BuiltScenario,
  scenario: Scenario,
  cause: unknown,
): SimulationError {
  const { title, seed } = built;
  const lines = [
    `${title}: failed with seed ${seed}`,
    ...formatCause(built, cause),
    `reproduce: the same test with the option seeds: [${seed}, ${seed}]`,
  ];
  return new SimulationError(lines.join('\n'), seed, scenario, cause);
}

/** Formats a failed check with its shrunk scenario, and any other error with the events that preceded it. */
function formatCause(built: BuiltScenario, cause: unknown): readonly string[] {
  if (cause instanceof SweepError)
    return cause.failures.flatMap((failure) => [failure.why, ...formatCounterexample(failure)]);
  const { message = String(cause), cause: reason } = (cause ?? {}) as Partial<Error>;
  // `fetch failed` is uninformative without its cause.
  const hasReason = cause instanceof TypeError && reason instanceof Error;
  const events =
    cause instanceof CustomProtocolError ? formatLeadUp(built, MAX_EVENTS, PLAIN) : formatLastEvents(built);
  const position = cause instanceof CustomProtocolError ? undefined : findCallerPosition(cause);
  return [
    hasReason ? `${message}: ${reason.message}` : message,
    ...(position === undefined ? [] : [`at ${position}`]),
    ...(events.length === 0 ? [] : ['what happened last:', ...events]),
  ];
}

/**
 * Limit on the activity events shown, and separately on the fault events. More would bury the stack trace.
 */
const MAX_EVENTS = 15;
/** Events that occur in every run, and are not worth showing. */
const ROUTINE_EVENTS: readonly RareEvent['kind'][] = ['host-created', 'surveyed'];
/** Events that change the environment of the nodes, as opposed to client and node activity. */
const FAULT_EVENTS: readonly RareEvent['kind'][] = [
  'fault-installed',
  'fault-removed',
  'host-slowed',
  'clock-changed',
  'disk-changed',
  'loss-changed',
];

function formatLastEvents(built: BuiltScenario): readonly string[] {
  const events: RareEvent[] = [];
  runUntilFailure(() => simulate(built, new Recorder({ onRareEvent: (event) => void events.push(event) })));
  const notableEvents = events.filter(
    (event) => !ROUTINE_EVENTS.includes(event.kind) && !repeatsOperation(event),
  );
  return formatEventLines(selectRecentEvents(notableEvents), built, PLAIN);
}

/**
 * Selects the most recent client and node activity, plus the faults that were active at any time during it.
 */
function selectRecentEvents(events: readonly RareEvent[]): readonly RareEvent[] {
  const activity = events.filter(({ kind }) => !FAULT_EVENTS.includes(kind)).slice(-MAX_EVENTS);
  const firstIndex = activity[0] === undefined ? 0 : events.indexOf(activity[0]);
  const activeFaults = findActiveFaults(events.slice(0, firstIndex));
  const laterFaults = events.slice(firstIndex).filter(({ kind }) => FAULT_EVENTS.includes(kind));
  const selectedEvents = new Set([...activity, ...[...activeFaults, ...laterFaults].slice(-MAX_EVENTS)]);
  return events.filter((event) => selectedEvents.has(event));
}

/** Returns the events that started a fault which is still active after the last of `events`. */
function findActiveFaults(events: readonly RareEvent[]): readonly RareEvent[] {
  // Keyed by what is affected (a link fault, a process, a clock, a disk), so a later event replaces an earlier one.
  const activeFaults = new Map<string, RareEvent>();
  for (const event of events) {
    if (event.kind === 'healed') activeFaults.clear();
    else if (event.kind === 'fault-removed') activeFaults.delete(`${event.fault}`);
    else if (event.kind === 'fault-installed') activeFaults.set(`${event.fault}`, event);
    else if (event.kind === 'host-started' || event.kind === 'host-resumed')
      activeFaults.delete(`process ${event.node}`);
    else if (event.kind === 'host-crashed' || event.kind === 'host-paused')
      activeFaults.set(`process ${event.node}`, event);
    else if (event.kind === 'noted' && findSignal(event) !== undefined)
      activeFaults.set(`process ${event.node}`, event);
    else if (FAULT_EVENTS.includes(event.kind))
      activeFaults.set(`${event.kind} ${'node' in event ? event.node : ''}`, event);
  }
  return [...activeFaults.values()];
}
