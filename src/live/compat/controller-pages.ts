import type { WorkerPool } from '../controller/worker-pool.ts';
import { badRequest, Problem } from '../rest/problem.ts';
import type { HttpReply } from '../rest/reply.ts';
import { json } from '../rest/reply.ts';
import { requireKey, requireParameter } from './legacy-request.ts';

/** Number of keys that `/api/testKeys` writes. */
const TEST_KEY_COUNT = 10;

/**
 * Handles the controller's legacy routes (`--compat`). Their `slaveId` is a worker number. Returns undefined
 * for other paths.
 */
export async function handleControllerPage(
  pool: WorkerPool,
  path: string,
  queryText: string,
): Promise<HttpReply | undefined> {
  const query = new URLSearchParams(queryText);
  switch (path) {
    case '/setkey':
      return writeKey(pool, requireKey(query), requireParameter(query, 'value'));
    case '/getkey':
      return requestFromAny(pool, `/getKey?key=${encodeURIComponent(requireKey(query))}`);
    case '/api/slaves':
      return listSlaves(pool);
    case '/api/addSlave': {
      const { number, address } = pool.add();
      return json({ status: 'joining', slaveId: number, address });
    }
    case '/api/popSlave': {
      const { number, node } = findWorker(pool, query);
      if (node === undefined) throw new Problem(409, 'It has no number yet', `slave ${number} is starting`);
      pool.remove(node);
      return json({ status: 'leaving', slaveId: number });
    }
    case '/api/slave/data': {
      const { number, address } = findWorker(pool, query);
      const response = await pool.requestFrom(address, '/getData');
      if (response === undefined)
        throw new Problem(503, 'Nobody is there', `slave ${number} does not answer`);
      return response;
    }
    case '/api/testKeys':
      return writeTestKeys(pool);
    default:
      return undefined;
  }
}

async function listSlaves(pool: WorkerPool): Promise<HttpReply> {
  const statuses = await pool.statuses();
  return json({
    slaves: pool.workers.map(({ number, node = null, address, state }, index) => ({
      slaveId: number,
      node_id: node,
      address,
      status: state === 'up' ? 'online' : 'offline',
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
    const { body } = await requestFromAny(pool, `/partition/${key}`);
    replicasByKey[key] = (JSON.parse(body) as { readonly replica_addresses: unknown }).replica_addresses;
  }
  return json({ keys: replicasByKey });
}

function writeKey(pool: WorkerPool, key: string, value: string): Promise<HttpReply> {
  return requestFromAny(pool, `/setKey?key=${encodeURIComponent(key)}&value=${encodeURIComponent(value)}`);
}

async function requestFromAny(pool: WorkerPool, path: string): Promise<HttpReply> {
  const response = await pool.requestFromAny(path);
  if (response === undefined)
    throw new Problem(503, 'No node available', 'no node is up; all are being started');
  return response;
}

function findWorker(pool: WorkerPool, query: URLSearchParams): WorkerPool['workers'][number] {
  const slaveId = requireParameter(query, 'slaveId');
  const worker = pool.workers.find(({ number }) => String(number) === slaveId);
  if (worker === undefined) throw badRequest(`there is no slave ${slaveId}; GET /api/slaves lists them`);
  return worker;
}
