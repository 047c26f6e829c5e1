import type { Tick } from '../../lib/numbers.ts';
import type { ProtocolProgram } from '../../scenario/protocol-program.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { Recorder } from '../../trace/recorder.ts';
import type { ServedNode } from '../served-node.ts';
import { CustomProtocolError } from './custom-protocol-error.ts';
import { ProtocolHosting } from './protocol-hosting.ts';
import type { Progress } from './protocol-runtime.ts';

/** The wall-clock limit for one tick. Most take under 1 ms, so exceeding it indicates an infinite loop. */
const TICK_LIMIT_MS = 1_200;
/** Extra time per node, since all nodes can run in the same tick, and each loads its code on startup. */
const EXTRA_MS_PER_NODE = 100;
/** While no node runs, the wall clock is read only once per this many ticks. */
const UNCHECKED_IDLE_TICKS = 1_000;
/** A shorter limit for a tick that is already known to hang. */
const KNOWN_LOOP_LIMIT_MS = 100;

/**
 * The error message for a tick that timed out but finished when it was replayed, so the protocol is not at
 * fault.
 */
export const MACHINE_BUSY_MESSAGE =
  'the machine was too busy for this tick, which ends in time when it is played again; run it again';

/** A tick that timed out. It is cached, so that reruns of the same scenario need not wait as long. */
interface EndlessTick {
  readonly seed: number;
  readonly tick: Tick;
  /** Total number of node steps before the tick. */
  readonly steps: number;
  /** The error message. Undefined until the loop has been located. */
  readonly message?: string;
}

/** The last endless tick of each program. */
const endlessTicks = new WeakMap<ProtocolProgram, EndlessTick>();

/**
 * Runs a custom protocol's simulation to its last tick, under a watchdog that detects infinite loops.
 * @param openSimulation called a second time to replay up to a loop and locate it
 * @throws CustomProtocolError if a tick times out
 */
export function simulateWithTimeLimit(
  openSimulation: (recorder?: Recorder) => Simulation<ServedNode>,
  program: ProtocolProgram,
  seed: number,
  recorder: Recorder,
): Simulation<ServedNode> {
  const simulation = openSimulation(recorder);
  const timedRun = { simulation, program, seed, playTick: () => simulation.playTick() };
  const endlessTick = findEndlessTick(timedRun, () => simulation.isOver);
  if (endlessTick === undefined) return simulation;
  const message =
    endlessTick.message ?? describeLoop(openSimulation(), program, endlessTick, getProgress(simulation));
  endlessTicks.set(program, { ...endlessTick, message });
  throw new CustomProtocolError(message);
}

interface TimedRun {
  readonly simulation: Simulation<ServedNode>;
  readonly program: ProtocolProgram;
  readonly seed: number;
  readonly playTick: () => void;
}

/**
 * Plays ticks until `isOver` returns true. The ticks run in time slices, each under its own watchdog.
 * @returns the tick that timed out, if any
 */
export function findEndlessTick(
  { simulation, program, seed, playTick }: TimedRun,
  isOver: () => boolean,
): EndlessTick | undefined {
  const { runWithTimeLimit = runWithoutTimeLimit } = program;
  const { world } = simulation;
  const progress = getProgress(simulation);
  const knownTick = endlessTicks.get(program);
  const isAtKnownLoop = (): boolean =>
    knownTick?.tick === world.now && knownTick.steps === progress.steps && knownTick.seed === seed;
  let stepsBeforeTick = 0;
  // No node ran in the last tick, so it cannot have taken long.
  const isIdle = (): boolean => progress.steps === stepsBeforeTick && world.now % UNCHECKED_IDLE_TICKS !== 0;
  // Plays one time slice. It stops before a known loop, so that the loop gets a slice with the shorter limit.
  const playSlice = (isSliceOver: () => boolean): void => {
    do {
      stepsBeforeTick = progress.steps;
      playTick();
    } while (!isOver() && !isAtKnownLoop() && (isIdle() || !isSliceOver()));
  };
  while (!isOver()) {
    const expectsLoop = isAtKnownLoop();
    const limitMs = expectsLoop
      ? KNOWN_LOOP_LIMIT_MS
      : TICK_LIMIT_MS + EXTRA_MS_PER_NODE * world.hosts.length;
    const finishedInTime = runWithTimeLimit(playSlice, limitMs);
    if (finishedInTime) continue;
    const endlessTick =
      expectsLoop && knownTick !== undefined ? knownTick : { seed, tick: world.now, steps: stepsBeforeTick };
    endlessTicks.set(program, endlessTick);
    return endlessTick;
  }
  return undefined;
}

/** The fallback for programs that cannot be interrupted. */
function runWithoutTimeLimit(play: (isLate: () => boolean) => void): boolean {
  play(() => false);
  return true;
}

/**
 * Replays a fresh simulation up to the endless tick, and returns an error message with the loop's source
 * location.
 */
function describeLoop(
  replay: Simulation<ServedNode>,
  { locateEndlessLoop }: ProtocolProgram,
  { tick }: EndlessTick,
  { host, now }: Progress,
): string {
  while (replay.world.now < tick) replay.playTick();
  const hostAndTick = `${getHosting(replay).getHostName(host)}, tick ${now}`;
  const location = locateEndlessLoop?.(() => replay.playTick());
  // The replayed tick finished, so there was no loop.
  if (location === undefined) return `${hostAndTick}: ${MACHINE_BUSY_MESSAGE}`;
  return `${hostAndTick}: it is in an endless loop${location === '' ? '' : ` (${location})`}`;
}

function getProgress(simulation: Simulation<ServedNode>): Progress {
  return getHosting(simulation).progress;
}

function getHosting({ world: { hosting } }: Simulation<ServedNode>): ProtocolHosting {
  if (!(hosting instanceof ProtocolHosting)) throw new Error('these hosts run no custom protocol');
  return hosting;
}
