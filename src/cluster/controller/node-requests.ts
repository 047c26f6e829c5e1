/** The requests that the cluster controller sends to its nodes on behalf of clients and the dashboard. */
import type { HttpResponse } from '../server/http-client.ts';
import { sendHedged } from './send-hedged.ts';
import type { Worker } from './worker.ts';
import type { WorkerPool } from './worker-pool.ts';

/** The default deadline of a proxied read. A node responds by then even if it has no quorum. */
export const READ_TIMEOUT_MS = 3_000;
/** Added to a read's deadline, so that the node's own timeout response arrives before the HTTP timeout. */
const REPLY_GRACE_MS = 1_000;
/** If a node has not answered a read after this long, the read is also sent to the next node. */
const HEDGE_DELAY_MS = 500;

/** Sends a GET to one worker's node. Resolves with undefined if it is not up or does not respond. */
export async function getFromNode(
  { httpClient }: WorkerPool,
  { state, silentSince, address }: Worker,
  path: string,
): Promise<HttpResponse | undefined> {
  return state === 'up' && silentSince === undefined ? httpClient.request('GET', address, path) : undefined;
}

/** Sends a hedged GET to the nodes that are up. Resolves with undefined if none responds. */
export function getFromAnyNode(
  { httpClient, upWorkers }: WorkerPool,
  path: string,
  headers: Readonly<Record<string, string>> = {},
  deadlineMs = READ_TIMEOUT_MS,
): Promise<HttpResponse | undefined> {
  const extras = { headers, timeoutMs: deadlineMs + REPLY_GRACE_MS };
  const attempts = upWorkers.map((worker) => () => httpClient.request('GET', worker.address, path, extras));
  return sendHedged(attempts, HEDGE_DELAY_MS);
}

interface NodeStatus {
  readonly node_id: number | null;
  readonly address: string;
  /** The body of the node's `GET /status`, or null if it did not respond. */
  readonly status: { readonly keys: number; readonly epoch: { readonly number: number } | null } | null;
}

/** Fetches the status of every node, in the order of the pool's workers. */
export function fetchStatuses(pool: WorkerPool, query = ''): Promise<readonly NodeStatus[]> {
  const fetchStatus = async (worker: Worker): Promise<NodeStatus> => {
    const identity = { node_id: worker.nodeId ?? null, address: worker.address };
    const response = await getFromNode(pool, worker, `/status${query}`);
    return { ...identity, status: response?.status === 200 ? JSON.parse(response.body) : null };
  };
  return Promise.all(pool.workers.map(fetchStatus));
}
