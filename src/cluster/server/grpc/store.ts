import { fileURLToPath } from 'node:url';
import type {
  ServerUnaryCall,
  ServerWritableStream,
  ServiceDefinition,
  sendUnaryData,
  UntypedServiceImplementation,
} from '@grpc/grpc-js';
import { status as grpcStatus } from '@grpc/grpc-js';
import { loadSync, type PackageDefinition } from '@grpc/proto-loader';
import { must } from '../../../base/lib/assert.ts';
import { formatVersion } from '../../../base/model/version.ts';
import type { Selection } from '../../../base/model/watch-event.ts';
import { readPageEntries, UNREAD_VALUES } from '../../client/key-page.ts';
import type { Warn } from '../key-spaces.ts';
import type { AccessControl } from '../rest/access-control.ts';
import { parseJson } from '../rest/body.ts';
import { handleDeletePrefix } from '../rest/delete-prefix.ts';
import { computeEtag } from '../rest/etag.ts';
import { KEY_ROUTES } from '../rest/key-routes.ts';
import type { KvRoutes } from '../rest/kv.ts';
import type { KeyReply, KeyResponse } from '../rest/kv-replies.ts';
import { handleListing } from '../rest/multi-key.ts';
import { parseKey, parsePrefix } from '../rest/parameters.ts';
import { toProblem } from '../rest/reply.ts';
import { checkHeaders, getHeaderRules } from '../rest/request-headers.ts';
import type { RouterOptions } from '../rest/router.ts';
import { parseKeepingValues } from '../rest/stored-json.ts';
import { encodePositionToken, parseWatchStart, requireRingForWatch } from '../rest/watch-position.ts';
import type { RequestQueue } from '../runtime/request-queue.ts';
import type { FeedEvent } from '../runtime/watch-feed.ts';
import type { Watcher, WatchRegistry } from '../runtime/watchers.ts';
import type { ServerSpan, SpanResult } from '../tracing/tracing.ts';
import { getHttpStatus, startTiming } from './call-metrics.ts';
import { checkCall, sendWarning, withUtf8Check } from './client-request.ts';

/** A call counts in the metrics as the HTTP request into which it is translated. */
export interface StoreOptions
  extends Pick<RouterOptions<unknown>, 'tracing' | 'reportError' | 'recordRequest'> {
  readonly kv: KvRoutes;
  readonly requestQueue: RequestQueue;
  readonly accessControl: AccessControl;
  readonly watchers: WatchRegistry;
}

/** The fields of all unary requests in `store.proto`. Unset fields hold their proto3 defaults. */
interface KeyRequest {
  readonly key?: string;
  readonly level: string;
  readonly timeoutMs: number;
  readonly value?: string;
  readonly ttlMs?: number;
  readonly keepTtl?: boolean;
  readonly prefix?: string;
  readonly start?: string;
  readonly end?: string;
  readonly reverse?: boolean;
  readonly limit?: number;
  readonly cursor?: string;
  readonly values?: boolean;
  readonly ifEtag?: string;
  readonly ifAbsent?: boolean;
  readonly idempotencyKey?: string;
  readonly idempotencyRepeated?: boolean;
}

interface WatchRequest {
  readonly key?: string;
  readonly prefix?: string;
  readonly after: string;
}

/** The HTTP response that the REST handler produced for a gRPC call. */
interface HttpResult {
  readonly httpStatus: number;
  readonly body: Readonly<Record<string, unknown>>;
  /** A successful read or write of a key has this in place of a body. */
  readonly message?: KeyReply;
}

type Method = 'GET' | 'PUT' | 'DELETE';
type UnaryCall = ServerUnaryCall<KeyRequest, object>;
type WatchCall = ServerWritableStream<WatchRequest, object>;

/** For the fields that stand for headers. `PutRequest` has them all. */
const FIELD_RULES = getHeaderRules('PUT', must(KEY_ROUTES['PUT /kv/{key}'], 'route'));

let definitions: PackageDefinition | undefined;

/** Loads a service for clients. `store.proto` must be next to this file, or to its bundle. */
export function loadStoreService(name: 'Store' | 'Atomic' = 'Store'): ServiceDefinition {
  const path = fileURLToPath(new URL('./store.proto', import.meta.url));
  definitions ??= loadSync(path, { enums: String, longs: Number, defaults: true });
  return withUtf8Check(definitions[`orrery.v1.${name}`] as ServiceDefinition);
}

/**
 * Implements the gRPC `Store` service for clients. Each unary call is translated into an HTTP-style request
 * and passed to the REST handler, so that both APIs behave the same.
 */
export function createStoreHandlers(options: StoreOptions): UntypedServiceImplementation {
  return {
    Get: createUnaryHandler(options, 'GET', ({ httpStatus, body }) =>
      httpStatus === 404 ? body : undefined,
    ),
    Put: createUnaryHandler(options, 'PUT'),
    Delete: createUnaryHandler(options, 'DELETE'),
    List: createUnaryHandler(options, 'GET', createListReply),
    DeletePrefix: createUnaryHandler(options, 'DELETE', ({ httpStatus, body }) =>
      httpStatus === 200 ? body : undefined,
    ),
    Watch: (call: WatchCall) => handleWatch(options, call),
  };
}

/** @param toMessage builds the reply from an HTTP result, or returns undefined if that is an error */
function createUnaryHandler(
  options: StoreOptions,
  method: Method,
  toMessage?: (result: HttpResult, request: KeyRequest) => object | undefined,
) {
  const { tracing, reportError } = options;
  return (call: UnaryCall, callback: sendUnaryData<object>): void => {
    const record = startTiming(options, method, call);
    const finish: sendUnaryData<object> = (error, message) => {
      endSpan?.(describeSpanResult(call.cancelled ? grpcStatus.CANCELLED : (error?.code ?? grpcStatus.OK)));
      callback(error, message);
    };
    const response = new ResponseCollector(call, (result) => {
      const message = result.message ?? toMessage?.(result, call.request);
      record(result.httpStatus);
      finish(message === undefined ? errorFromHttpResult(result) : null, message);
    });
    const onError = (error: unknown): void => {
      record(getHttpStatus(error));
      finish(errorFromThrown(method, error, reportError));
    };
    const run = (): void => {
      try {
        const pending = forwardToRest(options, method, call, response, onError);
        if (pending !== undefined) pending.catch(onError);
      } catch (error) {
        onError(error);
      }
    };
    // With tracing, `run` is deferred, so that `endSpan` is assigned before a synchronous reply needs it.
    const endSpan = tracing?.runInServerSpan(describeSpan(call), () => queueMicrotask(run));
    if (tracing === undefined) run();
  };
}

/** Passes a call to the REST handler, which replies to `response`. Throws or rejects on a refusal. */
function forwardToRest(
  { kv, requestQueue, accessControl }: StoreOptions,
  method: Method,
  call: UnaryCall,
  response: KeyResponse,
  fail: (error: unknown) => void,
) {
  accessControl.check(method, getHeader(call, 'authorization'));
  checkCall(call);
  const { request } = call;
  // Only `List` and `DeletePrefix` have no field `key`.
  if (request.key === undefined)
    return (method === 'GET' ? handleListing : handleDeletePrefix)(
      requestQueue,
      response,
      createPageQuery(request),
    );
  const readText = (): string => {
    // The body can be valid JSON although the value is not, as with `1,"value":2`.
    parseJson(request.value ?? '');
    return `{"value":${request.value}}`;
  };
  const headers = createHeaders(request);
  checkHeaders(headers, FIELD_RULES, 'this call');
  const warn: Warn = (warning) => sendWarning(call, warning);
  const kvRequest = { method, headers, warn, readText, fail };
  return kv.handle(kvRequest, response, encodeURIComponent(request.key), createKeyQuery(request));
}

function handleWatch({ accessControl, watchers, tracing, reportError }: StoreOptions, call: WatchCall): void {
  // The span only covers the lifetime of the call, so nothing runs inside it.
  const endSpan = tracing?.runInServerSpan(describeSpan(call), () => {});
  let finalStatus = grpcStatus.OK;
  call.once('close', () => endSpan?.(describeSpanResult(finalStatus)));
  try {
    const authorization = getHeader(call, 'authorization');
    accessControl.check('GET', authorization);
    checkCall(call);
    const watcher = streamChanges(watchers, call);
    accessControl.watchToken('GET', authorization, call, (problem) => watcher.close(problem));
  } catch (error) {
    const statusError = errorFromThrown('GET', error, reportError);
    finalStatus = statusError.code;
    // grpc-js ends the call with the status of an emitted error.
    call.emit('error', statusError);
  }
}

function createListReply({ httpStatus, body }: HttpResult, request: KeyRequest): object | undefined {
  const entries = httpStatus === 200 ? readPageEntries(body, request) : undefined;
  return entries && { entries, cursor: body['cursor'] };
}

/** Streams the changes of a key or prefix to the client. Throws `Problem` if the request is refused. */
function streamChanges(watchers: WatchRegistry, call: WatchCall): Watcher {
  const { key, prefix = '', after } = call.request;
  const selection: Selection =
    key === undefined ? { prefix: parsePrefix(prefix) } : { prefix: parseKey(key), isSingleKey: true };
  const ring = requireRingForWatch(watchers);
  const watchRequest = { selection, ...parseWatchStart(after === '' ? undefined : after, ring) };
  const watcher = watchers.open(watchRequest, {
    // `map` writes all events, even after one of them has signaled backpressure.
    send: (events) => events.map((event) => call.write(toWatchMessage(event, ring.clusterId))).every(Boolean),
    end: (problem) =>
      problem === undefined
        ? call.end()
        : call.emit('error', createGrpcError(problem.status, problem.message)),
  });
  call.on('drain', () => watcher.resume());
  call.on('cancelled', () => watcher.close());
  call.on('error', () => watcher.close());
  return watcher;
}

function toWatchMessage(event: FeedEvent, clusterId: string): object {
  // `reached` is a checkpoint, from which the client can resume the watch.
  if (event.kind === 'reached') return { reached: encodePositionToken(event, clusterId) };
  const { key, value } = event;
  const version = event.version === undefined ? '' : formatVersion(event.version);
  const content = value === null ? { deleted: true } : { value, etag: computeEtag(value) };
  return { changed: { key, version, ...content } };
}

/** Source: OpenTelemetry semantic conventions for gRPC. */
export function describeSpan(call: Pick<UnaryCall, 'getPath' | 'metadata'>): ServerSpan {
  // Strip the leading slash from a path such as `/orrery.v1.Store/Get`.
  const path = call.getPath().slice(1);
  const [service = '', method = ''] = path.split('/');
  return {
    name: path,
    traceparent: getHeader(call, 'traceparent'),
    attributes: { 'rpc.system': 'grpc', 'rpc.service': service, 'rpc.method': method },
  };
}

export function describeSpanResult(code: grpcStatus): SpanResult {
  return { attributes: { 'rpc.grpc.status_code': code }, isError: SERVER_ERRORS.has(code) };
}

/** The status codes that mark a span as failed. */
const SERVER_ERRORS: ReadonlySet<grpcStatus> = new Set([
  grpcStatus.UNKNOWN,
  grpcStatus.DEADLINE_EXCEEDED,
  grpcStatus.INTERNAL,
  grpcStatus.UNAVAILABLE,
]);

export function getHeader(
  call: { readonly metadata: UnaryCall['metadata'] },
  name: string,
): string | undefined {
  const [header] = call.metadata.get(name);
  return header === undefined ? undefined : String(header);
}

/** In proto3, an unset field is zero, false or empty. */
function createHeaders(request: KeyRequest): Readonly<Record<string, string | undefined>> {
  return {
    'if-match': request.ifEtag || undefined,
    'if-none-match': request.ifAbsent ? '*' : undefined,
    'idempotency-key': request.idempotencyKey || undefined,
    'idempotency-repeated': request.idempotencyRepeated ? 'true' : undefined,
  };
}

function createKeyQuery({ level, timeoutMs, ttlMs, keepTtl }: KeyRequest): string {
  let query = level === 'LEVEL_UNSPECIFIED' ? '' : `level=${String(level).toLowerCase()}`;
  if (timeoutMs) query += `&timeout_ms=${timeoutMs}`;
  if (ttlMs) query += `&ttl_ms=${ttlMs}`;
  return keepTtl ? `${query}&keep_ttl=true` : query;
}

function createPageQuery(request: KeyRequest): string {
  const { prefix, start, end, reverse, limit, cursor, values } = request;
  const query = new URLSearchParams(createKeyQuery(request));
  const page = { prefix, start, end, reverse, limit, cursor, values, expires: values };
  for (const [name, value] of Object.entries(page)) if (value) query.append(name, String(value));
  return query.toString();
}

const GRPC_STATUS_BY_HTTP_STATUS: Readonly<Record<number, grpcStatus>> = {
  400: grpcStatus.INVALID_ARGUMENT,
  401: grpcStatus.UNAUTHENTICATED,
  403: grpcStatus.PERMISSION_DENIED,
  404: grpcStatus.NOT_FOUND,
  409: grpcStatus.ALREADY_EXISTS,
  410: grpcStatus.OUT_OF_RANGE,
  412: grpcStatus.FAILED_PRECONDITION,
  413: grpcStatus.RESOURCE_EXHAUSTED,
  414: grpcStatus.INVALID_ARGUMENT,
  422: grpcStatus.INVALID_ARGUMENT,
  501: grpcStatus.UNIMPLEMENTED,
  503: grpcStatus.UNAVAILABLE,
  507: grpcStatus.RESOURCE_EXHAUSTED,
};

/** Percent-encoded, this fits into the 8 KiB of metadata that gRPC clients accept by default. */
const MAX_DETAILS_BYTES = 2_048;

/** Creates an error that grpc-js sends as the call's final status. */
export function createGrpcError(httpStatus: number, text: string, isOutcomeUnknown = false) {
  // Encoding replaces half of a surrogate pair, which `JSON.parse` may quote, and on which grpc-js throws.
  const details = Buffer.from(text).toString('utf8', 0, MAX_DETAILS_BYTES);
  const code = GRPC_STATUS_BY_HTTP_STATUS[httpStatus] ?? grpcStatus.INTERNAL;
  return Object.assign(new Error(details), { code: isOutcomeUnknown ? grpcStatus.UNKNOWN : code, details });
}

function errorFromHttpResult({ httpStatus, body }: HttpResult) {
  // A page is the only success that can become an error.
  if (httpStatus === 200) return createGrpcError(503, UNREAD_VALUES);
  // Only the body of a 404 has no `detail`.
  const details = String(body['detail'] ?? 'there is no such key');
  return createGrpcError(httpStatus, details, body['outcome'] === 'unknown');
}

export function errorFromThrown(method: string, error: unknown, report: StoreOptions['reportError']) {
  const problem = toProblem(method, error, report);
  return createGrpcError(problem.status, problem.message, problem.outcome === 'unknown');
}

/** A stand-in for an HTTP response. It captures what the REST handler writes and passes that to `onReply`. */
class ResponseCollector implements KeyResponse {
  readonly #call: UnaryCall;
  readonly #onReply: (result: HttpResult) => void;
  #httpStatus = 0;
  writableEnded = false;

  constructor(call: UnaryCall, onReply: (result: HttpResult) => void) {
    this.#call = call;
    this.#onReply = onReply;
  }

  get destroyed(): boolean {
    return this.#call.cancelled;
  }

  writeHead(httpStatus: number): void {
    this.#httpStatus = httpStatus;
  }

  end(body: string | Buffer): void {
    this.writableEnded = true;
    this.#onReply({ httpStatus: this.#httpStatus, body: parseKeepingValues(body.toString()) });
  }

  endWithMessage(httpStatus: number, message: KeyReply): void {
    this.writableEnded = true;
    this.#onReply({ httpStatus, body: {}, message });
  }
}
