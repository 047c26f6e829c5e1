import { formatEventLines, formatLeadUp } from '../cli/explain/lead-up.ts';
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
  const { message = String(cause) } = (cause ?? {}) as Partial<Error>;
  const events =
    cause instanceof CustomProtocolError ? formatLeadUp(built, MAX_EVENTS, PLAIN) : formatLastEvents(built);
  const position = cause instanceof CustomProtocolError ? undefined : findCallerPosition(cause);
  return [
    message,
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
  const unusual = events.filter(({ kind }) => !ROUTINE_EVENTS.includes(kind));
  return formatEventLines(selectLast(unusual), built, PLAIN);
}

/** Prefers the actions of clients and nodes: a swarm has many faults, which say little by themselves. */
function selectLast(events: readonly RareEvent[]): readonly RareEvent[] {
  const activity = events.filter(({ kind }) => !FAULT_EVENTS.includes(kind)).slice(-MAX_EVENTS);
  const remainingLines = MAX_EVENTS - activity.length;
  const faults =
    remainingLines === 0
      ? []
      : events.filter(({ kind }) => FAULT_EVENTS.includes(kind)).slice(-remainingLines);
  const chosen = new Set([...activity, ...faults]);
  return events.filter((event) => chosen.has(event));
}
