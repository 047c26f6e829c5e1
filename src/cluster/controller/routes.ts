import type { RequestListener } from 'node:http';
import { must } from '../../base/lib/assert.ts';
import { MAX_REPLICAS } from '../server/node-settings.ts';
import type { AccessControl } from '../server/rest/access-control.ts';
import { readBodyField } from '../server/rest/body.ts';
import { NODE_ROUTES } from '../server/rest/node-routes.ts';
import {
  createOpenApiDocument,
  jsonBody,
  jsonResponse,
  problemResponse,
  queryParameter,
  textResponse,
} from '../server/rest/openapi.ts';
import { badRequest, Problem } from '../server/rest/problem.ts';
import { type HttpReply, jsonReply } from '../server/rest/reply.ts';
import { parseRemovalMode } from '../server/rest/ring-changes.ts';
import { createExchange, type Exchange, type Route, RouteTable } from '../server/rest/route-table.ts';
import { routeRequest } from '../server/rest/router.ts';
import { describeWorkers } from './cluster-events.ts';
import { type EventFeed, streamEvents } from './event-feed.ts';
import { findIncident } from './incident.ts';
import { forwardRead, forwardToAnyNode, forwardWrite } from './key-proxy.ts';
import { handleLegacyControllerRoute } from './legacy-routes.ts';
import { getFromNode } from './node-requests.ts';
import { serveSite } from './site.ts';
import { collectKeys, collectRecords } from './stored-keys.ts';
import type { ControllerOptions, WorkerPool } from './worker-pool.ts';

interface ControllerContext {
  /** Has one worker for each node, which supervises that node's process. */
  readonly pool: WorkerPool;
  readonly options: ControllerOptions;
  readonly eventFeed: EventFeed;
}

type ControllerRoute = Route<ControllerContext>;
type Handler = ControllerRoute['handle'];

const replyHealth: Handler = ({ pool }) => jsonReply({ status: 'alive', nodes: pool.workers.length });
const replyStatus: Handler = ({ pool }) => jsonReply(describeWorkers(pool));
const forwardGet: Handler = ({ pool }, { path }) => forwardToAnyNode(pool, path);
const forwardKeyRead: Handler = ({ pool }, exchange) => forwardRead(pool, exchange);
const forwardKeyWrite: Handler = ({ pool, options }, exchange) =>
  forwardWrite(pool, exchange, options.maxValueBytes);

/** Creates a route that reuses the OpenAPI description of the node route `name`, with its own handler. */
function mirrorNodeRoute(name: string, handle: Handler): ControllerRoute {
  return { ...must(NODE_ROUTES[name], 'the route of a node', name), handle };
}

/** Creates a route that signals a node's process. `reportedStatus` is the `status` field of its response. */
function createProcessRoute(
  summary: string,
  action: 'kill' | 'pause' | 'resume',
  reportedStatus: string,
): ControllerRoute {
  return {
    summary,
    responses: {
      202: jsonResponse('Done'),
      404: problemResponse('No such node'),
      409: problemResponse('The state of the process does not allow it'),
    },
    handle: ({ pool }, { pathParameter }) => {
      pool[action](Number(pathParameter));
      return jsonReply({ status: reportedStatus, node_id: Number(pathParameter) }, 202);
    },
  };
}

/** The HTTP API of the cluster controller. `/openapi.json` and the docs are generated from this table. */
export const CONTROLLER_ROUTES: Readonly<Record<string, ControllerRoute>> = {
  'GET /': {
    summary: 'The dashboard for browsers; for other clients, the same as `/health`',
    handle: replyHealth,
  },
  'GET /health': {
    summary: 'Whether the controller is up, and the number of its nodes',
    isPublic: true,
    handle: replyHealth,
  },
  'GET /status': {
    summary: 'Address, process ID, state and start count of each node',
    handle: replyStatus,
  },
  'GET /ready': { summary: 'The same as `/status`', isPublic: true, handle: replyStatus },
  'GET /openapi.json': mirrorNodeRoute('GET /openapi.json', () =>
    jsonReply(createOpenApiDocument('Orrery controller', CONTROLLER_ROUTES)),
  ),
  'GET /nodes': mirrorNodeRoute('GET /nodes', forwardGet),
  'GET /cluster/nodes': mirrorNodeRoute('GET /cluster/nodes', forwardGet),
  'GET /ring': mirrorNodeRoute('GET /ring', forwardGet),
  'GET /ring/arcs': mirrorNodeRoute('GET /ring/arcs', forwardGet),
  'GET /partition/{key}': mirrorNodeRoute('GET /partition/{key}', forwardGet),
  'GET /cluster/events': {
    summary: 'Server-sent events: `cluster_update`, `data_update` and `node_update`',
    responses: { 200: textResponse('Continues until the client hangs up', 'text/event-stream') },
    handle: ({ eventFeed }, { response }) => streamEvents(eventFeed, response),
  },
  'GET /cluster/records/{key}': {
    summary: 'The record of a key on each node, with its version',
    handle: ({ pool }, { pathParameter }) => collectRecords(pool, pathParameter),
  },
  'GET /cluster/keys': {
    summary:
      'The keys that the nodes hold, without a quorum; takes `prefix`, `cursor` and `limit` like `/kv`',
    handle: ({ pool }, { query }) => collectKeys(pool, pool.workers, query),
  },
  'GET /cluster/nodes/{id}/keys': {
    summary: 'The same for one node',
    handle: ({ pool }, { pathParameter, query }) =>
      collectKeys(pool, [pool.getWorker(Number(pathParameter))], query),
  },
  'GET /cluster/nodes/{id}/dump': mirrorNodeRoute('GET /debug/dump', ({ pool }, { pathParameter, query }) =>
    forwardToNode(pool, Number(pathParameter), `/debug/dump?${query}`),
  ),
  'GET /cluster/nodes/{id}/arcs': {
    summary: 'The ring as one node sees it',
    handle: ({ pool }, { pathParameter }) => forwardToNode(pool, Number(pathParameter), '/ring/arcs'),
  },
  'GET /cluster/incident': {
    summary:
      'Replay the events around a fault for the dashboard; `?node=` and `?since=` come from `cluster_update`',
    parameters: [
      queryParameter('node', { type: 'integer' }, 'the node that had the fault'),
      queryParameter('since', { type: 'integer' }, 'start of the fault, in Unix milliseconds'),
    ],
    responses: {
      200: jsonResponse('A run that the player of the dashboard can show'),
      404: problemResponse('No such fault'),
      409: problemResponse('The nodes write no flight records'),
    },
    handle: async ({ pool, options }, { query }) => {
      if (options.replayIncident === undefined)
        throw new Problem(409, 'No flight records', 'start the cluster with --flight FILE');
      const now = Date.now();
      const body = await options.replayIncident(findIncident(pool.faults.recentFaults(now), query, now));
      return { body };
    },
  },
  'POST /config': {
    summary: 'Confirm that the replication factor is `{"replica_count": n}`; it cannot be changed',
    requestBody: jsonBody({ replica_count: { type: 'integer', minimum: 1, maximum: MAX_REPLICAS } }),
    responses: {
      200: jsonResponse('The cluster has this replication factor'),
      400: problemResponse('Bad request'),
      409: problemResponse('The cluster has a different replication factor'),
    },
    handle: async ({ pool }, { request }) =>
      jsonReply(confirmReplicationFactor(await readBodyField(request, 'replica_count'), pool)),
  },
  'POST /cluster/nodes': {
    summary: 'Start another node, which joins the ring',
    responses: { 202: jsonResponse('Accepted; /ring shows when it is done') },
    handle: ({ pool }) => {
      const { number, address } = pool.add();
      return jsonReply({ status: 'joining', worker: number, address }, 202);
    },
  },
  'DELETE /cluster/workers/{id}': {
    summary:
      'Give up a new node that cannot start; `/status` has the reason and the `worker` in `failed_start`',
    responses: { 202: jsonResponse('Done'), 409: problemResponse('No such node is failing to start') },
    handle: async ({ pool }, { pathParameter }) => {
      await pool.abandon(Number(pathParameter));
      return jsonReply({ status: 'removed' }, 202);
    },
  },
  'DELETE /cluster/nodes/{id}': mirrorNodeRoute(
    'DELETE /cluster/nodes/{id}',
    ({ pool }, { pathParameter, query }) => removeNode(pool, Number(pathParameter), query),
  ),
  'POST /cluster/nodes/{id}/kill': createProcessRoute(
    "Kill a node's process to simulate a crash; it is then restarted",
    'kill',
    'killed',
  ),
  'POST /cluster/nodes/{id}/pause': createProcessRoute("Pause a node's process", 'pause', 'paused'),
  'POST /cluster/nodes/{id}/continue': createProcessRoute('Continue a paused process', 'resume', 'continued'),
  'GET /kv': mirrorNodeRoute('GET /kv', forwardKeyRead),
  'DELETE /kv': mirrorNodeRoute('DELETE /kv', forwardKeyWrite),
  'GET /kv/{key}': mirrorNodeRoute('GET /kv/{key}', forwardKeyRead),
  'PUT /kv/{key}': mirrorNodeRoute('PUT /kv/{key}', forwardKeyWrite),
  'DELETE /kv/{key}': mirrorNodeRoute('DELETE /kv/{key}', forwardKeyWrite),
  'POST /txn': mirrorNodeRoute('POST /txn', forwardKeyWrite),
  'GET /txn/backup': mirrorNodeRoute('GET /txn/backup', forwardKeyRead),
  'POST /txn/backup': mirrorNodeRoute('POST /txn/backup', forwardKeyWrite),
  'GET /locks': mirrorNodeRoute('GET /locks', forwardKeyRead),
};

/** Creates the controller's request listener, which serves the dashboard's files and `CONTROLLER_ROUTES`. */
export function createControllerHandler(
  pool: WorkerPool,
  options: ControllerOptions,
  eventFeed: EventFeed,
  accessControl: AccessControl,
): RequestListener {
  const routing = {
    routes: new RouteTable(CONTROLLER_ROUTES),
    context: { pool, options, eventFeed },
    accessControl,
    serveFiles: (exchange: Exchange) => serveSite(options.siteFolder, exchange),
    handleLegacy: options.compat
      ? (path: string, query: string) => handleLegacyControllerRoute(pool, path, query)
      : undefined,
  };
  return (request, response) => {
    const exchange = createExchange(request, response, options.reportError);
    routeRequest(routing, exchange).catch(exchange.fail);
  };
}

async function removeNode(pool: WorkerPool, nodeId: number, query: string): Promise<HttpReply> {
  const mode = parseRemovalMode(query);
  if (await pool.isRemoved(nodeId)) return jsonReply({ status: 'removed', node_id: nodeId }, 202);
  if (mode === 'dead' || mode === 'forced') return pool.removeDead(nodeId, query);
  // The controller never restarts a node that has left, so each removal is permanent.
  pool.remove(nodeId);
  return jsonReply({ status: 'leaving', node_id: nodeId }, 202);
}

/** Proxies a GET request to one node. Throws `Problem` if the node is unknown or does not respond. */
async function forwardToNode(pool: WorkerPool, nodeId: number, path: string): Promise<HttpReply> {
  const reply = await getFromNode(pool, pool.getWorker(nodeId), path);
  if (reply !== undefined) return reply;
  throw new Problem(503, 'Node unavailable', `node ${nodeId} does not answer; it is paused or being started`);
}

/** Handles `POST /config`. The replication factor cannot change, so this throws unless it matches. */
function confirmReplicationFactor(requested: unknown, { replicas }: WorkerPool): unknown {
  if (!Number.isInteger(requested) || Number(requested) < 1 || Number(requested) > MAX_REPLICAS)
    throw badRequest(`the body must be {"replica_count": n}, with n from 1 to ${MAX_REPLICAS}`);
  if (requested !== replicas)
    throw new Problem(
      409,
      'Fixed replication factor',
      `this cluster has replication factor ${replicas}; start another one with --replicas ${requested} and a folder of its own`,
    );
  return { replica_count: replicas };
}
