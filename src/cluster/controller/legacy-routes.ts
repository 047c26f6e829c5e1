import { requireKey, requireParameter } from '../server/compat/legacy-request.ts';
import { QueryParameters } from '../server/rest/parameters.ts';
import { badRequest, Problem } from '../server/rest/problem.ts';
import { type HttpReply, jsonReply } from '../server/rest/reply.ts';
import { fetchStatuses } from './node-requests.ts';
import type { Worker } from './worker.ts';
import { createNoNodeProblem, type WorkerPool } from './worker-pool.ts';

/** Number of keys that `/api/testKeys` writes. */
const TEST_KEY_COUNT = 10;

/**
 * Handles the controller's routes for clients of older key-value exercises (`--compat`), and returns
 * undefined for other paths. These clients call a worker (a node process) a slave: `slaveId` is the worker's
 * number, not its node ID. They spell `/setkey` and `/getkey` in lower case here, but `/setKey` and `/getKey`
 * at a node.
 */
export async function handleLegacyControllerRoute(
  pool: WorkerPool,
  path: string,
  queryText: string,
): Promise<HttpReply | undefined> {
  const query = new QueryParameters(queryText, 'any');
  switch (path) {
    case '/setkey':
      return writeKey(pool, requireKey(query), requireParameter(query, 'value'));
    case '/getkey':
      return forwardOrThrow(pool, `/getKey?key=${encodeURIComponent(requireKey(query))}`);
    case '/api/slaves':
      return listSlaves(pool);
    case '/api/addSlave': {
      const { number, address } = pool.add();
      return jsonReply({ status: 'joining', slaveId: number, address });
    }
    case '/api/popSlave': {
      const worker = findWorker(pool, query);
      if (worker.nodeId === undefined)
        throw new Problem(
          409,
          'Node is starting',
          `slave ${worker.number} has no node ID yet: retry shortly`,
        );
      pool.remove(worker.nodeId);
      return jsonReply({ status: 'leaving', slaveId: worker.number });
    }
    case '/api/slave/data': {
      const { number, address } = findWorker(pool, query);
      const response = await pool.httpClient.request('GET', address, '/getData');
      if (response !== undefined) return response;
      throw new Problem(503, 'Node unavailable', `slave ${number} does not answer`);
    }
    case '/api/testKeys':
      return writeTestKeys(pool);
    default:
      return undefined;
  }
}

async function listSlaves(pool: WorkerPool): Promise<HttpReply> {
  const statuses = await fetchStatuses(pool);
  return jsonReply({
    slaves: pool.workers.map((worker, index) => ({
      slaveId: worker.number,
      node_id: worker.nodeId ?? null,
      address: worker.address,
      status: worker.state === 'up' ? 'online' : 'offline',
      keys: statuses[index]?.status?.keys ?? null,
    })),
  });
}

/** Writes `TEST_KEY_COUNT` sample keys and returns the replica addresses of each. */
async function writeTestKeys(pool: WorkerPool): Promise<HttpReply> {
  const replicasByKey: Record<string, unknown> = {};
  for (let index = 0; index < TEST_KEY_COUNT; index += 1) {
    const key = `test-key-${index}`;
    await writeKey(pool, key, `test-value-${index}`);
    const { body } = await forwardOrThrow(pool, `/partition/${key}`);
    replicasByKey[key] = (JSON.parse(body) as { readonly replica_addresses: unknown }).replica_addresses;
  }
  return jsonReply({ keys: replicasByKey });
}

function writeKey(pool: WorkerPool, key: string, value: string): Promise<HttpReply> {
  return pool.requestChange(
    `/setKey?key=${encodeURIComponent(key)}&value=${encodeURIComponent(value)}`,
    'GET',
    { effectiveMethod: 'PUT' },
  );
}

async function forwardOrThrow(pool: WorkerPool, path: string): Promise<HttpReply> {
  const response = await pool.requestFromAny(path);
  if (response === undefined) throw createNoNodeProblem();
  return response;
}

function findWorker(pool: WorkerPool, query: QueryParameters): Worker {
  const slaveId = requireParameter(query, 'slaveId');
  const worker = pool.workers.find(({ number }) => String(number) === slaveId);
  if (worker === undefined) throw badRequest(`there is no slave ${slaveId}; GET /api/slaves lists them`);
  return worker;
}
