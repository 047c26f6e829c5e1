import { fetchStatuses, getFromAnyNode } from './node-requests.ts';
import type { WorkerState } from './worker.ts';
import type { ControllerOptions, WorkerPool } from './worker-pool.ts';

/** How `GET /status` names the state of a worker. */
const WORKER_STATUSES: Readonly<Record<WorkerState, string>> = {
  up: 'online',
  paused: 'paused',
  starting: 'offline',
  down: 'offline',
};

/** Builds the body of the controller's `GET /status`: the state of each worker (node process). */
export function describeWorkers(
  { workers, upWorkers }: WorkerPool,
  { replicas }: Pick<ControllerOptions, 'replicas'>,
): object {
  return {
    status: getClusterStatus(upWorkers.length, workers.length),
    replica_count: replicas,
    nodes: workers.map((worker) => ({
      node_id: worker.nodeId ?? null,
      address: worker.address,
      status: WORKER_STATUSES[worker.state],
      starts: worker.startCount,
      pid: worker.pid ?? null,
    })),
  };
}

function getClusterStatus(upCount: number, workerCount: number): string {
  if (upCount === workerCount) return 'ready';
  return upCount > 0 ? 'degraded' : 'down';
}

/**
 * Polls the cluster once and yields the current value of each event that `EventFeed` publishes to the
 * dashboard:
 * - `cluster_update`: the processes, the ring and recent faults
 * - `data_update`: the number of keys on each node
 * - `node_update`: the full status of each node
 */
export async function* readClusterEvents(
  pool: WorkerPool,
  options: Pick<ControllerOptions, 'replicas' | 'replayIncident'>,
): AsyncGenerator<readonly [event: string, value: unknown]> {
  const ring = await getFromAnyNode(pool, '/ring');
  const clusterUpdate = {
    ...describeWorkers(pool, options),
    ring: ring?.status === 200 ? JSON.parse(ring.body) : null,
    faults: pool.faults.recentFaults(Date.now()),
    replays_faults: options.replayIncident !== undefined,
  };
  yield ['cluster_update', clusterUpdate];
  const nodes = await fetchStatuses(pool);
  const keyCounts = nodes.map(({ status, ...node }) => ({ ...node, keys: status?.keys ?? null }));
  yield ['data_update', { nodes: keyCounts }];
  yield ['node_update', { nodes }];
}
