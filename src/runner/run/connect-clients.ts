/** Sets up the clients of a run: their queue, the workload, and the final reads. */

import { Clients, getLastOperationTick } from '../../sim/clients/clients.ts';
import { aimsAtLeader, LeaderWatch } from '../../sim/clients/leader-watch.ts';
import { RequestQueue } from '../../sim/clients/request-queue.ts';
import { findFirstFreeRequestId, isAtomicKind } from '../../sim/workloads/workload-plan.ts';
import { AtomicRequests } from '../../store/simulated/atomic-requests.ts';
import { FinalReads, type Processes } from './recovery/final-reads.ts';
import type { NewRun } from './system.ts';

/** Returns the queue between the clients and all nodes, with a workload that starts at once. */
export function connectClients(run: NewRun): RequestQueue {
  const queue = createQueue(run);
  planFinalReads(run, queue);
  startWorkload(run, queue);
  return queue;
}

/** The queue of the store's transactions starts its own clients. */
export function createQueue({ scenario, world, recorder }: NewRun): RequestQueue {
  const { workload } = scenario;
  return workload && isAtomicKind(workload.kind)
    ? new AtomicRequests(scenario, workload, world, recorder)
    : new RequestQueue(world, recorder);
}

export function planFinalReads(
  { scenario, world, recorder, options }: NewRun,
  queue: RequestQueue,
  processes?: Processes,
): void {
  if (scenario.workload?.finalReads && !options.isDriven)
    queue.finalReads = new FinalReads(scenario, world, queue, recorder, processes);
}

/**
 * Starts the workload, whose ticks count from now.
 * @param targets the hosts that get its requests; by default, all
 */
export function startWorkload(
  { scenario, world, recorder }: NewRun,
  queue: RequestQueue,
  targets?: { readonly hosts: readonly number[]; readonly waitsForHost: boolean },
): void {
  const { workload, acts, hosts, recoveryTicks } = scenario;
  if (workload !== undefined && !isAtomicKind(workload.kind)) {
    const clients = new Clients(workload, queue, {
      random: world.random,
      ...(targets ?? { hosts: hosts.map(({ number }) => number) }),
      firstRequestId: findFirstFreeRequestId(acts),
      lastTick: world.now + getLastOperationTick(scenario),
    });
    queue.setClients(clients);
    clients.start(workload.startTick);
  }
  if (recoveryTicks !== undefined || acts.some(aimsAtLeader))
    queue.leaderWatch = new LeaderWatch(scenario, world, queue, recorder);
}
