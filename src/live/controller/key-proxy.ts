import type { IncomingHttpHeaders } from 'node:http';
import { ENVELOPE_BYTES, readBody } from '../rest/body.ts';
import { parseKeyInPath } from '../rest/parameters.ts';
import { Problem } from '../rest/problem.ts';
import type { HttpReply } from '../rest/reply.ts';
import { json } from '../rest/reply.ts';
import type { Exchange } from '../rest/route-table.ts';
import { OBSERVER_HEADER } from '../rest/router.ts';
import type { WorkerPool } from './worker-pool.ts';
import { READ_TIMEOUT_MS } from './worker-pool.ts';

/** Longer values are cut off in the list of records. Unit: characters of JSON. */
const MAX_VALUE_CHARACTERS = 2_000;

/** The reply to `GET /debug/dump` of a node. Deleted keys have a version but no value. */
interface Dump {
  readonly data: Readonly<Record<string, unknown>>;
  readonly versions: Readonly<Record<string, string>>;
}
const EMPTY_DUMP: Dump = { data: {}, versions: {} };

/** Headers without which a write would mean something else. */
const WRITE_HEADERS = ['if-match', 'if-none-match', 'idempotency-key', 'idempotency-repeated'];

/**
 * Forwards a write to a node that is up, since the page of the cluster can only send requests to the controller. It goes to
 * one node only: without a reply, it may have happened nevertheless.
 * @throws Problem
 */
export async function forwardWrite(
  pool: WorkerPool,
  { request, method, path, query }: Exchange,
  maxValueBytes: number,
): Promise<HttpReply> {
  const worker = pool.workers.find(({ state }) => state === 'up');
  if (worker === undefined) return throwNoNode();
  const body = method === 'DELETE' ? undefined : await readBody(request, maxValueBytes + ENVELOPE_BYTES);
  const headers = pickHeaders(request.headers, WRITE_HEADERS);
  const response = await pool.writeTo(worker.address, `${path}?${query}`, method, body, headers);
  const detail = `node ${worker.node} did not reply: read the key to see whether the write happened`;
  return response ?? json({ status: 'partial_failure', replicas: 0, outcome: 'unknown', detail }, 503);
}

/** Forwards a read of keys to the nodes that are up. @throws Problem if none replies */
export async function forwardRead(pool: WorkerPool, { request, path, query }: Exchange): Promise<HttpReply> {
  const fields = new URLSearchParams(query);
  const timeoutMs = Number(fields.get('timeout_ms') ?? READ_TIMEOUT_MS);
  if (!fields.has('timeout_ms')) fields.set('timeout_ms', `${READ_TIMEOUT_MS}`);
  const reply = await pool.readFromAny(
    `${path}?${fields}`,
    pickHeaders(request.headers, [OBSERVER_HEADER, 'if-none-match']),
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
 * Reads the record of a key from the storage of each node. The reply also lists the nodes that did not reply, and the replicas
 * of the key: none while no node knows them.
 * @param name the key, percent-encoded
 * @throws Problem
 */
export async function collectRecords(pool: WorkerPool, name: string): Promise<HttpReply> {
  const key = parseKeyInPath(name);
  const partition = await pool.readFromAny(`/partition/${name}`);
  const silentNodes: (number | undefined)[] = [];
  const recordsOfNodes = pool.workers.map(async ({ node, address, state }) => {
    const response = state === 'up' ? await pool.requestFrom(address, `/debug/dump?key=${name}`) : undefined;
    if (response?.status !== 200) silentNodes.push(node);
    const { data, versions } = response?.status === 200 ? (JSON.parse(response.body) as Dump) : EMPTY_DUMP;
    if (!Object.hasOwn(versions, key)) return [];
    const text = Object.hasOwn(data, key) ? JSON.stringify(data[key]) : null;
    return {
      node_id: node,
      version: versions[key],
      value: text?.slice(0, MAX_VALUE_CHARACTERS),
      length: text?.length,
    };
  });
  const records = (await Promise.all(recordsOfNodes)).flat();
  const { replica_node_ids } = (
    partition?.status === 200 ? JSON.parse(partition.body) : NO_REPLICAS
  ) as typeof NO_REPLICAS;
  return json({
    replica_node_ids,
    records,
    unanswered_node_ids: silentNodes.filter((node) => node !== undefined),
  });
}

const NO_REPLICAS: { readonly replica_node_ids: readonly number[] } = { replica_node_ids: [] };

/** @throws Problem if no node replies */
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
