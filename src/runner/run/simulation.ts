import { startAtomicClients } from '../../sim/clients/atomic-clients.ts';
import { Clients, getLastOperationTick } from '../../sim/clients/clients.ts';
import { aimsAtLeader, LeaderWatch } from '../../sim/clients/leader-watch.ts';
import { RequestQueue } from '../../sim/clients/request-queue.ts';
import type { ServingNode } from '../../sim/clients/serving-node.ts';
import { findScripts, Interpreter, type Played } from '../../sim/nemesis/interpreter.ts';
import type { ProtocolProgram } from '../../sim/scenario/protocol-program.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { findFirstFreeRequestId, isAtomicKind } from '../../sim/scenario/workload.ts';
import { LossMeter } from '../../sim/trace/loss-meter.ts';
import type { Recorder } from '../../sim/trace/recorder.ts';
import type { Hosting } from '../../sim/world/hosting.ts';
import { Simulation } from '../../sim/world/simulation.ts';
import type { SimulationOptions } from '../../sim/world/simulation-options.ts';
import type { World } from '../../sim/world/world.ts';
import { ObservedHosting } from '../../store/facts/observed-hosting.ts';
import { OwnNodeObserver } from '../../store/own/own-node-observer.ts';
import { AtomicRequests } from '../../store/simulated/atomic-requests.ts';
import { listSilenceTicks } from '../../store/simulated/detector-limits.ts';
import type { StoreNode } from '../../store/simulated/store-node.ts';
import { MaelstromHosting } from '../../systems/maelstrom/maelstrom-hosting.ts';
import type { MaelstromNode } from '../../systems/maelstrom/maelstrom-protocol.ts';
import type { OwnNode } from '../../systems/protocol/own-node.ts';
import { OwnNodeHosting } from '../../systems/protocol/own-node-hosting.ts';
import { ProtocolHosting } from '../../systems/protocol/protocol-hosting.ts';
import { ProtocolNode } from '../../systems/protocol/protocol-node.ts';
import { simulateWithTimeLimit } from '../../systems/protocol/time-limit.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';
import { KernelNode } from '../../systems/services/kernel-node.ts';
import { ServiceHosting } from '../../systems/services/service-hosting.ts';
import type { ServicesCode } from '../../systems/services/services-code.ts';
import { WorkloadRequests } from '../../systems/services/workload-requests.ts';
import { FinalReads } from './recovery/final-reads.ts';
import { runsServices } from './scenario-kind.ts';
import { createRecorder } from './trace.ts';

/**
 * Sets up a simulation that the caller advances tick by tick. Afterward, call `endSimulation` if the run went
 * well, and then `closeSimulation` in any case. `playSimulation` does all of this for a whole run.
 */
export function openSimulation(
  scenario: Scenario,
  recorder: Recorder,
  options: SimulationOptions = {},
  interpreter = createInterpreter(scenario, options),
): Simulation<ServingNode> {
  interpreter?.observe(recorder);
  if (scenario.expectations.some(({ checker }) => checker === 'detector-accuracy'))
    recorder.lossMeter = new LossMeter(listSilenceTicks(scenario));
  return new Simulation<ServingNode>(
    scenario,
    recorder,
    (world) => createHosting(scenario, world, recorder, options),
    interpreter ? { ...options, improvise: interpreter.improvise } : options,
  );
}

function createInterpreter(scenario: Scenario, options: SimulationOptions): Interpreter | undefined {
  return findScripts(scenario) && !options.isDriven ? new Interpreter(scenario, options.masks) : undefined;
}

/** Chooses what the hosts run: the built-in store, an own node, a custom protocol, services, or external Maelstrom programs. */
function createHosting(
  scenario: Scenario,
  world: World<ServingNode>,
  recorder: Recorder,
  options: SimulationOptions,
): Hosting<ServingNode> {
  const { protocol } = scenario;
  const queue = createQueue(scenario, world, recorder);
  if (scenario.workload?.finalReads && !options.isDriven)
    queue.finalReads = new FinalReads(scenario, world, queue, recorder);
  const startWorkload = (): void => {
    startClients(scenario, world, queue);
    if (scenario.recoveryTicks !== undefined || scenario.acts.some(aimsAtLeader))
      queue.leaderWatch = new LeaderWatch(scenario, world, queue, recorder);
  };
  const waitsForReady = scenario.startup?.timeFrom === 'ready';
  if (!waitsForReady) startWorkload();
  // The casts are safe because a world holds only the nodes that its hosting boots.
  if (protocol === undefined)
    return new ObservedHosting(scenario, world as World<StoreNode>, queue, recorder);
  if (protocol.speaks === 'maelstrom')
    return new MaelstromHosting(scenario, protocol, world as World<MaelstromNode>, { queue, recorder });
  const { file, program, onError } = protocol;
  // The dashboard has only the name of the file, unless `orrery play` serves its code.
  if (program === undefined)
    throw new CustomProtocolError(
      `${file} is not loaded; run the testcase on the command line, or open it with orrery play`,
    );
  if (protocol.ownNode !== undefined) {
    const observer = new OwnNodeObserver({ scenario, world: world as World<OwnNode>, recorder });
    return new OwnNodeHosting(
      { ...protocol, program: program as ProtocolProgram },
      world as World<ProtocolNode>,
      queue,
      observer,
      scenario,
    );
  }
  return runsServices(scenario)
    ? new ServiceHosting(
        scenario,
        program as ServicesCode,
        world as World<KernelNode>,
        queue,
        waitsForReady ? startWorkload : () => {},
        recorder,
        options,
      )
    : new ProtocolHosting(program as ProtocolProgram, onError, world as World<ProtocolNode>, queue, scenario);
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
  const protocolCode = scenario.protocol?.program;
  if (scenario.protocol?.speaks === 'maelstrom' || protocolCode === undefined) {
    const simulation = openSimulation(scenario, recorder, options);
    try {
      const world = simulation.run();
      onEnd?.(world);
      return world;
    } finally {
      stopMaelstromPrograms(simulation);
    }
  }
  // A custom protocol runs under a watchdog, which opens a second simulation to locate an endless loop.
  const simulations: Simulation<ServingNode>[] = [];
  const interpreter = createInterpreter(scenario, options);
  const openRun = (runRecorder?: Recorder) => {
    const simulation = runRecorder
      ? openSimulation(scenario, runRecorder, options, interpreter)
      : openSimulation(scenario, createRecorder(), options);
    simulations.push(simulation);
    return simulation;
  };
  try {
    const simulation = simulateWithTimeLimit(openRun, protocolCode, scenario.seed, recorder);
    endSimulation(simulation);
    const { hosting, hosts } = simulation.world;
    if (hosting instanceof OwnNodeHosting && options.stopTick === undefined) hosting.end(hosts.length);
    onEnd?.(simulation.world);
    return simulation.world;
  } finally {
    for (const simulation of simulations) closeSimulation(simulation);
    if (interpreter) onPlayed?.(interpreter.played);
  }
}

/**
 * Finishes a run at its current tick: records the final state, and stops any Maelstrom programs.
 * @throws CustomProtocolError if an `eventually` condition never became true
 */
export function endSimulation(simulation: Simulation<ServingNode>): void {
  const { requests } = simulation.world.hosting;
  if (requests instanceof WorkloadRequests) requests.end();
  const world = simulation.end();
  if (world.hosting instanceof ServiceHosting) world.hosting.checkSetUp();
  stopMaelstromPrograms(simulation);
  for (const { node } of world.liveHosts())
    if (node instanceof ProtocolNode || node instanceof KernelNode) node.checkEventually();
}

/** Releases the resources of all services and own nodes. Call it last, however the run ended. */
export function closeSimulation({ world }: Simulation<ServingNode>): void {
  if (world.hosting instanceof ProtocolHosting) world.hosting.close();
  for (const { node } of world.hosts) if (node instanceof KernelNode) node.discard({ isRunOver: true });
}

function stopMaelstromPrograms({ world: { hosting } }: Simulation<ServingNode>): void {
  if (hosting instanceof MaelstromHosting) hosting.end();
}

/** Returns the queue that connects clients to the nodes. That of the store's transactions starts its own clients. */
function createQueue(scenario: Scenario, world: World<ServingNode>, recorder: Recorder): RequestQueue {
  const { workload } = scenario;
  if (workload?.target !== undefined)
    return new WorkloadRequests(scenario, world as World<KernelNode>, recorder);
  return workload && isAtomicKind(workload.kind)
    ? new AtomicRequests(scenario, workload, world, recorder)
    : new RequestQueue(world, recorder);
}

/** Starts the workload, whose ticks count from now. */
function startClients(scenario: Scenario, world: World<ServingNode>, queue: RequestQueue): void {
  const { workload, acts, hosts, recoveryTicks } = scenario;
  if (workload === undefined) return;
  if (isAtomicKind(workload.kind)) {
    if (queue instanceof WorkloadRequests)
      queue.clusterClient = startAtomicClients(scenario, queue, world.random, world.now);
    return;
  }
  const clients = new Clients(workload, queue, {
    random: world.random,
    // A load that lasts as long as the faults has nothing to make up for, and keeps its rhythm.
    ...(queue instanceof WorkloadRequests
      ? { hosts: queue.targets, waitsForHost: recoveryTicks === undefined }
      : { hosts: hosts.map(({ number }) => number) }),
    firstRequestId: findFirstFreeRequestId(acts),
    lastTick: world.now + getLastOperationTick(scenario),
  });
  queue.setClients(clients);
  clients.start(workload.startTick);
}
