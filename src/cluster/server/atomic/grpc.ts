/** The gRPC service `Atomic`. Each unary call becomes a request to the handlers of HTTP, so both behave alike. */

import type {
  ServerUnaryCall,
  ServerWritableStream,
  sendUnaryData,
  UntypedServiceImplementation,
} from '@grpc/grpc-js';
import { status as grpcStatus } from '@grpc/grpc-js';
import { must } from '../../../base/lib/assert.ts';
import { getHttpStatus, startTiming } from '../grpc/call-metrics.ts';
import { checkCall, sendWarning } from '../grpc/client-request.ts';
import {
  createGrpcError,
  describeSpan,
  describeSpanResult,
  errorFromThrown,
  getHeader,
  type StoreOptions,
} from '../grpc/store.ts';
import { parseJson } from '../rest/body.ts';
import { exceedsBytes, mayBeRepeated, parseKey } from '../rest/parameters.ts';
import { badRequest, DetailedProblem, Problem } from '../rest/problem.ts';
import { checkHeaders, getHeaderRules } from '../rest/request-headers.ts';
import { parseKeepingValues } from '../rest/stored-json.ts';
import type { AtomicHandler } from './call.ts';
import { type CellEvent, type CellWatchRequest, prepareCellWatch } from './cell-watch.ts';
import { handleAcquire, handleInspect, handleRelease, handleRenew } from './lock-handlers.ts';
import { ATOMIC_ROUTES, type AtomicContext, BODY_LIMIT } from './routes.ts';
import { handleList, handleTransaction } from './transaction-handlers.ts';

type Options = AtomicContext &
  Pick<StoreOptions, 'accessControl' | 'tracing' | 'reportError' | 'recordRequest'>;
type Fields = Readonly<Record<string, unknown>>;

/** The fields of all requests in `store.proto`. Unset ones hold their proto3 defaults. */
interface Request {
  readonly timeoutMs: number;
  readonly idempotencyKey?: string;
  readonly checks: readonly { key?: string; rev: string; lock?: string; token: number }[];
  readonly reads: readonly string[];
  readonly puts: readonly { key: string; value: string; ttlMs: number }[];
  readonly deletes: readonly string[];
  readonly prefix: string;
  readonly limit: number;
  readonly cursor: string;
  readonly name?: string;
  readonly holder: string;
  readonly value: string;
  readonly ttlMs: number;
  readonly waitMs: number;
  readonly token: number;
}

interface Method {
  readonly handler: AtomicHandler;
  readonly isRead?: true;
  /** The fields of its request that only other methods use. */
  readonly unusedFields?: readonly (keyof Request)[];
  readonly toQuery?: (request: Request) => Fields;
  readonly toBody?: (request: Request) => string;
  /** Gets the body of a response, or the further fields of a 409. */
  readonly toReply: (body: Fields) => object;
}

/** For `idempotency_key`, the only field that stands for a header. */
const FIELD_RULES = getHeaderRules('POST', must(ATOMIC_ROUTES['POST /txn'], 'route'));

/** Formats fields as JSON, without those that are unset. `value` is JSON already, and stays as it was written. */
function withValue(fields: Fields, value: string): string {
  const json = JSON.stringify(withoutDefaults(fields));
  if (value === '') return json;
  parseJson(value);
  return `{"value":${value}${json === '{}' ? '' : ','}${json.slice(1)}`;
}

const withoutDefaults = (fields: Fields) =>
  Object.fromEntries(Object.entries(fields).filter(([, field]) => field !== 0 && field !== ''));

function toTransactionBody({ checks, reads, puts, deletes }: Request): string {
  const check = checks.map(({ key, rev, lock, token }) => {
    if (lock === undefined ? token !== 0 : rev !== '' || key !== undefined)
      throw badRequest('a check has either a key and its rev, or a lock and its token');
    return lock === undefined ? { key, rev: rev || null } : { lock, token };
  });
  const put = puts.map(({ key, value, ttlMs }) => withValue({ key, ttl_ms: ttlMs }, value));
  return `{"put":[${put.join()}],${JSON.stringify({ check, read: reads, delete: deletes }).slice(1)}`;
}

const toEntry = ({ value, ...fields }: Fields) => ({ ...fields, value: String(value) });
const toLock = ({ ttl_ms: ttlMs, ...fields }: Fields) => toEntry({ ...fields, ttlMs });

function toTransactionReply({ check, read = {}, rev, repeated }: Fields): object {
  if (check !== undefined) return { committed: false, failedCheck: check };
  const found = Object.entries(read as Record<string, Fields | null>).filter(([, entry]) => entry !== null);
  return { committed: true, rev, repeated, reads: found.map(([key, entry]) => toEntry({ key, ...entry })) };
}

const METHODS: Readonly<Record<string, Method>> = {
  Transact: { handler: handleTransaction, toBody: toTransactionBody, toReply: toTransactionReply },
  List: {
    handler: handleList,
    isRead: true,
    toQuery: ({ prefix, limit, cursor }) => ({ prefix, limit, cursor }),
    toReply: ({ entries, cursor }) => ({ entries: (entries as Fields[]).map(toEntry), cursor }),
  },
  Acquire: {
    handler: handleAcquire,
    toBody: ({ holder, value, ttlMs, waitMs }) =>
      withValue({ holder, ttl_ms: ttlMs, wait_ms: waitMs }, value),
    toReply: ({ token, lock }) =>
      lock === undefined ? { granted: true, token } : { heldBy: toLock(lock as Fields) },
  },
  Renew: {
    handler: handleRenew,
    toBody: ({ token, value }) => withValue({ token }, value),
    toReply: () => ({}),
  },
  Release: {
    handler: handleRelease,
    unusedFields: ['value'],
    toQuery: ({ token }) => ({ token }),
    toReply: () => ({}),
  },
  GetLock: {
    handler: handleInspect,
    unusedFields: ['token', 'value'],
    isRead: true,
    toReply: (body) => (body['held'] === true ? { lock: toLock(body) } : {}),
  },
};

export function createAtomicHandlers(options: Options): UntypedServiceImplementation {
  const unary = Object.entries(METHODS).map(([name, method]) => [
    name,
    (call: ServerUnaryCall<Request, object>, callback: sendUnaryData<object>) => {
      const finish: sendUnaryData<object> = (error, reply) => {
        endSpan?.(describeSpanResult(error?.code ?? grpcStatus.OK));
        callback(error, reply);
      };
      const httpMethod = method.isRead ? 'GET' : 'POST';
      // As over HTTP, requests for locks have only metrics of their own, since they may wait for long.
      const record = call.request.name === undefined ? startTiming(options, httpMethod, call) : undefined;
      const start = () =>
        void serve(options, method, call)
          .then(({ reply, httpStatus }) => {
            record?.(httpStatus);
            finish(null, reply);
          })
          .catch((error) => {
            record?.(getHttpStatus(error));
            finish(toGrpcError(httpMethod, error, options));
          })
          .catch(options.reportError);
      const endSpan = options.tracing?.runInServerSpan(describeSpan(call), start);
      if (options.tracing === undefined) start();
    },
  ]);
  return { ...Object.fromEntries(unary), Watch: (call: WatchCall) => handleWatch(options, call) };
}

async function serve(
  { atomics, keySpaces, accessControl }: Options,
  method: Method,
  call: ServerUnaryCall<Request, object>,
): Promise<{ readonly reply: object; readonly httpStatus: number }> {
  const authorization = getHeader(call, 'authorization');
  accessControl.check(method.isRead ? 'GET' : 'POST', authorization);
  checkCall(call);
  const { request } = call;
  const { name, timeoutMs, idempotencyKey = '' } = request;
  const headers = idempotencyKey === '' ? {} : { 'idempotency-key': idempotencyKey };
  checkHeaders(headers, FIELD_RULES, 'this call');
  for (const field of method.unusedFields ?? [])
    if (request[field]) throw badRequest(`this call takes no ${field}: leave it out`);
  atomics.checkSupport(mayBeRepeated(headers));
  const body = method.toBody?.(request) ?? '';
  if (exceedsBytes(body, BODY_LIMIT.maxBytes)) throw new Problem(413, 'Too large', BODY_LIMIT.detail);
  const query = withoutDefaults({ timeout_ms: timeoutMs, ...method.toQuery?.(request) });
  try {
    const reply = await method.handler({
      atomics,
      pathParameter: name === undefined ? '' : encodeURIComponent(parseKey(name)),
      query: new URLSearchParams(query as Record<string, string>).toString(),
      headers,
      keySpaces,
      warn: (warning) => sendWarning(call, warning),
      readText: async () => body,
      connection: {
        get destroyed() {
          // A wait for a lock can outlast its token.
          return call.cancelled || !(method.isRead || accessControl.mayWrite(authorization));
        },
      },
    });
    return { reply: method.toReply(parseKeepingValues(reply.body)), httpStatus: 200 };
  } catch (error) {
    // A failed check and a lock that is held are replies.
    if (error instanceof DetailedProblem && error.status === 409)
      return { reply: method.toReply(error.fields), httpStatus: 409 };
    throw error;
  }
}

function toGrpcError(httpMethod: string, error: unknown, { reportError }: Options) {
  // A lock that is lost is a failed precondition.
  if (error instanceof Problem && error.status === 409) return createGrpcError(412, error.message);
  return errorFromThrown(httpMethod, error, reportError);
}

type WatchCall = ServerWritableStream<CellWatchRequest, object>;

function handleWatch(options: Options, call: WatchCall): void {
  try {
    const authorization = getHeader(call, 'authorization');
    options.accessControl.check('GET', authorization);
    checkCall(call);
    const open = prepareCellWatch(options, { ...call.request, after: call.request.after || undefined });
    const watcher = open({
      send: (events) => events.map((event) => call.write(toWatchMessage(event))).every(Boolean),
      end: (problem) =>
        problem === undefined ? call.end() : call.emit('error', toGrpcError('GET', problem, options)),
    });
    options.accessControl.watchToken('GET', authorization, call, (problem) => watcher.close(problem));
    call.on('drain', () => watcher.resume());
    call.on('cancelled', () => watcher.close());
    call.on('error', () => watcher.close());
  } catch (error) {
    // grpc-js ends the call with the status of an emitted error.
    call.emit('error', toGrpcError('GET', error, options));
  }
}

function toWatchMessage(event: CellEvent): object {
  if (event.kind === 'reached') return { reached: event.position };
  const { key, content, lock } = event;
  if (lock !== undefined) return { held: { ...lock, ttlMs: lock.ttl } };
  return content === undefined ? { gone: key } : { changed: { key, ...content } };
}
