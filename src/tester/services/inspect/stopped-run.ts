/** Repeats a run of services up to a moment, so that one of its hosts can be looked into. */

import { must } from '../../../base/lib/assert.ts';
import { catchError } from '../../../base/lib/attempt.ts';
import type { Stop } from '../../../runner/explain/steps/line.ts';
import { findCode } from '../../../runner/run/scenario-kind.ts';
import { closeSimulation, openSimulation } from '../../../runner/run/simulation.ts';
import { createRecorder } from '../../../runner/run/trace.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { type Host, isRunning } from '../../../sim/world/host.ts';
import type { World } from '../../../sim/world/world.ts';
import { withoutSnapshots } from '../../../systems/process/snapshot-switch.ts';
import { playUntilOverOrHung } from '../../../systems/protocol/time-limit.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import type { KernelNode } from '../hosting/kernel-node.ts';
import type { ProgramInspector } from '../kernel/program.ts';
import { CallWatch } from './call-watch.ts';

/** The service of a host at the moment of the stop. */
export interface StoppedProgram {
  /** Undefined if the service has not started. */
  readonly inspector: ProgramInspector | undefined;
  readonly hasPower: boolean;
  readonly isRunning: boolean;
  /** False if the stop is the end of its tick, unless its thread has stalled in that tick. */
  readonly isAtCall: boolean;
  /** The lines at that call, if a simulated Node tracks them. */
  readonly stack: readonly string[] | undefined;
}

export interface StoppedRun {
  readonly world: World<KernelNode>;
  readonly host: Host<KernelNode>;
  /** Calls `playTick` under the watchdog until `isOver` returns true. */
  readonly play: (playTick: () => void, isOver: () => boolean) => void;
}

interface Visitor {
  /** Whether the hooks of scripts are loaded. With them, a command may take another course. */
  readonly findsOrigins?: boolean;
  readonly atStop?: (program: StoppedProgram) => void;
  /** Called when the tick of the stop is over. */
  readonly afterTick?: (run: StoppedRun) => void;
}

/** @param stop with an infinite tick, the end of the run. A run that ends earlier stops there too. */
export function visitStop(
  scenario: Scenario,
  stop: Stop,
  { findsOrigins = false, atStop, afterTick }: Visitor,
): void {
  const program = must(findCode(scenario), 'services');
  let visitError: unknown;
  const watch = new CallWatch(scenario, stop, findsOrigins, () => {
    // Within a step, an error would count as one of the service.
    try {
      visit();
    } catch (error) {
      visitError = error;
    }
  });
  const simulation = openSimulation(
    scenario,
    createRecorder({ sockets: watch, onRareEvent: (event) => watch.addEvent(event) }),
  );
  const world = simulation.world as World<KernelNode>;
  const host = world.host(stop.host);
  const visit = (): void =>
    atStop?.({
      inspector: host.node?.inspector,
      hasPower: isRunning(host),
      isRunning: isRunning(host) && host.node?.isUp === true,
      isAtCall: watch.isHit || watch.hasStalled,
      stack: watch.stack,
    });
  const play: StoppedRun['play'] = (playTick, isOver) => {
    const hang = withoutSnapshots(() =>
      playUntilOverOrHung({ simulation, program, seed: scenario.seed, playTick }, isOver),
    );
    if (hang !== undefined)
      throw new CustomProtocolError(`a service is in an endless loop at ${hang.tick} ms; stop before that`);
  };
  try {
    const error = catchError(CustomProtocolError, () =>
      play(
        () => simulation.playTick(),
        () => world.now > stop.tick || simulation.isOver,
      ),
    );
    // The exit that was looked for may be the one that ends the run.
    if (error && (afterTick || !watch.isHit)) throw error;
    if (visitError !== undefined) throw visitError;
    if (!watch.isHit) visit();
    afterTick?.({ world, host, play });
  } finally {
    closeSimulation(simulation);
  }
}
