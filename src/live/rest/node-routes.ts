import type { Configuration } from '../configuration.ts';
import type { HttpClient } from '../http-client.ts';
import { LIMITS } from '../limits.ts';
import type { LiveNode } from '../live-node.ts';
import type { MemoryLimit } from '../memory-limit.ts';
import type { Metrics } from '../metrics.ts';
import type { KeyContext } from './key-routes.ts';
import { KEY_ROUTES } from './key-routes.ts';
import {
  createOpenApi,
  jsonBody,
  jsonResponse,
  problemResponse,
  queryParameter,
  textResponse,
} from './openapi.ts';
import {
  createHealthPage,
  createPartitionPage,
  createReadyPage,
  createRingPage,
  describeNodes,
  describeStatus,
  dumpRecords,
} from './pages.ts';
import { QueryParameters } from './parameters.ts';
import { Problem } from './problem.ts';
import { json } from './reply.ts';
import type { RingChanges } from './ring-changes.ts';
import { parseRemovalMode } from './ring-changes.ts';
import { describeArcs } from './ring-page.ts';
import type { Route } from './route-table.ts';

/** The parts of a node that route handlers use. */
export interface NodeContext extends KeyContext {
  readonly node: LiveNode;
  readonly configuration: Configuration;
  readonly metrics: Metrics;
  readonly httpClient: HttpClient;
  /**
   * Components whose warnings `GET /ready` reports: problems that need attention but do not stop the node.
   */
  readonly warningSources: readonly Pick<MemoryLimit, 'warning'>[];
  readonly ringChanges: RingChanges;
}

const RING_RESPONSES = { 200: jsonResponse('The ring'), 503: problemResponse('The ring is not known yet') };
const CHANGE_RESPONSES = {
  202: jsonResponse('Accepted; /ring shows when it is done'),
  409: problemResponse('Not now'),
};

/**
 * The HTTP API of a node, keyed by method and path. `/openapi.json` and the docs are generated from this
 * table.
 */
export const NODE_ROUTES: Readonly<Record<string, Route<NodeContext>>> = {
  ...KEY_ROUTES,
  'GET /health': {
    summary: 'Liveness: whether the node works',
    responses: {
      200: jsonResponse('It works'),
      503: jsonResponse('It cannot go on, and exits within a second; `detail` says why'),
    },
    isPublic: true,
    handle: ({ node }) => createHealthPage(node),
  },
  'GET /ready': {
    summary: 'Readiness: whether the node can serve',
    responses: {
      200: jsonResponse('It can; a `warning` says what needs attention'),
      503: jsonResponse('It cannot; `detail` says why'),
    },
    isPublic: true,
    handle: ({ node, warningSources }) => createReadyPage(node, warningSources),
  },
  'GET /status': {
    summary: 'State of this node, and the members that it sees',
    handle: ({ node, configuration, metrics }) =>
      json({ ...describeStatus(node, configuration), requests: metrics.requests }),
  },
  'GET /nodes': {
    summary: 'Members and owners of the ring, with their addresses and health',
    handle: ({ node }) => json(describeNodes(node)),
  },
  'GET /cluster/nodes': { summary: 'The same as `/nodes`', handle: ({ node }) => json(describeNodes(node)) },
  'GET /ring': {
    summary: 'Owners of the ring with their shares, and the pending change',
    responses: RING_RESPONSES,
    handle: ({ node, httpClient }) => createRingPage(node, httpClient),
  },
  'GET /ring/arcs': {
    summary: 'Tokens and their owners, for clients that find the PRIMARY of a key',
    responses: RING_RESPONSES,
    handle: ({ node }) => json(describeArcs(node)),
  },
  'GET /partition/{key}': {
    summary: 'Replicas of a key',
    responses: { 200: jsonResponse('The replicas'), 503: problemResponse('No replica is up') },
    handle: ({ node }, { parameter }) => createPartitionPage(node, parameter),
  },
  'GET /debug/dump': {
    summary: 'Records that the node holds; with `?key=` or `?limit=` a part of them',
    parameters: [
      queryParameter('key', { type: 'array', items: { type: 'string' } }, 'keys to read'),
      queryParameter(
        'limit',
        { type: 'integer', minimum: 1, maximum: LIMITS.keysPerPage },
        'most keys of a page; 100 by default',
      ),
    ],
    handle: ({ node }, { query }) =>
      json(dumpRecords(node, query === '' ? undefined : new QueryParameters(query, ['key', 'limit']))),
  },
  'GET /metrics': {
    summary: 'Metrics for Prometheus',
    responses: { 200: textResponse('Metrics for Prometheus', 'text/plain') },
    handle: async ({ metrics }) => ({ body: await metrics.text(), type: metrics.contentType }),
  },
  'GET /openapi.json': {
    summary: 'This description, as OpenAPI 3.1',
    handle: () => json(createOpenApi('Orrery', NODE_ROUTES)),
  },
  'POST /cluster/leave': {
    summary: 'This node hands over its keys, leaves the ring and exits',
    responses: CHANGE_RESPONSES,
    handle: ({ ringChanges }) => ringChanges.leave(),
  },
  'DELETE /cluster/nodes/{id}': {
    summary:
      'That node hands over its keys, leaves the ring and exits; with `?dead=true` it is removed without that',
    parameters: [
      queryParameter('dead', { const: true }, 'the node is lost for good: the others do without it'),
      queryParameter('force', { const: true }, 'with `dead`: also give up what only lost nodes knew'),
    ],
    responses: {
      ...CHANGE_RESPONSES,
      400: problemResponse('Bad request'),
      404: problemResponse('No such node'),
      503: problemResponse('It cannot be reached'),
    },
    handle: ({ ringChanges }, { parameter, query }) =>
      ringChanges.remove(Number(parameter), parseRemovalMode(query)),
  },
  'POST /cluster/change': {
    summary: 'Steer the pending change of the ring: cancel, halt or go-on',
    requestBody: jsonBody({ action: { enum: ['cancel', 'halt', 'go-on'] } }),
    responses: { ...CHANGE_RESPONSES, 400: problemResponse('Bad request') },
    handle: ({ ringChanges }, { request }) => ringChanges.change(request),
  },
  'POST /cluster/nodes': {
    summary: 'Explains how to start a node, which only a controller can do',
    responses: { 409: problemResponse('This is a node') },
    handle: ({ node }) => {
      throw new Problem(
        409,
        'This is a node',
        `only a controller starts nodes; to start one yourself, use the command serve with --join ${node.address}`,
      );
    },
  },
};
