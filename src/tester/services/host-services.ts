import { createQueue, planFinalReads, startWorkload } from '../../runner/run/connect-clients.ts';
import type { NewRun } from '../../runner/run/system.ts';
import { listPossibleTargets } from '../../scenario/scenario.ts';
import { startAtomicClients } from '../../sim/clients/atomic-clients.ts';
import type { RequestQueue } from '../../sim/clients/request-queue.ts';
import { isAtomicKind } from '../../sim/workloads/workload-plan.ts';
import { watchProcesses } from './baseline/watch-processes.ts';
import type { KernelNode } from './hosting/kernel-node.ts';
import { ServiceHosting } from './hosting/service-hosting.ts';
import type { ServicesCode } from './hosting/services-code.ts';
import { WorkloadRequests } from './hosting/workload-requests.ts';

/** A workload with a target sends its requests from hosts of its own, and may wait until the services are ready. */
export function hostServices(code: ServicesCode, run: NewRun<KernelNode>): ServiceHosting {
  const { scenario, world, recorder, options } = run;
  const queue =
    scenario.workload?.target === undefined
      ? createQueue(run)
      : new WorkloadRequests(scenario, world, recorder);
  planFinalReads(run, queue, watchProcesses(world, scenario));
  const start = (): void => startClients(run, queue);
  const waitsForReady = scenario.startup?.timeFrom === 'ready';
  if (!waitsForReady) start();
  return new ServiceHosting(
    scenario,
    code,
    world,
    queue,
    waitsForReady ? start : () => {},
    recorder,
    options,
  );
}

function startClients(run: NewRun, queue: RequestQueue): void {
  const { scenario, world } = run;
  const isTargeted = queue instanceof WorkloadRequests;
  if (isTargeted && scenario.workload && isAtomicKind(scenario.workload.kind))
    queue.clusterClient = startAtomicClients(
      scenario,
      queue,
      world.random,
      world.now,
      listPossibleTargets(scenario),
    );
  // A load that lasts as long as the faults has nothing to make up for, and keeps its rhythm.
  const waitsForHost = scenario.recoveryTicks === undefined;
  startWorkload(run, queue, isTargeted ? { hosts: queue.targets, waitsForHost } : undefined);
}
