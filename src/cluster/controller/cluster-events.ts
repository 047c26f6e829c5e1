import { HTTP_TIMEOUT_MS } from '../server/http-client.ts';
import { fetchStatuses, getFromNode } from './node-requests.ts';
import type { WorkerState } from './worker.ts';
import type { ControllerOptions, WorkerPool } from './worker-pool.ts';

/** During a change of the ring, a node first waits for the ring leader, which may be paused. */
const RING_TIMEOUT_MS = 2 * HTTP_TIMEOUT_MS;

/** The `status` that `GET /status` reports for each state of a worker. */
const STATUS_BY_STATE: Readonly<Record<WorkerState, string>> = {
  up: 'online',
  paused: 'paused',
  starting: 'offline',
  down: 'offline',
};

/** Builds the body of the controller's `GET /status`, in which each worker (a node's process) is a "node". */
export function describeWorkers({ workers, upWorkers, replicas }: WorkerPool) {
  return {
    status: getClusterStatus(upWorkers.length, workers.length),
    replica_count: replicas,
    nodes: workers.map((worker) => ({
      node_id: worker.nodeId ?? null,
      address: worker.address,
      status: STATUS_BY_STATE[worker.state],
      starts: worker.startCount,
      pid: worker.pid ?? null,
      leaving: worker.isLeaving,
      failed_start: worker.firstStartError && { worker: worker.number, detail: worker.firstStartError },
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
 * - `cluster_update`: the processes, the ring, recent faults and losses of data
 * - `data_update`: the number of keys on each node
 * - `node_update`: the full status of each node, and its warning
 */
export async function* readClusterEvents(
  pool: WorkerPool,
  options: Pick<ControllerOptions, 'replayIncident' | 'dataFolder'>,
): AsyncGenerator<readonly [event: string, value: unknown]> {
  const workers = describeWorkers(pool);
  const [nodes, readiness] = await Promise.all([
    fetchStatuses(pool, '?ranges=true'),
    Promise.all(pool.workers.map((worker) => getFromNode(pool, worker, '/ready'))),
  ]);
  const warnings = readiness.map((response) => response && JSON.parse(response.body).warning);
  // The ring comes from a node that has just answered, and that knows the newest one.
  const [guide] = nodes
    .flatMap(({ address, status }) => (status?.epoch ? { address, epoch: status.epoch.number } : []))
    .sort((a, b) => b.epoch - a.epoch);
  const ring =
    guide && (await pool.httpClient.request('GET', guide.address, '/ring', { timeoutMs: RING_TIMEOUT_MS }));
  const clusterUpdate = {
    ...workers,
    ring: ring?.status === 200 ? JSON.parse(ring.body) : null,
    faults: pool.faults.recentFaults(Date.now()),
    losses: pool.faults.losses,
    in_memory: options.dataFolder === undefined,
    replays_faults: options.replayIncident !== undefined,
  };
  yield ['cluster_update', clusterUpdate];
  const keyCounts = nodes.map(({ status, ...node }) => ({ ...node, keys: status?.keys ?? null }));
  yield ['data_update', { nodes: keyCounts }];
  yield ['node_update', { nodes: nodes.map((node, index) => ({ ...node, warning: warnings[index] })) }];
}
