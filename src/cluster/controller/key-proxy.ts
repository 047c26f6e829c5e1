/** The controller's routes for keys. They proxy to the nodes, each of which runs in one worker's process. */

import type { IncomingHttpHeaders } from 'node:http';
import { LIMITS } from '../server/limits.ts';
import { readValueBody } from '../server/rest/body.ts';
import { UNKNOWN_WRITE_ADVICE } from '../server/rest/kv-replies.ts';
import { QueryParameters } from '../server/rest/parameters.ts';
import { Problem } from '../server/rest/problem.ts';
import { type HttpReply, jsonReply } from '../server/rest/reply.ts';
import type { Exchange } from '../server/rest/route-table.ts';
import { OBSERVER_HEADER } from '../server/rest/router.ts';
import { getFromAnyNode, READ_TIMEOUT_MS } from './node-requests.ts';
import type { Worker } from './worker.ts';
import { createNoNodeProblem, type WorkerPool } from './worker-pool.ts';

/** Timeout of a proxied write, besides the time that it asks for. It exceeds a node's default deadline. */
const WRITE_TIMEOUT_MS = 12_000;

/** The request headers that affect the meaning of a write, and so must be forwarded. */
const WRITE_HEADERS = ['if-match', 'if-none-match', 'idempotency-key', 'idempotency-repeated'];

/**
 * Proxies a write to a running node, because the dashboard can only talk to the controller. The write is
 * never retried on another node: even without a response, it may have happened.
 * @throws Problem if no node answers
 */
export async function forwardWrite(
  pool: WorkerPool,
  { request, method, path, query }: Exchange,
  maxValueBytes: number,
): Promise<HttpReply> {
  const body = method === 'DELETE' ? undefined : await readValueBody(request, maxValueBytes);
  const worker = await findAnsweringWorker(pool);
  const timeoutMs = getWriteTimeoutMs(path, query);
  const extras = { body, headers: pickHeaders(request.headers, WRITE_HEADERS), timeoutMs };
  const response = await pool.httpClient.request(method, worker.address, `${path}?${query}`, extras);
  if (response !== undefined) return response;
  // Reply as a node does when a write times out, with no replica known to have stored it.
  const detail = `node ${worker.nodeId} did not reply, so the result of the write is unknown: ${UNKNOWN_WRITE_ADVICE}`;
  return jsonReply({ status: 'partial_failure', replicas: 0, outcome: 'unknown', detail }, 503);
}

/** The workers' pings take up to 3 s to notice a frozen node, and a write that is sent to it could not go to another. */
async function findAnsweringWorker(pool: WorkerPool): Promise<Worker> {
  const health = await getFromAnyNode(pool, '/health');
  const answering = health?.status === 200 ? JSON.parse(health.body).node_id : undefined;
  return pool.upWorkers.find(({ nodeId }) => nodeId === answering) ?? throwNoReply(pool);
}

/** Returns how long to wait for the node's reply to a write. Deleting a prefix may take the longest by default. */
export function getWriteTimeoutMs(path: string, query: string): number {
  const askedMs = Number(
    new URLSearchParams(query).get('timeout_ms') ?? (path === '/kv' ? LIMITS.timeoutMs : 0),
  );
  // The node rejects an invalid `timeout_ms` at once.
  return WRITE_TIMEOUT_MS + (askedMs > 0 && askedMs <= LIMITS.timeoutMs ? askedMs : 0);
}

/** Proxies a read to whichever running node answers first. Throws `Problem` if none does. */
export async function forwardRead(pool: WorkerPool, { request, path, query }: Exchange): Promise<HttpReply> {
  const { timeoutMs } = new QueryParameters(query, 'any');
  const reply = await getFromAnyNode(
    pool,
    `${path}?${query}${timeoutMs === undefined ? `&timeout_ms=${READ_TIMEOUT_MS}` : ''}`,
    pickHeaders(request.headers, [OBSERVER_HEADER, 'if-none-match']),
    timeoutMs,
  );
  return reply ?? throwNoReply(pool);
}

function pickHeaders(headers: IncomingHttpHeaders, names: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    names.flatMap((name) => (name in headers ? [[name, String(headers[name])]] : [])),
  );
}

/** Proxies a GET request to whichever running node answers first. Throws `Problem` if none does. */
export async function forwardToAnyNode(pool: WorkerPool, url: string): Promise<HttpReply> {
  return (await getFromAnyNode(pool, url)) ?? throwNoReply(pool);
}

function throwNoReply({ upWorkers }: WorkerPool): never {
  if (upWorkers.length === 0) throw createNoNodeProblem();
  const nodeNames = upWorkers.map((worker) => `n${worker.nodeId}`);
  throw new Problem(503, 'No reply', `${nodeNames.join(', ')} did not reply in time; retry`);
}
