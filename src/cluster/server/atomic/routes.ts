import type { KeySpaces } from '../key-spaces.ts';
import { LIMITS } from '../limits.ts';
import { readBody } from '../rest/body.ts';
import { startEventStream } from '../rest/event-stream.ts';
import {
  jsonBody,
  jsonResponse,
  NOT_FOUND,
  problemResponse,
  queryParameter,
  textResponse,
} from '../rest/openapi.ts';
import { mayBeRepeated, QueryParameters } from '../rest/parameters.ts';
import { badRequest } from '../rest/problem.ts';
import { addWarning } from '../rest/reply.ts';
import { HEADER_VALUES, headerParameter } from '../rest/request-headers.ts';
import type { Route, RouteCall } from '../rest/route-table.ts';
import { formatJson, StoredJson } from '../rest/stored-json.ts';
import { endWatch } from '../rest/watch.ts';
import type { WatchRegistry } from '../runtime/watchers.ts';
import type { AtomicService } from './atomic-service.ts';
import type { AtomicHandler } from './call.ts';
import { type CellEvent, prepareCellWatch } from './cell-watch.ts';
import {
  describeLock,
  handleAcquire,
  handleInspect,
  handleListLocks,
  handleRelease,
  handleRenew,
} from './lock-handlers.ts';
import {
  handleBackupPage,
  handleBackupQuery,
  handleDelete,
  handleGet,
  handleList,
  handlePut,
  handleTransaction,
} from './transaction-handlers.ts';

export interface AtomicContext {
  readonly atomics: AtomicService;
  readonly keySpaces: KeySpaces;
  readonly watchers: WatchRegistry;
}

type Handle = Route<AtomicContext>['handle'];

export const BODY_LIMIT = {
  // With room to check, read and write each of the longest keys, and as much again for the other fields.
  maxBytes: LIMITS.transactionBytes + 4 * LIMITS.keysPerTransaction * LIMITS.keyBytes,
  detail: `the body is larger than ${LIMITS.transactionBytes} bytes: split the transaction, or use smaller values`,
};

/** Backups work in any cluster, so that none misses keys because of one outdated node. */
const serveAlways =
  (handler: AtomicHandler): Handle =>
  ({ atomics, keySpaces }, { request, response, pathParameter, query }) => {
    const readText = () => readBody(request, BODY_LIMIT);
    return handler({
      atomics,
      keySpaces,
      warn: (warning) => addWarning(response, warning),
      pathParameter,
      query,
      headers: request.headers,
      readText,
      connection: response,
    });
  };

const serve =
  (handler: AtomicHandler): Handle =>
  (context, call) => {
    context.atomics.checkSupport(mayBeRepeated(call.request.headers));
    return serveAlways(handler)(context, call);
  };

function handleWatch(context: AtomicContext, { request, response, query }: RouteCall): void {
  const parameters = new QueryParameters(query, ['key', 'prefix', 'lock', 'after']);
  if (parameters.keys.length > 1) throw badRequest('name one key: watch several keys by several requests');
  const [key, prefix, lock] = ['key', 'prefix', 'lock'].map((name) => parameters.getText(name));
  const after = String(request.headers['last-event-id'] ?? '') || parameters.watchPosition;
  const open = prepareCellWatch(context, { key, prefix, lock, after });
  if (!startEventStream(response)) return;
  const watcher = open({
    send: (events) => events.length === 0 || response.write(Buffer.from(events.map(formatEvent).join(''))),
    end: (problem) => endWatch(response, problem),
  });
  response.once('close', () => watcher.close());
  response.on('drain', () => watcher.resume());
}

function formatEvent(event: CellEvent): string {
  if (event.kind === 'reached') return `event: reached\nid: ${event.position}\ndata: {}\n\n`;
  const { key, content, lock } = event;
  let fields: object = { deleted: true };
  if (lock !== undefined) fields = { value: describeLock(lock) };
  if (content !== undefined) fields = { value: new StoredJson(content.value), rev: content.rev };
  return `event: changed\ndata: ${formatJson({ key, ...fields })}\n\n`;
}

const TEXT = { type: 'string' };
const INTEGER = { type: 'integer' };
const REV = { type: ['string', 'null'] };
const integer = (minimum: number, maximum: number) => ({ ...INTEGER, minimum, maximum });
const listOf = (items: object) => ({ type: 'array', items });
const objectOf = (properties: object, required: readonly string[] = []) => ({
  type: 'object',
  properties,
  required,
});
const bodyOf = (properties: object, required: readonly string[] = []) => ({
  required: true,
  content: {
    'application/json': { schema: { ...objectOf(properties, required), additionalProperties: false } },
  },
});
const VALUE_FIELDS = { value: {}, rev: TEXT, expires: INTEGER };
const LOCK_FIELDS = { name: TEXT, holder: TEXT, value: {}, token: INTEGER, ttl_ms: INTEGER };
const PAGE_FIELDS = { entries: listOf(objectOf({ key: TEXT, ...VALUE_FIELDS })), cursor: TEXT };

const TIMEOUT = queryParameter(
  'timeout_ms',
  integer(1, LIMITS.timeoutMs),
  'request deadline in milliseconds; by default, four times --operation-timeout-ms',
);
const LIMIT = queryParameter(
  'limit',
  integer(1, LIMITS.keysPerPage),
  'maximum number of keys per page; 100 by default',
);
const CURSOR = queryParameter('cursor', TEXT, '`cursor` of the previous page');
const PAGE = [queryParameter('prefix', TEXT, 'prefix of the keys to list'), LIMIT, CURSOR, TIMEOUT];
const ONCE = [
  headerParameter(
    'Idempotency-Key',
    HEADER_VALUES.idempotencyKey,
    'unique ID of this request, 8 to 64 characters, under which it happens once',
  ),
  headerParameter(
    'Idempotency-Repeated',
    HEADER_VALUES.switch,
    'false if this request was not sent before, which makes a refusal cheaper and definite',
  ),
];
const IF_REV = headerParameter('If-Match', HEADER_VALUES.rev, '`rev` of the value to replace');
const TOKEN = queryParameter('token', INTEGER, 'token of the lock, unless the body has it');

const ERRORS = {
  400: problemResponse('Bad request'),
  501: problemResponse('The cluster has --capacity'),
  503: problemResponse('Timed out; `outcome` is `failed` or `unknown`'),
};
const WRITE_ERRORS = {
  ...ERRORS,
  413: problemResponse('Too large'),
  422: problemResponse('Another transaction had the same Idempotency-Key'),
  507: problemResponse('A replica is out of memory'),
};
const CHANGED = problemResponse('The key has another revision');
const LOST = problemResponse('The lock is not held with this token');

/** The part of `NODE_ROUTES` for transactions and locks, with its OpenAPI descriptions. */
export const ATOMIC_ROUTES: Readonly<Record<string, Route<AtomicContext>>> = {
  'POST /txn': {
    summary: 'Check, read, write and delete several keys at one moment',
    parameters: [TIMEOUT, ...ONCE],
    requestBody: bodyOf({
      check: listOf({
        oneOf: [
          objectOf({ key: TEXT, rev: REV }, ['key', 'rev']),
          objectOf({ lock: TEXT, token: INTEGER }, ['lock', 'token']),
        ],
      }),
      read: listOf(TEXT),
      put: listOf(objectOf({ key: TEXT, value: {}, ttl_ms: integer(1, LIMITS.ttlMs) }, ['key', 'value'])),
      delete: listOf(TEXT),
    }),
    responses: {
      200: jsonResponse(
        'Committed',
        objectOf({
          read: {
            type: 'object',
            additionalProperties: { ...objectOf(VALUE_FIELDS), type: ['object', 'null'] },
          },
          rev: REV,
          repeated: { const: true, description: 'an earlier attempt has committed; `read` is missing' },
        }),
      ),
      409: problemResponse('A check failed, which `check` names; nothing was changed'),
      ...WRITE_ERRORS,
    },
    handle: serve(handleTransaction),
  },
  'GET /txn/kv/{key}': {
    summary: 'Read a key of transactions',
    parameters: [
      TIMEOUT,
      headerParameter(
        'If-None-Match',
        HEADER_VALUES.etags,
        'ETags of cached values; a match returns 304 without a body',
      ),
    ],
    responses: {
      200: jsonResponse('Found', objectOf({ found: { const: true }, ...VALUE_FIELDS })),
      304: { description: 'The revision matches If-None-Match' },
      404: NOT_FOUND,
      ...ERRORS,
    },
    handle: serve(handleGet),
  },
  'PUT /txn/kv/{key}': {
    summary: 'Write a key of transactions',
    parameters: [
      TIMEOUT,
      queryParameter(
        'ttl_ms',
        integer(1, LIMITS.ttlMs),
        'time to live in milliseconds; without it the value never expires, even if the previous one did',
      ),
      IF_REV,
      headerParameter('If-None-Match', HEADER_VALUES.star, '*: write only if there is no such key'),
      ...ONCE,
    ],
    requestBody: jsonBody({ value: {} }),
    responses: { 200: jsonResponse('Committed', objectOf({ rev: TEXT })), 412: CHANGED, ...WRITE_ERRORS },
    handle: serve(handlePut),
  },
  'DELETE /txn/kv/{key}': {
    summary: 'Delete a key of transactions',
    parameters: [TIMEOUT, IF_REV, ...ONCE],
    responses: {
      200: jsonResponse('Deleted', objectOf({ rev: TEXT })),
      404: NOT_FOUND,
      412: CHANGED,
      422: WRITE_ERRORS[422],
      507: WRITE_ERRORS[507],
      ...ERRORS,
    },
    handle: serve(handleDelete),
  },
  'GET /txn/kv': {
    summary: 'List keys of transactions with their values, page by page',
    parameters: PAGE,
    responses: {
      200: jsonResponse('A page; its keys are not read at one moment', objectOf(PAGE_FIELDS)),
      ...ERRORS,
    },
    handle: serve(handleList),
  },
  'GET /txn/watch': {
    summary: 'Watch keys of transactions, or the holder of a lock, as server-sent events',
    parameters: [
      queryParameter('key', TEXT, 'single key to watch'),
      queryParameter('prefix', TEXT, 'prefix of the keys to watch; all keys by default'),
      queryParameter('lock', TEXT, 'lock to watch'),
      queryParameter(
        'after',
        TEXT,
        'position to continue from, the id of a `reached` event; `now`: skip the current values, which may still come after a node restarts',
      ),
      headerParameter(
        'Last-Event-ID',
        HEADER_VALUES.any,
        'like `after`, which it overrides; browsers send it when they reconnect',
      ),
    ],
    responses: {
      200: textResponse('Streams until the client disconnects, key by key', 'text/event-stream'),
      410: problemResponse('The position is too old, or of another cluster'),
      ...ERRORS,
      503: problemResponse('The node is not ready, or has reached its limit of watches'),
    },
    handle: handleWatch,
  },
  'GET /txn/backup': {
    summary: 'Whether there are keys of transactions to back up',
    parameters: [TIMEOUT],
    responses: {
      200: jsonResponse('`empty` is true if there are none', objectOf({ empty: { type: 'boolean' } })),
      400: ERRORS[400],
      503: ERRORS[503],
    },
    handle: serveAlways(handleBackupQuery),
  },
  'POST /txn/backup': {
    summary: 'Read a page of a backup of the keys of transactions; commits wait until its last page',
    parameters: [queryParameter('backup', TEXT, '`backup` of the previous page'), LIMIT, CURSOR, TIMEOUT],
    responses: {
      200: jsonResponse('A page', objectOf({ backup: TEXT, ...PAGE_FIELDS })),
      400: ERRORS[400],
      409: problemResponse('The backup was too slow, and must begin again'),
      503: ERRORS[503],
    },
    handle: serveAlways(handleBackupPage),
  },
  'POST /locks/{name}': {
    summary: 'Acquire a lock, or wait for it',
    parameters: [TIMEOUT, ...ONCE],
    requestBody: bodyOf(
      {
        holder: TEXT,
        value: {},
        ttl_ms: { ...integer(LIMITS.minLeaseMs, LIMITS.leaseMs), default: 10_000 },
        wait_ms: { ...integer(0, LIMITS.timeoutMs), default: 0 },
      },
      ['holder'],
    ),
    responses: {
      200: jsonResponse('Granted', objectOf({ token: INTEGER })),
      409: problemResponse('The lock is held, as `lock` shows'),
      413: WRITE_ERRORS[413],
      507: WRITE_ERRORS[507],
      ...ERRORS,
    },
    handle: serve(handleAcquire),
  },
  'PUT /locks/{name}': {
    summary: 'Renew a lock for its time to live, optionally with another value',
    parameters: [TOKEN, TIMEOUT],
    requestBody: { ...bodyOf({ token: INTEGER, value: {} }), required: false },
    responses: {
      200: jsonResponse('Renewed', objectOf({ token: INTEGER })),
      409: LOST,
      413: WRITE_ERRORS[413],
      507: WRITE_ERRORS[507],
      ...ERRORS,
    },
    handle: serve(handleRenew),
  },
  'DELETE /locks/{name}': {
    summary: 'Release a lock',
    parameters: [TOKEN, TIMEOUT],
    requestBody: { ...bodyOf({ token: INTEGER }), required: false },
    responses: {
      200: jsonResponse('Free, and not granted since', objectOf({ token: INTEGER })),
      409: LOST,
      ...ERRORS,
    },
    handle: serve(handleRelease),
  },
  'GET /locks/{name}': {
    summary: 'The holder of a lock',
    parameters: [TIMEOUT],
    responses: {
      200: jsonResponse('Held', objectOf({ held: { const: true }, ...LOCK_FIELDS })),
      404: jsonResponse('Free', { const: { held: false } }),
      ...ERRORS,
    },
    handle: serve(handleInspect),
  },
  'GET /locks': {
    summary: 'List the locks that are held, page by page',
    parameters: PAGE,
    responses: {
      200: jsonResponse('A page', objectOf({ locks: listOf(objectOf(LOCK_FIELDS)), cursor: TEXT })),
      ...ERRORS,
    },
    handle: serve(handleListLocks),
  },
};
