/**
 * Measures how long a cluster needs to replace a host: cuts one off, and writes to the others until one accepts.
 * The clients are cut off from that host too, since an adapter may send a write to the old leader by itself.
 */
import { assert, must } from '../../../base/lib/assert.ts';
import { runScript, type Script } from '../../../base/lib/script.ts';
import type { ClusterClient } from '../../../sim/clients/cluster-client.ts';
import { RequestQueue } from '../../../sim/clients/request-queue.ts';
import { NETWORK_FAULTS } from '../../../sim/scenario/expand/acts.ts';
import {
  type Failover,
  MAX_FAILOVER_TICKS,
  MIN_FAILOVER_TICKS,
} from '../../../sim/scenario/rounds/failover.ts';
import { listTargetHosts, type Scenario } from '../../../sim/scenario/scenario.ts';
import { isWorkloadHost, runsApplication } from '../../../sim/scenario/services.ts';
import { SimulatedHostControls } from '../../../sim/world/host-controls.ts';
import { playUntilOverOrHung } from '../../../systems/protocol/time-limit.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { closeSimulation, openSimulation } from '../simulation.ts';
import { createRecorder } from '../trace.ts';

const WRITE_INTERVAL_TICKS = 200;
/** A host that returns gets this long to catch up, before the next one is cut off. */
const REST_TICKS = 1000;
const MAX_RUN_TICKS = 600_000;
/** Above the IDs of the network's constant faults. */
const FAULT_ID = NETWORK_FAULTS.length;

/** Whatever the seed of a run, its failover time is measured under this one. */
export const FAILOVER_SEED = 1;

/** Returns undefined if the cluster accepts no write even without a fault. A normal run then shows why. */
export function measureFailover(planned: Scenario): Failover | undefined {
  const plan = must(planned.workload, 'a workload');
  // A write that hangs must not delay the next one, so there are enough clients for all that can be in flight.
  const clients = Math.ceil(plan.timeoutTicks / WRITE_INTERVAL_TICKS) + 1;
  const workload = { ...plan, clients, operations: 0 };
  const scenario = { ...planned, workload, acts: [], heal: undefined, endTick: MAX_RUN_TICKS };
  const recorder = createRecorder();
  const simulation = openSimulation(scenario, recorder, { isDriven: true, omitsPacketText: true });
  const { world } = simulation;
  const { requests: queue } = world.hosting;
  assert(queue instanceof RequestQueue, 'a workload has a queue');
  const controls = new SimulatedHostControls(world, recorder);
  const targets = listTargetHosts(scenario);
  let leader: number | undefined;
  recorder.listen((event) => {
    if (event.kind === 'leader-changed' && targets.length > 1) leader = event.node;
  });

  /** Returns false if the run cannot go on. */
  const playUntil = (isDone: () => boolean): boolean => {
    const program = must(scenario.protocol?.program, 'the code of the hosts');
    const run = { simulation, program, seed: scenario.seed, playTick: () => simulation.playTick() };
    return playUntilOverOrHung(run, () => isDone() || simulation.isOver) === undefined && isDone();
  };
  const wait = (ticks: number): boolean => {
    const endTick = world.now + ticks;
    return playUntil(() => world.now >= endTick);
  };
  let writeCount = 0;
  /** Returns how long it takes until one of the hosts has accepted a write. */
  const timeWrite = (hosts: readonly number[]): Failover => {
    const startTick = world.now;
    let isAccepted = false;
    function* write(client: ClusterClient, count: number): Script<void> {
      const host = must(hosts[count % hosts.length], 'a host');
      if (yield* client.write({ client: (count % clients) + 1, host })) isAccepted = true;
    }
    while (!isAccepted) {
      runScript(write(must(queue.clusterClient, 'a client'), writeCount++));
      if (!wait(WRITE_INTERVAL_TICKS) || world.now - startTick > MAX_FAILOVER_TICKS) return 'none';
    }
    return world.now - startTick;
  };

  try {
    const hasStarted = playUntil(() => simulation.origin !== undefined) && wait(plan.startTick);
    if (!hasStarted || timeWrite(targets) === 'none' || !wait(REST_TICKS)) return undefined;
    for (const host of leader === undefined ? listCandidates(scenario) : [leader]) {
      const others = world.hosts.map(({ number }) => number).filter((number) => number !== host);
      controls.installFault(FAULT_ID, { kind: 'partition', groups: [[host], others], oneWay: false });
      const ticks = timeWrite(targets.filter((number) => number !== host));
      if (ticks === 'none' || ticks > MIN_FAILOVER_TICKS) return ticks;
      controls.removeFault(FAULT_ID);
      wait(REST_TICKS);
    }
    return MIN_FAILOVER_TICKS;
  } catch (error) {
    if (error instanceof CustomProtocolError) return undefined;
    throw error;
  } finally {
    closeSimulation(simulation);
  }
}

/** A single target, such as a proxy, cannot be replaced. The cluster then lies behind it. */
function listCandidates(scenario: Scenario): readonly number[] {
  const targets = listTargetHosts(scenario);
  if (targets.length > 1) return targets;
  return scenario.hosts
    .filter(
      (host) =>
        runsApplication(host) &&
        !isWorkloadHost(host) &&
        !host.process?.spared &&
        !targets.includes(host.number),
    )
    .map(({ number }) => number);
}
