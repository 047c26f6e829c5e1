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

/** A run of `simulate` failed. `cause` is the error of the test function, the protocol or a check. */
export class SimulationError extends Error {
  override readonly name = 'SimulationError';
  readonly seed: number;
  /**
   * The run without the test function, for `run` and `sweep`. It contains the actions of the test as faults and
   * operations.
   */
  readonly scenario: Scenario;

  constructor(message: string, seed: number, scenario: Scenario, cause: unknown) {
    super(message, { cause });
    this.seed = seed;
    this.scenario = scenario;
  }
}

/** @param scenario the run as an object for `run` */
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

/**
 * Failed checks are explained by the smallest scenario that fails in the same way, and all other errors by the
 * events before them.
 */
function formatCause(built: BuiltScenario, cause: unknown): readonly string[] {
  if (cause instanceof SweepError)
    return cause.failures.flatMap((failure) => [failure.why, ...formatCounterexample(failure)]);
  const { message = String(cause), cause: reason } = (cause ?? {}) as Partial<Error>;
  // `fetch failed` says nothing without its cause.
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

/** More events would hide the stack of the error. */
const MAX_EVENTS = 15;
/** Every run has these events. */
const ROUTINE_EVENTS: readonly RareEvent['kind'][] = ['host-created', 'surveyed'];
/** The conditions under which nodes work. */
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
  const unusual = events.filter((event) => !ROUTINE_EVENTS.includes(event.kind) && !repeatsOperation(event));
  return formatEventLines(selectLast(unusual), built, PLAIN);
}

/** The last actions of clients and nodes, and the faults that were in force at some time between them. */
function selectLast(events: readonly RareEvent[]): readonly RareEvent[] {
  const activity = events.filter(({ kind }) => !FAULT_EVENTS.includes(kind)).slice(-MAX_EVENTS);
  const firstIndex = activity[0] === undefined ? 0 : events.indexOf(activity[0]);
  /** The latest change of each link fault, and of the process, clock, disk and speed of each host. */
  const inForce = new Map<string, RareEvent>();
  for (const event of events.slice(0, firstIndex)) {
    if (event.kind === 'healed') inForce.clear();
    else if (event.kind === 'fault-removed') inForce.delete(`${event.fault}`);
    else if (event.kind === 'fault-installed') inForce.set(`${event.fault}`, event);
    else if (event.kind === 'host-started' || event.kind === 'host-resumed')
      inForce.delete(`process ${event.node}`);
    else if (event.kind === 'host-crashed' || event.kind === 'host-paused')
      inForce.set(`process ${event.node}`, event);
    else if (event.kind === 'noted' && findSignal(event) !== undefined)
      inForce.set(`process ${event.node}`, event);
    else if (FAULT_EVENTS.includes(event.kind))
      inForce.set(`${event.kind} ${'node' in event ? event.node : ''}`, event);
  }
  const later = events.slice(firstIndex).filter(({ kind }) => FAULT_EVENTS.includes(kind));
  const chosen = new Set([...activity, ...[...inForce.values(), ...later].slice(-MAX_EVENTS)]);
  return events.filter((event) => chosen.has(event));
}
