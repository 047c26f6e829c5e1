import { isWorkloadHost } from '../../scenario/processes.ts';
import { hasSharedSetUp, type Scenario } from '../../scenario/scenario.ts';
import type { ServingNode } from '../../sim/clients/serving-node.ts';
import type { SimulationPlan } from '../../sim/plan.ts';
import { LossMeter } from '../../sim/trace/loss-meter.ts';
import type { Recorder } from '../../sim/trace/recorder.ts';
import { Simulation } from '../../sim/world/simulation.ts';
import type { SimulationOptions } from '../../sim/world/simulation-options.ts';
import type { World } from '../../sim/world/world.ts';
import { listSilenceTicks } from '../../store/simulated/detector-limits.ts';
import { simulateWithTimeLimit } from '../../systems/protocol/time-limit.ts';
import { findSystem } from './built-in-systems.ts';
import type { Improviser, Played } from './improviser.ts';
import { findCode } from './scenario-kind.ts';
import { createRecorder } from './trace.ts';

/**
 * Sets up a simulation that the caller advances tick by tick. Afterward, call its `end` if the run went
 * well, and then `closeSimulation` in any case. `playSimulation` does all of this for a whole run.
 */
export function openSimulation(
  scenario: Scenario,
  recorder: Recorder,
  options: SimulationOptions = {},
  improviser = createImproviser(scenario, options),
): Simulation<ServingNode> {
  improviser?.observe(recorder);
  if (scenario.expectations.some(({ checker }) => checker === 'detector-accuracy'))
    recorder.lossMeter = new LossMeter(listSilenceTicks(scenario));
  return new Simulation<ServingNode>(
    toSimulationPlan(scenario),
    recorder,
    (world) => findSystem(scenario).createHosting({ scenario, world, recorder, options }),
    improviser ? { ...options, improvise: improviser.improvise } : options,
  );
}

function toSimulationPlan(scenario: Scenario): SimulationPlan {
  return {
    ...scenario,
    hasSharedSetUp: hasSharedSetUp(scenario),
    endsWithClients: scenario.startup?.endsWithClients === true,
    recordsFinalState: scenario.expectations.length > 0 || scenario.recoveryTicks !== undefined,
    workloadHosts: scenario.hosts.filter(isWorkloadHost).map(({ number }) => number),
  };
}

function createImproviser(scenario: Scenario, options: SimulationOptions): Improviser | undefined {
  return options.isDriven ? undefined : scenario.system?.code?.createImproviser(scenario, options);
}

export interface EndListeners {
  /** Called at the end of a run with scripts, even if an error has ended it. */
  readonly onPlayed?: ((played: Played) => void) | undefined;
  /** Called after the last tick, while the nodes can still be asked. */
  readonly onEnd?: (world: World<ServingNode>) => void;
}

/** Runs a scenario to its end and returns the final world. All events are passed to `recorder`. */
export function playSimulation(
  scenario: Scenario,
  recorder: Recorder,
  options: SimulationOptions = {},
  { onPlayed, onEnd }: EndListeners = {},
): World<ServingNode> {
  const protocolCode = findCode(scenario);
  if (protocolCode === undefined) {
    const simulation = openSimulation(scenario, recorder, options);
    try {
      const world = simulation.run();
      onEnd?.(world);
      return world;
    } finally {
      closeSimulation(simulation);
    }
  }
  // A custom protocol runs under a watchdog, which opens a second simulation to locate an endless loop.
  const simulations: Simulation<ServingNode>[] = [];
  const improviser = createImproviser(scenario, options);
  const openRun = (runRecorder?: Recorder) => {
    const simulation = runRecorder
      ? openSimulation(scenario, runRecorder, options, improviser)
      : openSimulation(scenario, createRecorder(), options);
    simulations.push(simulation);
    return simulation;
  };
  try {
    const world = simulateWithTimeLimit(openRun, protocolCode, scenario.seed, recorder).end();
    onEnd?.(world);
    return world;
  } finally {
    for (const simulation of simulations) closeSimulation(simulation);
    if (improviser) onPlayed?.(improviser.played);
  }
}

/** Releases what the nodes hold outside of the simulation. Call it last, however the run ended. */
export function closeSimulation({ world }: Simulation<ServingNode>): void {
  world.hosting.close?.();
}
