import { tick as tickOf } from '../../core/time.ts';
import { TIMER_NAMES } from '../../core/timer.ts';
import { EVENT_KINDS } from '../../explore/event-kinds.ts';
import type { HostState } from '../../explore/host-state.ts';
import { findHostState } from '../../explore/host-state.ts';
import { createRenamer } from '../../explore/program-names.ts';
import type { EventFilter } from '../../explore/select-events.ts';
import { EventSelection } from '../../explore/select-events.ts';
import { CustomProtocolError } from '../../hosted/protocol/custom-protocol-error.ts';
import { simulate } from '../../hosted/simulate.ts';
import { findSimilarName } from '../../lib/similar-name.ts';
import { formatEventLine, formatNodeState } from '../../report/terminal/replay.ts';
import { formatHeadline } from '../../report/terminal/run.ts';
import { listHostNames } from '../../scenario/host-names.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { SERVICES } from '../../scenario/services.ts';
import { runInMacrotask } from '../../sweep/run-in-macrotask.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { Recorder } from '../../trace/recorder.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { InternalError } from '../internal-error.ts';
import { out } from '../output.ts';
import { choosePaint } from '../paint.ts';
import { parseInteger } from '../parse-number.ts';
import type { OpenedRun } from '../testcase/open-run.ts';
import { formatRunCommand, openRun, warnIfRunDiffers } from '../testcase/open-run.ts';
import { badUsage } from '../user-error.ts';
import { printAll, stepThrough } from './print-events.ts';
import { replayFlight } from './replay-flight.ts';

export interface ReplayOptions {
  /** A run's output folder, a testcase file, or a flight record. */
  readonly target: string;
  readonly seed: number | undefined;
  readonly from: number;
  readonly until: number | undefined;
  /** Name or number of a node. Only its events are printed, followed by its state. */
  readonly node: string | undefined;
  readonly kinds: readonly string[] | undefined;
  readonly key: string | undefined;
  readonly colour: boolean | undefined;
}

/** The largest signed 32-bit integer. */
const MAX_NODE_ID = 0x7fff_ffff;
/**
 * Extension of flight records, the recorded inputs of a real node, written by `serve --flight` and `torture`.
 */
const FLIGHT_RECORD_EXTENSION = '.rec';

/**
 * Implements the `replay` command: reruns a simulation and prints the events that match the filters,
 * interactively on a terminal. With `--node`, also prints that node's final state.
 */
export async function replay(options: ReplayOptions): Promise<ExitStatus> {
  checkFilters(options);
  if (options.target.endsWith(FLIGHT_RECORD_EXTENSION)) {
    const nodeId = options.node === undefined ? undefined : parseNode(options.node);
    return replayFlight({ ...options, node: nodeId }, await choosePaint(options.colour));
  }
  const opened = openRun(options.target, options.seed);
  const { scenario, file, name } = opened;
  const paint = await choosePaint(options.colour);
  const until = Math.min(options.until ?? scenario.endTick - 1, scenario.endTick - 1);
  const command = formatRunCommand(file, scenario.seed, 'replay');
  const node = options.node === undefined ? undefined : findNode(options.node, scenario);
  const replayed = await runInMacrotask(() =>
    InternalError.guard(command, () => selectEvents(opened, { ...options, node, until })),
  );
  const { events, lastTick } = replayed;
  let { error } = replayed;
  const formatNode = (requestedTick: number): readonly string[] => {
    // If the protocol threw, that tick never completed, so use the state before it.
    const tick = Math.min(requestedTick, lastTick);
    if (node === undefined || tick < 0) return [];
    const state = InternalError.guard(command, () => findStateAt(tick, node, scenario));
    if (!(state instanceof CustomProtocolError)) return formatNodeState(state, tick, paint);
    // Defer the error, so that the events are still printed.
    error ??= state;
    return [];
  };
  const finalState = await runInMacrotask(() => formatNode(until));
  out.line(formatHeadline(name, scenario.title, scenario.seed, paint));
  const renameHosts = createRenamer(scenario);
  const format = (event: TraceEvent) => renameHosts(formatEventLine(event, TIMER_NAMES, paint));
  if (process.stdin.isTTY === true && out.isTerminal) await stepThrough(events, format, formatNode, paint);
  else printAll(events, format, paint);
  for (const line of finalState) out.line(line);
  if (error !== undefined) throw error;
  return EXIT.holds;
}

function checkFilters({ from, until, kinds = [] }: ReplayOptions): void {
  if (until !== undefined && until < from)
    throw badUsage(`--until is ${until}; allowed: a tick from --from, ${from}, on`);
  for (const kind of kinds) {
    if (EVENT_KINDS.includes(kind)) continue;
    const suggestion = findSimilarName(kind, EVENT_KINDS);
    const hint = suggestion === undefined ? '' : ` (did you mean ${suggestion}?)`;
    throw badUsage(`--kind is '${kind}'${hint}; allowed: ${EVENT_KINDS.join(', ')}`);
  }
}

interface SelectedEvents {
  readonly events: readonly TraceEvent[];
  /** Set if a custom protocol threw, which ended the run. */
  readonly error: CustomProtocolError | undefined;
  /** The last complete tick. */
  readonly lastTick: number;
}

/** Simulates the run, and collects the events that match the filter. */
function selectEvents(opened: OpenedRun, filter: EventFilter): SelectedEvents {
  const { scenario, saved } = opened;
  const events: TraceEvent[] = [];
  const selection = new EventSelection(filter);
  let currentTick = 0;
  const onEvent = (event: TraceEvent): void => {
    currentTick = event.tick;
    if (selection.matches(event)) events.push(event);
  };
  // Stop at --until, unless the full digest is needed for comparison with a saved run.
  const needsFullRun = saved !== undefined || filter.until >= scenario.endTick - 1;
  const scenarioToRun = needsFullRun
    ? scenario
    : { ...scenario, endTick: filter.until + 1, expectations: [] };
  const recorder = new Recorder({ onEvent });
  const error = catchProtocolError(() => simulate(scenarioToRun, recorder));
  warnIfRunDiffers(opened, `${recorder.digest}`);
  // An error after --until is outside the requested range, and is ignored.
  return error === undefined || currentTick > filter.until
    ? { events, error: undefined, lastTick: filter.until }
    : { events, error, lastTick: currentTick - 1 };
}

/**
 * Reruns the simulation up to `tick`.
 * @returns the node's state, or the error thrown by its protocol's `state` function
 */
function findStateAt(tick: number, node: number, scenario: Scenario): HostState | CustomProtocolError {
  let state: HostState | undefined;
  const error = catchProtocolError(() => {
    state = findHostState(scenario, tickOf(tick), node);
  });
  if (error !== undefined) return error;
  if (state === undefined) throw badUsage(`--node is n${node}; allowed are n1 to n${scenario.hosts.length}`);
  return state;
}

function catchProtocolError(run: () => void): CustomProtocolError | undefined {
  try {
    run();
    return undefined;
  } catch (error) {
    if (error instanceof CustomProtocolError) return error;
    throw error;
  }
}

/**
 * Resolves `--node`, a host name or node number, to a number.
 * @throws UserError
 */
function findNode(name: string, scenario: Scenario): number {
  const names = listHostNames(scenario);
  // Hosts are numbered from 1.
  const host = names.indexOf(name) + 1;
  if (host > 0) return host;
  if (scenario.protocol?.file === SERVICES && !/^n?\d+$/.test(name))
    throw badUsage(`--node is '${name}'; allowed: ${names.join(', ')}`);
  return parseNode(name);
}

/**
 * Parses `3` or `n3`. The number may exceed the host count, since a host that loses its disk comes back as a
 * new node.
 */
function parseNode(name: string): number {
  return parseInteger(name.replace(/^n/, ''), '--node', 1, MAX_NODE_ID);
}
