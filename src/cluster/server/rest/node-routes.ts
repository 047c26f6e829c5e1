import { ATOMIC_ROUTES, type AtomicContext } from '../atomic/routes.ts';
import type { Configuration } from '../configuration.ts';
import type { HttpClient } from '../http-client.ts';
import { LIMITS } from '../limits.ts';
import type { LiveNode } from '../live-node.ts';
import type { Metrics } from '../metrics.ts';
import type { Warnings } from '../readiness.ts';
import { describeArcs } from './describe-ring.ts';
import { KEY_ROUTES, type KeyContext } from './key-routes.ts';
import {
  createOpenApiDocument,
  jsonBody,
  jsonResponse,
  problemResponse,
  queryParameter,
  textResponse,
} from './openapi.ts';
import { QueryParameters } from './parameters.ts';
import { Problem } from './problem.ts';
import { jsonReply, sendPieces } from './reply.ts';
import { parseRemovalMode, type RingChanges } from './ring-changes.ts';
import type { Route } from './route-table.ts';
import {
  countKeysByRange,
  describeNodes,
  describeStatus,
  dumpRecords,
  handleHealth,
  handlePartition,
  handleReady,
  handleRing,
  requireCore,
} from './status-routes.ts';

/** The parts of a node that route handlers use. */
export interface NodeContext extends KeyContext, AtomicContext {
  readonly node: LiveNode;
  readonly configuration: Configuration;
  readonly metrics: Metrics;
  readonly httpClient: HttpClient;
  /** Components whose warnings `GET /ready` reports. These need attention but do not stop the node. */
  readonly getWarnings: () => Warnings;
  readonly ringChanges: RingChanges;
}

const RING_RESPONSES = {
  200: jsonResponse('The ring; `epoch` is null until the node knows it'),
  503: problemResponse('At a controller: no node is up'),
};
const CHANGE_RESPONSES = {
  202: jsonResponse('Accepted; /ring shows when it is done'),
  409: problemResponse('The state of the ring does not allow it'),
};

/** The HTTP API of a node, by method and path. `/openapi.json` and the docs are generated from it. */
export const NODE_ROUTES: Readonly<Record<string, Route<NodeContext>>> = {
  ...KEY_ROUTES,
  ...ATOMIC_ROUTES,
  'GET /health': {
    summary: 'Liveness: whether the node works',
    responses: {
      200: jsonResponse('Alive'),
      503: jsonResponse('Failed; the node exits within a second, and `detail` gives the reason'),
    },
    isPublic: true,
    handle: ({ node }) => handleHealth(node),
  },
  'GET /ready': {
    summary: 'Readiness: whether the node can serve',
    responses: {
      200: jsonResponse('Ready; a `warning` reports anything that needs attention'),
      503: jsonResponse('Not ready; `detail` gives the reason'),
    },
    isPublic: true,
    handle: ({ node, getWarnings }) => handleReady(node, getWarnings()),
  },
  'GET /status': {
    summary:
      'State of this node, and the members that it sees; `?ranges=true` counts its keys by replica set',
    handle: async ({ node, configuration, metrics }, { query }) => {
      const isCounted = new QueryParameters(query, 'any').getSwitch('ranges');
      const ranges = isCounted ? await countKeysByRange(node) : undefined;
      return jsonReply({ ...describeStatus(node, configuration), requests: metrics.requests, ranges });
    },
  },
  'GET /nodes': {
    summary: 'Members and owners of the ring, with their addresses and health',
    handle: ({ node }) => jsonReply(describeNodes(node)),
  },
  'GET /cluster/nodes': {
    summary: 'The same as `/nodes`',
    handle: ({ node }) => jsonReply(describeNodes(node)),
  },
  'GET /ring': {
    summary: 'Owners of the ring with their shares, and the pending change',
    responses: RING_RESPONSES,
    handle: ({ node, httpClient }) => handleRing(node, httpClient),
  },
  'GET /ring/arcs': {
    summary: 'Ring tokens and their owners, which let clients find the primary replica of a key',
    responses: RING_RESPONSES,
    handle: ({ node }) => jsonReply(describeArcs(node)),
  },
  'GET /partition/{key}': {
    summary: 'Replicas of a key',
    responses: { 200: jsonResponse('The replicas'), 503: problemResponse('No replica is up') },
    handle: ({ node }, { pathParameter }) => handlePartition(node, pathParameter),
  },
  'GET /debug/dump': {
    summary: 'Records stored on this node; `?key=` or `?limit=` selects a subset',
    parameters: [
      queryParameter('key', { type: 'array', items: { type: 'string' } }, 'keys to read'),
      queryParameter(
        'limit',
        { type: 'integer', minimum: 1, maximum: LIMITS.keysPerPage },
        'maximum number of keys; 100 by default if `key` is given',
      ),
    ],
    responses: { 200: jsonResponse('The records'), 503: problemResponse('They are not loaded yet') },
    handle: ({ node }, { query, response }) => {
      const filter = query === '' ? undefined : new QueryParameters(query, ['key', 'limit']);
      return sendPieces(response, dumpRecords(requireCore(node), filter));
    },
  },
  'GET /debug/keys': {
    summary: 'Keys stored on this node, with their versions; takes `prefix`, `cursor` and `limit` like `/kv`',
    handle: ({ node }, { query }) => {
      const { prefix, cursorKey, limit } = new QueryParameters(query, ['prefix', 'cursor', 'limit']);
      return jsonReply(requireCore(node).scanKeys({ prefix, after: cursorKey, limit }, node.now));
    },
  },
  'GET /metrics': {
    summary: 'Metrics for Prometheus',
    responses: { 200: textResponse('Metrics for Prometheus', 'text/plain') },
    handle: async ({ metrics }) => ({ body: await metrics.text(), type: metrics.contentType }),
  },
  'GET /openapi.json': {
    summary: 'This description, as OpenAPI 3.1',
    handle: () => jsonReply(createOpenApiDocument('Orrery', NODE_ROUTES)),
  },
  'POST /cluster/leave': {
    summary: 'Make this node hand over its keys, leave the ring and exit',
    responses: { ...CHANGE_RESPONSES, 503: problemResponse('The node is not ready') },
    handle: ({ ringChanges }) => ringChanges.leave(),
  },
  'DELETE /cluster/nodes/{id}': {
    summary:
      'Make a node hand over its keys, leave the ring and exit; `?dead=true` removes it without a handover',
    parameters: [
      queryParameter(
        'dead',
        { type: 'boolean', const: true },
        'the node is permanently lost, so skip its handover',
      ),
      queryParameter(
        'force',
        { type: 'boolean', const: true },
        'with `dead`: accept losing records that only lost nodes had',
      ),
      queryParameter(
        'permanent',
        { type: 'boolean', const: true },
        'the node keeps running outside the ring, and stays out after a restart',
      ),
    ],
    responses: {
      ...CHANGE_RESPONSES,
      400: problemResponse('Bad request'),
      404: problemResponse('The node is neither an owner nor known to be removed'),
      503: problemResponse('The node is unreachable'),
    },
    handle: ({ ringChanges }, { pathParameter, query }) =>
      ringChanges.remove(Number(pathParameter), parseRemovalMode(query)),
  },
  'POST /cluster/change': {
    summary: 'Cancel, halt or resume (`go-on`) the pending change of the ring',
    requestBody: jsonBody({ action: { enum: ['cancel', 'halt', 'go-on'] } }),
    responses: {
      ...CHANGE_RESPONSES,
      202: jsonResponse('The action has taken effect'),
      400: problemResponse('Bad request'),
      503: problemResponse('The action may or may not take effect; repeat it, or use another node'),
    },
    handle: ({ ringChanges }, { request }) => ringChanges.controlPendingChange(request),
  },
  'POST /cluster/nodes': {
    summary: 'Always refused, because only a controller can start nodes',
    responses: { 409: problemResponse('This is a node, not a controller') },
    handle: ({ node }) => {
      const detail = `only a controller starts nodes; to start one yourself, use the command serve with --join ${node.address}`;
      throw new Problem(409, 'This is a node', detail);
    },
  },
};
