import { assert } from '../../base/lib/assert.ts';
import type { Tick } from '../../base/lib/numbers.ts';
import type { LoadedCode } from '../../scenario/protocol-program.ts';
import type { ServingNode } from '../../sim/clients/serving-node.ts';
import type { Recorder } from '../../sim/trace/recorder.ts';
import type { Simulation } from '../../sim/world/simulation.ts';
import { CustomProtocolError, type ErrorOrigin } from '../sandbox/custom-protocol-error.ts';
import { MachineBusyError } from '../sandbox/tracer-error.ts';

/** The wall-clock limit for one tick. Most take under 1 ms, so exceeding it indicates an infinite loop. */
const TICK_LIMIT_MS = 1_200;
/** The limit for loading a file, and for the last look at all keys of an own node. */
const CALL_LIMIT_MS = 3_000;
/** Extra time per node, since all nodes can run in the same tick, and each loads its code on startup. */
const EXTRA_MS_PER_NODE = 100;
/** While no node runs, the wall clock is read only once per this many ticks. */
const UNCHECKED_IDLE_TICKS = 1_000;
/** A shorter limit for a tick that is already known to hang. */
const KNOWN_HANG_LIMIT_MS = 100;
/** With more steps per node than this, a tick that times out without being stuck in one step is a flood. */
const FLOOD_STEPS_PER_NODE = 100;

/** How far a run has got. Nodes update it in every step, and the watchdog uses it to report endless loops. */
export interface Progress {
  /** Total number of steps of all nodes. */
  steps: number;
  /** The host that ran the last step, and its local time. */
  host: number;
  now: number;
  /** The last message that a node of a custom protocol has received. */
  message?: string;
}

/** A hosting whose nodes run a user's code. */
export interface WatchedHosting {
  readonly progress: Progress;
  /** Formats the start of an error message. */
  formatHostAndTime(host: number, now: number): string;
}

/** A tick that timed out. It is remembered, so that reruns of the same scenario need not wait as long. */
interface HungTick {
  readonly seed: number;
  readonly tick: Tick;
  /** Total number of node steps before the tick. */
  readonly steps: number;
  /** Undefined until the endless loop has been located. */
  readonly error?: CustomProtocolError;
}

const lastHungTicks = new WeakMap<LoadedCode, HungTick>();

/**
 * Runs a custom protocol's simulation to its last tick, under a watchdog that detects infinite loops.
 * @param openSimulation called a second time to replay up to a loop and locate it
 * @throws CustomProtocolError if a tick does not end; MachineBusyError if it ends in the replay
 */
export function simulateWithTimeLimit(
  openSimulation: (recorder?: Recorder) => Simulation<ServingNode>,
  program: LoadedCode,
  seed: number,
  recorder: Recorder,
): Simulation<ServingNode> {
  const simulation = openSimulation(recorder);
  const timedRun = { simulation, program, seed, playTick: () => simulation.playOrSkipTicks() };
  const hungTick = playUntilOverOrHung(timedRun, () => simulation.isOver);
  if (hungTick === undefined) return simulation;
  // If the replay ends, the next run must get its full time.
  lastHungTicks.delete(program);
  const error =
    hungTick.error ?? locateLoop(openSimulation(), program, hungTick, getHosting(simulation).progress);
  lastHungTicks.set(program, { ...hungTick, error });
  throw error;
}

interface TimedRun {
  readonly simulation: Simulation<ServingNode>;
  readonly program: LoadedCode;
  readonly seed: number;
  readonly playTick: () => void;
}

/**
 * Plays ticks until `isOver` returns true or one of them hangs. They run in time slices:
 * `program.runWithTimeLimit` tells a slice when to stop, and aborts it if it overruns by `limitMs`.
 * @returns the tick that hung, if any
 */
export function playUntilOverOrHung(
  { simulation, program, seed, playTick }: TimedRun,
  isOver: () => boolean,
): HungTick | undefined {
  const { runWithTimeLimit = runWithoutTimeLimit } = program;
  const { world } = simulation;
  const { progress } = getHosting(simulation);
  const knownHang = lastHungTicks.get(program);
  const isAtKnownHang = (): boolean =>
    knownHang?.tick === world.now && knownHang.steps === progress.steps && knownHang.seed === seed;
  let stepsBeforeTick = 0;
  // No node ran in the last tick, so it cannot have taken long.
  const isIdle = (): boolean => progress.steps === stepsBeforeTick && world.now % UNCHECKED_IDLE_TICKS !== 0;
  // `isOver` may poll a user's conditions, so a slice that the wall clock ends must not cause another call.
  let goesOn = false;
  // Plays one time slice. It stops before a known hang, so that this gets a slice with the shorter limit.
  const playSlice = (isSliceOver: () => boolean): void => {
    do {
      stepsBeforeTick = progress.steps;
      playTick();
      goesOn = !isOver();
      // `isSliceOver` reads the wall clock, which costs more than an idle tick.
    } while (goesOn && !isAtKnownHang() && (isIdle() || !isSliceOver()));
  };
  while (goesOn || !isOver()) {
    const expectsHang = isAtKnownHang();
    const limitMs = expectsHang
      ? KNOWN_HANG_LIMIT_MS
      : TICK_LIMIT_MS + EXTRA_MS_PER_NODE * world.hosts.length;
    if (runWithTimeLimit(playSlice, limitMs)) continue;
    const hungTick =
      expectsHang && knownHang !== undefined ? knownHang : { seed, tick: world.now, steps: stepsBeforeTick };
    lastHungTicks.set(program, hungTick);
    return hungTick;
  }
  return undefined;
}

/** The fallback for programs that cannot be interrupted. */
function runWithoutTimeLimit(play: (isSliceOver: () => boolean) => void): boolean {
  play(() => false);
  return true;
}

/** Replays a fresh simulation through the hung tick, and returns an error that locates the endless loop. */
function locateLoop(
  replay: Simulation<ServingNode>,
  { locateEndlessLoop }: LoadedCode,
  { tick, steps: stepsBefore }: HungTick,
  { host, now, steps, message }: Progress,
): CustomProtocolError {
  while (replay.world.now < tick) replay.playTick();
  const origin = { host, hostAndTime: getHosting(replay).formatHostAndTime(host, now) };
  const location = locateEndlessLoop?.(() => replay.playTick());
  // An empty string is a loop at an unknown location.
  if (location === undefined) throw new MachineBusyError(origin.hostAndTime);
  const isStuck = getHosting(replay).progress.steps === steps;
  const isCrowded = steps - stepsBefore > FLOOD_STEPS_PER_NODE * replay.world.hosts.length;
  if (message === undefined || isStuck || !isCrowded) return createLoopError(location, { origin });
  return new CustomProtocolError(
    `a flood of messages keeps this tick from ending; check whether each message causes several more. The last one began with ${message.slice(0, 60)}`,
    { kind: 'endless-loop', origin },
  );
}

/** Runs a user's code outside of a tick, and throws if that does not end. `work` may be called twice. */
export function callWithTimeLimit(
  { runWithTimeLimit = runWithoutTimeLimit, locateEndlessLoop }: LoadedCode,
  work: () => void,
  findOrigin?: () => ErrorOrigin,
  nodeCount = 1,
): void {
  if (runWithTimeLimit(work, CALL_LIMIT_MS + EXTRA_MS_PER_NODE * nodeCount)) return;
  const location = locateEndlessLoop?.(work);
  if (location !== undefined) throw createLoopError(location, findOrigin ? { origin: findOrigin() } : {});
}

function createLoopError(location: string, facts: { readonly origin?: ErrorOrigin }): CustomProtocolError {
  const problem = `it is in an endless loop${location === '' ? '' : ` (${location})`}`;
  return new CustomProtocolError(problem, { kind: 'endless-loop', ...facts, place: location });
}

export function getHosting({ world: { hosting } }: Simulation<ServingNode>): WatchedHosting {
  assert('progress' in hosting, "these hosts run no user's code");
  return hosting as object as WatchedHosting;
}
