import type { IncomingHttpHeaders } from 'node:http';
import { readValueBody } from '../rest/body.ts';
import { parseKeyInPath } from '../rest/parameters.ts';
import { Problem } from '../rest/problem.ts';
import type { HttpReply } from '../rest/reply.ts';
import { json } from '../rest/reply.ts';
import type { Exchange } from '../rest/route-table.ts';
import { OBSERVER_HEADER } from '../rest/router.ts';
import type { WorkerPool } from './worker-pool.ts';
import { READ_TIMEOUT_MS } from './worker-pool.ts';

/** `collectRecords` truncates each value's JSON to this many characters. */
const MAX_VALUE_CHARACTERS = 2_000;

/** The part of the body of `GET /partition/{key}` that is used here. */
interface PartitionPage {
  readonly replica_node_ids: readonly number[];
}

/** The body of a node's `GET /debug/dump`. A deleted key has a version but no value. */
interface Dump {
  readonly data: Readonly<Record<string, unknown>>;
  readonly versions: Readonly<Record<string, string>>;
}
const EMPTY_DUMP: Dump = { data: {}, versions: {} };

/** The request headers that affect the meaning of a write, and so must be forwarded. */
const WRITE_HEADERS = ['if-match', 'if-none-match', 'idempotency-key', 'idempotency-repeated'];

/**
 * Proxies a write to a running node, because the dashboard can only talk to the controller. The write is
 * never retried on another node: even without a response, it may have happened.
 * @throws Problem if no node is up
 */
export async function forwardWrite(
  pool: WorkerPool,
  { request, method, path, query }: Exchange,
  maxValueBytes: number,
): Promise<HttpReply> {
  const worker = pool.workers.find(({ state }) => state === 'up');
  if (worker === undefined) return throwNoNode();
  const body = method === 'DELETE' ? undefined : await readValueBody(request, maxValueBytes);
  const headers = pickHeaders(request.headers, WRITE_HEADERS);
  const response = await pool.writeTo(worker.address, method, `${path}?${query}`, { body, headers });
  const detail = `node ${worker.node} did not reply: read the key to see whether the write happened`;
  return response ?? json({ status: 'partial_failure', replicas: 0, outcome: 'unknown', detail }, 503);
}

/** Proxies a read to whichever running node answers first. Throws `Problem` if none does. */
export async function forwardRead(pool: WorkerPool, { request, path, query }: Exchange): Promise<HttpReply> {
  const parameters = new URLSearchParams(query);
  const timeoutMs = Number(parameters.get('timeout_ms') ?? READ_TIMEOUT_MS);
  if (!parameters.has('timeout_ms')) parameters.set('timeout_ms', `${READ_TIMEOUT_MS}`);
  const reply = await pool.readFromAny(
    `${path}?${parameters}`,
    pickHeaders(request.headers, [OBSERVER_HEADER, 'if-none-match']),
    // The node rejects an invalid `timeout_ms` itself, so any deadline will do for that case.
    Number.isFinite(timeoutMs) ? timeoutMs : READ_TIMEOUT_MS,
  );
  return reply ?? throwNoReply(pool);
}

function pickHeaders(headers: IncomingHttpHeaders, names: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    names.flatMap((name) => (name in headers ? [[name, String(headers[name])]] : [])),
  );
}

/**
 * Handles `GET /cluster/records/{key}`: returns each node's own copy of a key, so that replicas can be
 * compared. The response also lists the key's replicas (empty if no node knows them) and the nodes that did
 * not answer.
 */
export async function collectRecords(pool: WorkerPool, encodedKey: string): Promise<HttpReply> {
  const key = parseKeyInPath(encodedKey);
  const partition = await pool.readFromAny(`/partition/${encodedKey}`);
  const unansweredNodes: (number | undefined)[] = [];
  const recordLookups = pool.workers.map(async ({ node, address, state }) => {
    const response =
      state === 'up' ? await pool.requestFrom(address, `/debug/dump?key=${encodedKey}`) : undefined;
    if (response?.status !== 200) unansweredNodes.push(node);
    const { data, versions } = response?.status === 200 ? (JSON.parse(response.body) as Dump) : EMPTY_DUMP;
    // The node has no record of the key, not even a tombstone.
    if (!Object.hasOwn(versions, key)) return [];
    const valueJson = Object.hasOwn(data, key) ? JSON.stringify(data[key]) : null;
    return {
      node_id: node,
      version: versions[key],
      value: valueJson?.slice(0, MAX_VALUE_CHARACTERS),
      length: valueJson?.length,
    };
  });
  const records = (await Promise.all(recordLookups)).flat();
  const replicaIds =
    partition?.status === 200 ? (JSON.parse(partition.body) as PartitionPage).replica_node_ids : [];
  return json({
    replica_node_ids: replicaIds,
    records,
    unanswered_node_ids: unansweredNodes.filter((node) => node !== undefined),
  });
}

/** Proxies a GET request to whichever running node answers first. Throws `Problem` if none does. */
export async function forwardToAnyNode(pool: WorkerPool, url: string): Promise<HttpReply> {
  return (await pool.readFromAny(url)) ?? throwNoReply(pool);
}

function throwNoReply(pool: WorkerPool): never {
  const runningNodes = pool.workers.filter(({ state }) => state === 'up').map(({ node }) => `n${node}`);
  if (runningNodes.length === 0) return throwNoNode();
  throw new Problem(503, 'No reply', `${runningNodes.join(', ')} did not reply in time; retry`);
}

function throwNoNode(): never {
  throw new Problem(
    503,
    'No node available',
    'no node is up: paused nodes can go on, others are being started',
  );
}
