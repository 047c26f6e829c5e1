import type { Tick } from '../../lib/numbers.ts';
import type { ProtocolProgram } from '../../scenario/protocol-program.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { Recorder } from '../../trace/recorder.ts';
import type { ServedNode } from '../served-node.ts';
import { CustomProtocolError } from './custom-protocol-error.ts';
import { ProtocolHosting } from './protocol-hosting.ts';
import type { Progress } from './protocol-runtime.ts';

/** Time limit of a tick. A longer one contains an endless loop: most ticks take less than 1 ms. */
const TICK_LIMIT_MS = 1_200;
/** Additional time for each node, since all can act in one tick, and load their files in the first. */
const EXTRA_MS_PER_NODE = 100;
/** While no node executes a step, the time is checked only once in this many ticks, which take less than 1 ms. */
const UNCHECKED_IDLE_TICKS = 1_000;
/** Time limit if the loop is already known. */
const KNOWN_LOOP_LIMIT_MS = 100;

/** Reported if a tick took too long once, but not when it was repeated: then the protocol was not the cause. */
export const MACHINE_BUSY =
  'the machine was too busy for this tick, which ends in time when it is played again; run it again';

/** A tick that did not end. It is remembered, so that other runs of the same scenario need not wait as long. */
interface EndlessTick {
  readonly seed: number;
  readonly tick: Tick;
  /** Steps of all nodes before the endless one. */
  readonly steps: number;
  /** `undefined` until the loop was located. */
  readonly message?: string;
}

/** The last endless tick of each program. */
const endlessTicks = new WeakMap<ProtocolProgram, EndlessTick>();

/**
 * Executes a run of a custom protocol until its last tick, and detects endless loops in the protocol.
 * @param open creates the run; called a second time to locate a loop
 * @throws CustomProtocolError if a tick does not end
 */
export function simulateWithTimeLimit(
  open: (recorder?: Recorder) => Simulation<ServedNode>,
  program: ProtocolProgram,
  seed: number,
  recorder: Recorder,
): Simulation<ServedNode> {
  const simulation = open(recorder);
  const play = { simulation, program, seed, playTick: () => simulation.playTick() };
  const endless = findEndlessTick(play, () => simulation.isOver);
  if (endless === undefined) return simulation;
  const message = endless.message ?? describeLoop(open(), program, endless, getProgress(simulation));
  endlessTicks.set(program, { ...endless, message });
  throw new CustomProtocolError(message);
}

interface TimedRun {
  readonly simulation: Simulation<ServedNode>;
  readonly program: ProtocolProgram;
  readonly seed: number;
  readonly playTick: () => void;
}

/**
 * Executes ticks until `isOver`.
 * @returns the tick that did not end, if there is one
 */
export function findEndlessTick(
  { simulation, program, seed, playTick }: TimedRun,
  isOver: () => boolean,
): EndlessTick | undefined {
  const { runWithTimeLimit = playAll } = program;
  const { world } = simulation;
  const progress = getProgress(simulation);
  const knownTick = endlessTicks.get(program);
  const isKnown = (): boolean =>
    knownTick?.tick === world.now && knownTick.steps === progress.steps && knownTick.seed === seed;
  let stepsBeforeTick = 0;
  const isIdle = (): boolean => progress.steps === stepsBeforeTick && world.now % UNCHECKED_IDLE_TICKS !== 0;
  const playUntilLate = (isLate: () => boolean): void => {
    do {
      stepsBeforeTick = progress.steps;
      playTick();
    } while (!isOver() && !isKnown() && (isIdle() || !isLate()));
  };
  while (!isOver()) {
    const isKnownHere = isKnown();
    if (
      runWithTimeLimit(
        playUntilLate,
        isKnownHere ? KNOWN_LOOP_LIMIT_MS : TICK_LIMIT_MS + EXTRA_MS_PER_NODE * world.hosts.length,
      )
    )
      continue;
    const endless =
      isKnownHere && knownTick !== undefined ? knownTick : { seed, tick: world.now, steps: stepsBeforeTick };
    endlessTicks.set(program, endless);
    return endless;
  }
  return undefined;
}

/** Replaces `runWithTimeLimit` for programs that cannot be interrupted: plays without a limit. */
function playAll(play: (isLate: () => boolean) => void): boolean {
  play(() => false);
  return true;
}

/** @param repeatedRun the same run from the start */
function describeLoop(
  repeatedRun: Simulation<ServedNode>,
  { locateEndlessLoop }: ProtocolProgram,
  { tick }: EndlessTick,
  { host, now }: Progress,
): string {
  while (repeatedRun.world.now < tick) repeatedRun.playTick();
  const where = `${getHosting(repeatedRun).getHostName(host)}, tick ${now}`;
  const place = locateEndlessLoop?.(() => repeatedRun.playTick());
  if (place === undefined) return `${where}: ${MACHINE_BUSY}`;
  return `${where}: it is in an endless loop${place === '' ? '' : ` (${place})`}`;
}

function getProgress(simulation: Simulation<ServedNode>): Progress {
  return getHosting(simulation).progress;
}

function getHosting({ world: { hosting } }: Simulation<ServedNode>): ProtocolHosting {
  if (!(hosting instanceof ProtocolHosting)) throw new Error('these hosts run no custom protocol');
  return hosting;
}
