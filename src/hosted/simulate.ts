import type { Scenario } from '../scenario/scenario.ts';
import { Simulation } from '../sim/simulation.ts';
import type { World } from '../sim/world.ts';
import { Recorder } from '../trace/recorder.ts';
import { Clients, getLastOperationTick } from './clients/clients.ts';
import { RequestQueue } from './clients/request-queue.ts';
import { MaelstromHosting } from './maelstrom/maelstrom-hosting.ts';
import type { MaelstromNode } from './maelstrom/maelstrom-protocol.ts';
import { ProtocolHosting } from './protocol/protocol-hosting.ts';
import { ProtocolNode } from './protocol/protocol-node.ts';
import { simulateWithTimeLimit } from './protocol/time-limit.ts';
import type { ServedNode } from './served-node.ts';
import { StoreHosting } from './store/store-hosting.ts';
import type { StoreNode } from './store/store-node.ts';

/**
 * Sets up a simulation that the caller advances tick by tick. The scenario decides what the hosts run:
 * Maelstrom programs (`protocol.speaks`), a custom protocol, or by default the built-in store.
 */
export function openSimulation(scenario: Scenario, recorder: Recorder): Simulation<ServedNode> {
  const { protocol, hosts } = scenario;
  const createRequestQueue = (world: World<ServedNode>) => createQueueAndClients(scenario, world, recorder);
  if (protocol?.speaks !== undefined)
    return new Simulation<MaelstromNode>(
      scenario,
      recorder,
      (world) =>
        new MaelstromHosting(scenario, protocol, world, { queue: createRequestQueue(world), recorder }),
    );
  return protocol === undefined
    ? new Simulation<StoreNode>(
        scenario,
        recorder,
        (world) => new StoreHosting(scenario, world, createRequestQueue(world)),
      )
    : new Simulation<ProtocolNode>(
        scenario,
        recorder,
        (world) => new ProtocolHosting(protocol, hosts, world, createRequestQueue(world)),
      );
}

/** Runs a scenario to its end and returns the final world. All events are passed to `recorder`. */
export function simulate(scenario: Scenario, recorder: Recorder): World<ServedNode> {
  const program = scenario.protocol?.program;
  if (scenario.protocol?.speaks !== undefined) return runMaelstrom(openSimulation(scenario, recorder));
  if (program === undefined) return openSimulation(scenario, recorder).run();
  // A custom protocol runs under a watchdog, which opens a second simulation to locate an infinite loop.
  const simulations: Simulation<ServedNode>[] = [];
  const openRun = (runRecorder = new Recorder()) => {
    const simulation = openSimulation(scenario, runRecorder);
    simulations.push(simulation);
    return simulation;
  };
  try {
    // All ticks have been played by then, so `run` only ends the run.
    const world = simulateWithTimeLimit(openRun, program, scenario.seed, recorder).run();
    endPrograms(world);
    return world;
  } finally {
    for (const simulation of simulations) closeSimulation(simulation);
  }
}

/** Releases the resources of all custom protocol nodes. Call it however the run ended. */
export function closeSimulation({ world }: Simulation<ServedNode>): void {
  for (const { node } of world.hosts) if (node instanceof ProtocolNode) node.discard({ isRunOver: true });
}

/** Runs a Maelstrom simulation, and stops its programs even if the run throws. */
function runMaelstrom(simulation: Simulation<ServedNode>): World<ServedNode> {
  try {
    return simulation.run();
  } finally {
    endPrograms(simulation.world);
  }
}

/**
 * Ends a simulation before the scenario's last tick.
 * @throws CustomProtocolError if an `eventually` condition never became true
 */
export function endSimulation(simulation: Simulation<ServedNode>): void {
  endPrograms(simulation.end());
}

/** Stops Maelstrom programs, or checks the `eventually` conditions of custom protocol nodes. */
function endPrograms(world: World<ServedNode>): void {
  if (world.hosting instanceof MaelstromHosting) return world.hosting.end();
  for (const { node } of world.liveHosts()) if (node instanceof ProtocolNode) node.end();
}

/** Creates the request queue, and starts the clients of the workload if there is one. */
function createQueueAndClients(
  scenario: Scenario,
  world: World<ServedNode>,
  recorder: Recorder,
): RequestQueue {
  const requests = new RequestQueue(world, recorder);
  const { workload, acts, hosts } = scenario;
  if (workload === undefined) return requests;
  const clients = new Clients(workload, requests, {
    random: world.random,
    hostCount: hosts.length,
    // The scenario's scripted requests take the first IDs.
    firstRequest: acts.filter((act) => act.kind === 'request').length,
    lastTick: getLastOperationTick(scenario),
  });
  requests.setClients(clients);
  clients.start(workload.startTick);
  return requests;
}
