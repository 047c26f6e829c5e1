import type { KeySpaces, Warn } from '../key-spaces.ts';
import { LIMITS } from '../limits.ts';
import type { RequestQueue } from '../runtime/request-queue.ts';
import type { WatchRegistry } from '../runtime/watchers.ts';
import { DEFAULT_LEVEL } from '../settings.ts';
import { readValueBody } from './body.ts';
import { handleDeletePrefix } from './delete-prefix.ts';
import type { KvRoutes } from './kv.ts';
import { handleMultiKeyRead } from './multi-key.ts';
import {
  jsonBody,
  jsonResponse,
  NOT_FOUND,
  problemResponse,
  queryParameter,
  textResponse,
} from './openapi.ts';
import { LEVELS } from './parameters.ts';
import { addWarning } from './reply.ts';
import { HEADER_VALUES, headerParameter } from './request-headers.ts';
import type { Route, RouteCall } from './route-table.ts';
import { handleWatch } from './watch.ts';

const LEVEL_PARAMETER = queryParameter(
  'level',
  { enum: LEVELS },
  `consistency level; ${DEFAULT_LEVEL} by default`,
);
const TIMEOUT_PARAMETER = queryParameter(
  'timeout_ms',
  { type: 'integer', minimum: 1, maximum: LIMITS.timeoutMs },
  'request deadline in milliseconds; by default, twice --operation-timeout-ms',
);
const TTL_PARAMETER = queryParameter(
  'ttl_ms',
  { type: 'integer', minimum: 1, maximum: LIMITS.ttlMs },
  'time to live in milliseconds; without it the value never expires, even if the previous one did',
);
const SLOPPY_PARAMETER = queryParameter(
  'sloppy',
  { type: 'boolean' },
  'count hints for unavailable replicas toward the quorum; voids all consistency guarantees',
);
const IF_MATCH_HEADER = headerParameter(
  'If-Match',
  HEADER_VALUES.etags,
  'ETag of the value to replace, or * for any value',
);
const IDEMPOTENCY_HEADERS = [
  headerParameter(
    'Idempotency-Key',
    HEADER_VALUES.idempotencyKey,
    'unique ID of this write, 8 to 64 characters. A retry with the same ID is applied at most once; a different write with it gets 422. Only for POST, DELETE, conditional writes and level=cas',
  ),
  headerParameter(
    'Idempotency-Repeated',
    HEADER_VALUES.switch,
    'true if this write may have been sent before',
  ),
];
const VALUE_BODY = jsonBody({ value: {} });
const ETAG_HEADER = {
  ETag: { description: 'identifies the value in conditional requests', schema: { type: 'string' } },
};
const VERSION_HEADER = {
  'Record-Version': {
    description: 'identifies the write, as `version` does in watches',
    schema: { type: 'string' },
  },
};
const writtenResponse = (description: string) => ({
  ...jsonResponse(description, { $ref: '#/components/schemas/Written' }),
  headers: { ...ETAG_HEADER, ...VERSION_HEADER },
});
const TIMED_OUT = {
  description: 'Timed out: too few replicas replied, or other clients wrote the same key',
  content: {
    ...jsonResponse('', { $ref: '#/components/schemas/Partial' }).content,
    // An overloaded node rejects the request up front, with a Problem body.
    ...problemResponse('').content,
  },
};
const BAD_REQUEST = problemResponse('Bad request');
const TOO_LARGE = problemResponse('Too large');
const PRECONDITION_FAILED = problemResponse('The key holds another value');
const IDEMPOTENCY_KEY_REUSED = problemResponse(
  'Another write of this key had the same Idempotency-Key; this one did not happen',
);
const NO_MEMORY = problemResponse(
  'A replica is out of memory; nothing was changed. Reads and plain deletes still work',
);
const KEY_PAGE_SCHEMA = {
  type: 'object',
  properties: {
    keys: { type: 'array', items: { type: 'string' } },
    results: {
      type: 'object',
      additionalProperties: {
        type: 'object',
        properties: {
          found: { type: 'boolean' },
          value: {},
          expires: { type: 'integer' },
          outcome: { const: 'failed' },
        },
      },
    },
    cursor: { type: 'string', description: 'present if more keys may follow' },
  },
};

const DELETED_KEYS_SCHEMA = {
  type: 'object',
  properties: {
    status: { enum: ['success', 'partial_failure'] },
    deleted: { type: 'integer' },
    cursor: { type: 'string', description: 'present if `limit` was reached, and more keys may follow' },
    outcome: { enum: ['failed', 'unknown'], description: 'failed: no key was deleted' },
    detail: { type: 'string' },
  },
};

/** The parts of a node that the key routes use. */
export interface KeyContext {
  readonly kv: KvRoutes;
  readonly keySpaces: KeySpaces;
  readonly requestQueue: RequestQueue;
  readonly watchers: WatchRegistry;
}

function handleKey({ kv }: KeyContext, { request, response, method, pathParameter, query, fail }: RouteCall) {
  const readText = (maxValueBytes: number) => readValueBody(request, maxValueBytes);
  const warn: Warn = (warning) => addWarning(response, warning);
  return kv.handle(
    { method, headers: request.headers, warn, readText, fail },
    response,
    pathParameter,
    query,
  );
}

/** The part of `NODE_ROUTES` that reads, writes, lists and watches keys, with its OpenAPI descriptions. */
export const KEY_ROUTES: Readonly<Record<string, Route<KeyContext>>> = {
  'GET /kv/{key}': {
    summary: 'Read a key',
    parameters: [
      LEVEL_PARAMETER,
      TIMEOUT_PARAMETER,
      headerParameter(
        'If-None-Match',
        HEADER_VALUES.etags,
        'ETags of cached values; a match returns 304 without a body',
      ),
    ],
    responses: {
      200: {
        ...jsonResponse(
          'Found. Record-Version is the `version` that watches report. Record-Expires is the expiry time, if any, in Unix milliseconds',
          { $ref: '#/components/schemas/Found' },
        ),
        headers: { ...ETAG_HEADER, ...VERSION_HEADER },
      },
      304: { description: 'The value matches If-None-Match' },
      400: BAD_REQUEST,
      404: NOT_FOUND,
      503: TIMED_OUT,
    },
    handle: handleKey,
  },
  'PUT /kv/{key}': {
    summary: 'Create or update a key; with If-Match, only if its value is unchanged',
    parameters: [
      LEVEL_PARAMETER,
      TIMEOUT_PARAMETER,
      TTL_PARAMETER,
      queryParameter(
        'keep_ttl',
        { type: 'boolean' },
        'keep the expiry time of the value that is replaced; uses level cas',
      ),
      SLOPPY_PARAMETER,
      IF_MATCH_HEADER,
      headerParameter('If-None-Match', HEADER_VALUES.star, '*: write only if there is no such key'),
      ...IDEMPOTENCY_HEADERS,
    ],
    requestBody: VALUE_BODY,
    responses: {
      200: writtenResponse('Durable at a quorum'),
      201: writtenResponse('Created, with If-None-Match'),
      400: BAD_REQUEST,
      404: NOT_FOUND,
      412: PRECONDITION_FAILED,
      413: TOO_LARGE,
      422: IDEMPOTENCY_KEY_REUSED,
      503: TIMED_OUT,
      507: NO_MEMORY,
    },
    handle: handleKey,
  },
  'POST /kv/{key}': {
    summary: 'Create a key that does not exist',
    parameters: [TIMEOUT_PARAMETER, TTL_PARAMETER, ...IDEMPOTENCY_HEADERS],
    requestBody: VALUE_BODY,
    responses: {
      201: writtenResponse('Created'),
      400: BAD_REQUEST,
      409: problemResponse('The key exists'),
      413: TOO_LARGE,
      422: IDEMPOTENCY_KEY_REUSED,
      503: TIMED_OUT,
      507: NO_MEMORY,
    },
    handle: handleKey,
  },
  'DELETE /kv/{key}': {
    summary: 'Delete a key',
    parameters: [LEVEL_PARAMETER, TIMEOUT_PARAMETER, IF_MATCH_HEADER, ...IDEMPOTENCY_HEADERS],
    responses: {
      200: writtenResponse('Deleted'),
      400: BAD_REQUEST,
      404: NOT_FOUND,
      412: PRECONDITION_FAILED,
      422: IDEMPOTENCY_KEY_REUSED,
      503: TIMED_OUT,
      507: NO_MEMORY,
    },
    handle: handleKey,
  },
  'GET /kv': {
    summary: 'Read the keys given as `key`; without any, list keys by prefix or range, page by page',
    parameters: [
      queryParameter('key', { type: 'array', items: { type: 'string' } }, 'keys to read'),
      queryParameter('expires', { type: 'boolean' }, 'include the expiry time of each value that has one'),
      queryParameter('prefix', { type: 'string' }, 'prefix of the keys to list'),
      queryParameter('start', { type: 'string' }, 'list no key below this one'),
      queryParameter('end', { type: 'string' }, 'list only keys below this one'),
      queryParameter('reverse', { type: 'boolean' }, 'list keys in descending order'),
      queryParameter(
        'limit',
        { type: 'integer', minimum: 1, maximum: LIMITS.keysPerPage },
        'maximum number of keys per page; 100 by default',
      ),
      queryParameter('cursor', { type: 'string' }, '`cursor` of the previous page'),
      queryParameter('values', { type: 'boolean' }, 'list keys with their values, as many as fit in a page'),
      LEVEL_PARAMETER,
      TIMEOUT_PARAMETER,
    ],
    responses: {
      200: jsonResponse('Keys, or a result for each key', KEY_PAGE_SCHEMA),
      400: BAD_REQUEST,
      503: problemResponse('Keys may be missing'),
    },
    handle: ({ requestQueue, keySpaces }, { response, query }) =>
      handleMultiKeyRead(requestQueue, response, query, (key) =>
        addWarning(response, keySpaces.explainMissingKey(key)),
      ),
  },
  'DELETE /kv': {
    summary: 'Delete the keys with a prefix, one by one',
    parameters: [
      {
        ...queryParameter('prefix', { type: 'string', minLength: 1 }, 'prefix of the keys to delete'),
        required: true,
      },
      queryParameter(
        'limit',
        { type: 'integer', minimum: 1, maximum: LIMITS.keysPerPage },
        'maximum number of keys to delete; all by default',
      ),
      queryParameter('cursor', { type: 'string' }, '`cursor` of the previous page'),
      LEVEL_PARAMETER,
      { ...TIMEOUT_PARAMETER, description: 'deadline in milliseconds; one minute by default' },
    ],
    responses: {
      200: jsonResponse('Deleted; `deleted` counts the keys', DELETED_KEYS_SCHEMA),
      400: BAD_REQUEST,
      503: jsonResponse('Keys may be left; send the request again', DELETED_KEYS_SCHEMA),
    },
    handle: ({ requestQueue }, { response, query }) => handleDeletePrefix(requestQueue, response, query),
  },
  'GET /watch': {
    summary: 'Watch keys: their values, and then each change, as server-sent events',
    parameters: [
      queryParameter('key', { type: 'string' }, 'single key to watch'),
      queryParameter('prefix', { type: 'string' }, 'prefix of the keys to watch; all keys by default'),
      queryParameter(
        'after',
        { type: 'string' },
        'position to continue from, the id of a `reached` event; `now`: skip the current values, which may still come after a node restarts',
      ),
      headerParameter(
        'Last-Event-ID',
        HEADER_VALUES.any,
        'like `after`, which it overrides; browsers send it when they reconnect',
      ),
    ],
    responses: {
      200: textResponse(
        'Streams until the client disconnects or the node is no longer ready. Intermediate versions may be skipped, and a version may be sent twice',
        'text/event-stream',
      ),
      400: BAD_REQUEST,
      410: problemResponse(
        'The position belongs to another cluster, or is so old that later deletions may be forgotten',
      ),
      503: problemResponse('The node is not ready, or has reached its limit of watches'),
    },
    handle: ({ watchers }, { request, response, query }) =>
      handleWatch(watchers, response, query, request.headers),
  },
};
