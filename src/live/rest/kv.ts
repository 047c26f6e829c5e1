import type { IncomingHttpHeaders } from 'node:http';
import type { Key, NodeId } from '../../core/ids.ts';
import type { Operation, OperationResult, Token } from '../../core/operation.ts';
import { LAN } from '../../core/profiles.ts';
import { chooseProtocol } from '../../core/replication/level.ts';
import { formatVersion } from '../../core/version.ts';
import type { RequestQueue } from '../runtime/request-queue.ts';
import type { DecisionNote } from '../runtime/runtime.ts';
import { parseJson } from './body.ts';
import { computeEtag, matchesEtag, matchesIfNoneMatch } from './etag.ts';
import { findLossyNumber } from './lossy-number.ts';
import { exceedsBytes, parseKeyInPath, QueryParameters } from './parameters.ts';
import { badRequest, Problem } from './problem.ts';
import type { ResponseWriter } from './reply.ts';
import { replyJson, replyNotModified, replyProblem } from './reply.ts';

export interface KvOptions {
  readonly requestQueue: RequestQueue;
  readonly node: () => NodeId;
  readonly maxValueBytes: number;
}

const READ_PARAMETERS = ['level', 'timeout_ms'];
const WRITE_PARAMETERS = [...READ_PARAMETERS, 'ttl_ms', 'sloppy'];
/** An expected value that never matches: stored values are JSON, and this text is not. */
const NEVER_EQUAL = '';
/** The `replicas` count of a reply to a request that has written nothing. */
const NO_REPLICAS = 0;

/** A key request, independent of whether it arrived over HTTP or gRPC. */
export interface KvRequest {
  readonly method: string;
  readonly headers: IncomingHttpHeaders;
  /**
   * Reads the body; returns a promise if it has not fully arrived yet.
   * @throws Problem if the body is too large for a value of `maxValueBytes`
   */
  readonly readText: (maxValueBytes: number) => string | Promise<string>;
}

/** A parsed request for one key, together with its response. */
interface KeyExchange {
  readonly key: Key;
  readonly parameters: QueryParameters;
  /** Overall timeout of the request, including retries. */
  readonly timeoutMs: number;
  readonly request: KvRequest;
  readonly response: ResponseWriter;
}

/**
 * Handlers for `/kv/{key}`: translate HTTP methods and preconditions into store operations, and results into
 * responses. Status codes and bodies are part of the released API.
 */
export class KvRoutes {
  readonly #options: KvOptions;

  constructor(options: KvOptions) {
    this.#options = options;
  }

  /**
   * @param path the part of the URL path after `/kv/`
   * @throws Problem if the request is invalid; a returned promise may also reject with one
   */
  handle(request: KvRequest, response: ResponseWriter, path: string, query: string): void | Promise<void> {
    const { method } = request;
    const key = parseKeyInPath(path);
    const allowed = method === 'GET' || method === 'HEAD' ? READ_PARAMETERS : WRITE_PARAMETERS;
    const parameters = new QueryParameters(query, allowed, request.headers);
    const timeoutMs = parameters.timeoutMs ?? this.#options.requestQueue.timeoutMs;
    const exchange = { key, parameters, timeoutMs, request, response };
    switch (method) {
      case 'GET':
      case 'HEAD':
        return this.#get(exchange);
      case 'PUT':
        return this.#withValue(exchange, (value) => this.#put(exchange, value));
      case 'POST':
        return this.#create(exchange);
      case 'DELETE':
        return this.#delete(exchange);
      default:
        throw new Error(`no route for a key has the method ${method}`);
    }
  }

  #get(exchange: KeyExchange): void {
    const { key, parameters, request, response } = exchange;
    rejectCondition('If-Match', request);
    const ifNoneMatch = request.headers['if-none-match'];
    this.#submit(withLevel({ kind: 'read', key }, parameters), exchange, (result, decision) => {
      if (result.kind === 'ok' && result.value !== null) {
        const { value, expires } = result;
        const version = decision?.version;
        const headers = ['etag', computeEtag(value)];
        if (version !== undefined) headers.push('record-version', formatVersion(version));
        if (expires !== undefined) headers.push('record-expires', String(expires));
        if (ifNoneMatch !== undefined && matchesIfNoneMatch(ifNoneMatch, value))
          return replyNotModified(response, headers);
        const body = `{"found":true,"value":${value},"node_id":${this.#options.node()}}`;
        return replyJson(response, 200, body, headers);
      }
      if (result.kind === 'failed' && result.reason === 'not-found') return replyAbsent(response);
      replyPartial(response, result, NO_REPLICAS);
    });
  }

  #put(exchange: KeyExchange, value: string): void | Promise<void> {
    const { key, parameters, request, response } = exchange;
    const { 'if-match': ifMatch, 'if-none-match': ifNoneMatch } = request.headers;
    if (ifMatch !== undefined) {
      rejectCondition('If-None-Match', request, 'If-Match');
      return this.#replace(exchange, ifMatch, value);
    }
    if (ifNoneMatch !== undefined) {
      if (ifNoneMatch.trim() !== '*') throw badRequest(`If-None-Match is ${ifNoneMatch}; allowed: *`);
      return this.#submitConditional(exchange, createCasWrite('create', exchange, value), 412);
    }
    const { sloppy, ttl } = parameters;
    const put = { kind: 'put', key, value, sloppy } as const;
    const operation = ttl === undefined ? put : { ttl, ...put };
    this.#submit(withLevel(operation, parameters), exchange, (result, decision) => {
      if (result.kind === 'ok') replySuccess(response, 200, decision, computeEtag(value));
      else if (result.kind === 'failed' && result.reason === 'token-reused')
        replyProblem(response, createTokenReusedProblem(key));
      else replyPartial(response, result, decision?.copies ?? 0);
    });
  }

  #create(exchange: KeyExchange): void | Promise<void> {
    const { request } = exchange;
    rejectCondition('If-Match', request);
    rejectCondition('If-None-Match', request);
    return this.#withValue(exchange, (value) =>
      this.#submitConditional(exchange, createCasWrite('create', exchange, value), 409),
    );
  }

  #delete(exchange: KeyExchange): void | Promise<void> {
    const { key, parameters, request } = exchange;
    rejectCondition('If-None-Match', request);
    const ifMatch = request.headers['if-match'];
    if (ifMatch !== undefined) return this.#replace(exchange, ifMatch, null);
    this.#submitConditional(exchange, withLevel({ kind: 'delete', key }, parameters), 409);
  }

  /** Reads the value, compares it with the header, and replaces exactly that value (compare-and-swap). */
  async #replace(exchange: KeyExchange, ifMatch: string, value: string | null): Promise<void> {
    const { key, parameters, request, response, timeoutMs } = exchange;
    // `*` only requires that the key exists, which `update` checks without a prior read.
    if (ifMatch.trim() === '*' && value !== null)
      return this.#submitConditional(exchange, createCasWrite('update', exchange, value), 412);
    const startedAt = performance.now();
    const readResult = await new Promise<OperationResult>((resolve) =>
      this.#submit({ kind: 'read', key, level: 'cas' }, exchange, resolve),
    );
    // The read has failed, so the write was never sent and definitely did not happen.
    if (readResult.kind === 'unknown' || (readResult.kind === 'failed' && readResult.reason !== 'not-found'))
      return replyPartial(response, { kind: 'failed', reason: 'unavailable' }, NO_REPLICAS);
    const currentValue = readResult.kind === 'ok' ? readResult.value : null;
    const isMatch = currentValue !== null && matchesEtag(ifMatch, currentValue);
    if (!isMatch && (parameters.token === undefined || isFirstAttempt(request))) {
      if (currentValue === null) return replyAbsent(response);
      throw createValueChangedProblem(key);
    }
    // With an Idempotency-Key, an earlier attempt may have changed the value already. Only the consensus on
    // the key knows its result, so the compare-and-swap is sent even if the value does not match.
    const expected = isMatch ? currentValue : NEVER_EQUAL;
    const exchangeWithTimeLeft = {
      ...exchange,
      timeoutMs: Math.max(0, startedAt + timeoutMs - performance.now()),
    };
    const swap = { kind: 'cas', key, expected, value, ...pickTtl(parameters) } as const;
    this.#submitConditional(exchangeWithTimeLeft, swap, currentValue === null ? 404 : 412);
  }

  /**
   * Submits a conditional write and sends its response.
   * @param refusalStatus HTTP status to send if the condition does not hold
   */
  #submitConditional(exchange: KeyExchange, operation: Operation, refusalStatus: 404 | 409 | 412): void {
    const { response, key } = exchange;
    this.#submit(operation, exchange, (result, decision) => {
      if (result.kind === 'ok') {
        const etag = result.value === null ? undefined : computeEtag(result.value);
        return replySuccess(response, operation.kind === 'create' ? 201 : 200, decision, etag);
      }
      if (result.kind === 'unknown' || result.reason === 'unavailable')
        return replyPartial(response, result, decision?.copies ?? 0);
      if (result.reason === 'token-reused') return replyProblem(response, createTokenReusedProblem(key));
      if (result.reason === 'not-found' || refusalStatus === 404) return replyAbsent(response);
      replyProblem(
        response,
        result.reason === 'exists'
          ? createKeyExistsProblem(key, refusalStatus)
          : createValueChangedProblem(key),
      );
    });
  }

  #submit(
    operation: Operation,
    { parameters, timeoutMs, request, response }: KeyExchange,
    reply: (result: OperationResult, decision: DecisionNote | undefined) => void,
  ): void {
    if (this.#options.requestQueue.isFull(timeoutMs))
      throw new Problem(503, 'Too busy', 'the node has more requests than it can handle: retry later');
    const { token } = parameters;
    this.#options.requestQueue.submit(
      token === undefined ? operation : withToken(operation, token, request),
      // Only a timeout that the client chose is passed on. The queue's default allows extra time for large
      // values.
      parameters.timeoutMs === undefined ? undefined : timeoutMs,
      reply,
      response,
    );
  }

  /**
   * Reads the value from the body and passes it to `handle`, synchronously if the body has already arrived.
   */
  #withValue(
    { request }: KeyExchange,
    handle: (value: string) => void | Promise<void>,
  ): void | Promise<void> {
    const text = request.readText(this.#options.maxValueBytes);
    if (typeof text === 'string') return handle(this.#extractValue(text));
    return text.then((received) => handle(this.#extractValue(received)));
  }

  /** Returns the `value` field of a request body as normalized JSON text. */
  #extractValue(json: string): string {
    const { maxValueBytes } = this.#options;
    const [, plainValue] = VALUE_WITHOUT_ESCAPES.exec(json) ?? [];
    // Copied, since a substring keeps the whole body in memory for as long as the value is stored.
    const text =
      plainValue === undefined
        ? normalize(parseValue(json))
        : Buffer.from(plainValue, 'latin1').toString('latin1');
    if (exceedsBytes(text, maxValueBytes))
      throw new Problem(
        413,
        'Too large',
        `the value has more than ${maxValueBytes} bytes; --max-value-bytes allows more`,
      );
    return text;
  }
}

/** Fast path: matches a body such as `{"value":"hello"}`, a plain ASCII string that needs no normalizing. */
const VALUE_WITHOUT_ESCAPES = /^\{"value":("[ !#-[\]-~]*")\}$/;

function parseValue(json: string): unknown {
  const body = parseJson(json);
  if (typeof body !== 'object' || body === null || !('value' in body) || Object.keys(body).length !== 1)
    throw badRequest('the body must be {"value": …}, with any JSON value and no other field');
  const lossyNumber = findLossyNumber(json);
  if (lossyNumber !== undefined)
    throw badRequest(
      `${shortenNumber(lossyNumber)} does not fit into a floating-point number of 64 bits: write it as a text, in quotes`,
    );
  return body.value;
}

/**
 * Serializes a parsed value.
 * @throws Problem if it is nested too deeply, since `JSON.stringify` overflows the stack sooner than
 * `JSON.parse`
 */
function normalize(value: unknown): string {
  try {
    return JSON.stringify(value);
  } catch (error) {
    throw error instanceof RangeError ? badRequest('the value is nested too deeply') : error;
  }
}

const MAX_PRINTED_DIGITS = 40;

function shortenNumber(numberText: string): string {
  return numberText.length > MAX_PRINTED_DIGITS ? `${numberText.slice(0, MAX_PRINTED_DIGITS)}…` : numberText;
}

/**
 * Throws a Problem if the request has a precondition header that its method does not support, rather than
 * ignoring it.
 */
function rejectCondition(
  condition: 'If-Match' | 'If-None-Match',
  { method, headers }: KvRequest,
  conflictingHeader?: 'If-Match',
): void {
  if (headers[condition === 'If-Match' ? 'if-match' : 'if-none-match'] === undefined) return;
  const suffix = conflictingHeader === undefined ? '' : ` beside ${conflictingHeader}`;
  throw badRequest(`${method} takes no ${condition}${suffix}: leave it out`);
}

/**
 * Attaches the Idempotency-Key to an operation.
 * @throws Problem if the operation's level cannot deduplicate retries
 */
function withToken(operation: Operation, token: Token, request: KvRequest): Operation {
  // Only the consensus protocol remembers the tokens of earlier writes.
  const isIdempotent = operation.kind === 'read' || chooseProtocol(operation, LAN) === 'consensus';
  if (!isIdempotent && !isFirstAttempt(request))
    throw badRequest(
      `${request.method} could happen twice at this level, despite its Idempotency-Key: use level=cas, or leave the header out`,
    );
  return { ...operation, token };
}

/** Whether the client declares that it has not sent this write before. */
function isFirstAttempt({ headers }: KvRequest): boolean {
  return headers['idempotency-repeated'] === 'false';
}

/** Applies the consistency level requested by the client, if any. */
function withLevel(operation: Operation, { level }: QueryParameters): Operation {
  return level === undefined ? operation : { level, ...operation };
}

/** Returns a write that requires the key to be absent (`create`) or present (`update`). */
function createCasWrite(
  kind: 'create' | 'update',
  { key, parameters }: KeyExchange,
  value: string,
): Operation {
  return { kind, key, value, ...pickTtl(parameters), level: 'cas' };
}

const pickTtl = ({ ttl }: QueryParameters) => (ttl === undefined ? {} : { ttl });

function createKeyExistsProblem(key: Key, status: 409 | 412): Problem {
  return new Problem(status, 'It exists', `${key} holds a value; a plain PUT replaces it`);
}

/** Source: draft-ietf-httpapi-idempotency-key-header, "Error Scenarios". */
function createTokenReusedProblem(key: Key): Problem {
  return new Problem(
    422,
    'Idempotency-Key reused',
    `another write of ${key} had this Idempotency-Key, with another value, ttl_ms or method; this one did not happen: send it with a new one (/openapi.json describes the header)`,
  );
}

function createValueChangedProblem(key: Key): Problem {
  return new Problem(
    412,
    'It is another value',
    `${key} holds another value now: read it again to get its ETag`,
  );
}

function replyAbsent(response: ResponseWriter): void {
  replyJson(response, 404, '{"found":false}');
}

/**
 * Replies to a successful write. In the body, `replicas` counts the replicas that have stored it durably, and
 * `note` is present if some have not yet.
 */
function replySuccess(
  response: ResponseWriter,
  status: number,
  decision: DecisionNote | undefined,
  etag: string | undefined,
): void {
  const storedReplicaCount = decision?.copies ?? 0;
  const isOnAllReplicas = storedReplicaCount >= (decision?.replicas?.length ?? 0);
  const note = isOnAllReplicas ? '' : ',"note":"background_write_active"';
  const body = `{"status":"success","replicas":${storedReplicaCount}${note}}`;
  replyJson(response, status, body, etag === undefined ? [] : ['etag', etag]);
}

/**
 * Replies with 503 to an operation that did not complete in time. Its `outcome` is `failed` if it definitely
 * did not take effect, and `unknown` if it may have, or still may.
 */
function replyPartial(response: ResponseWriter, result: OperationResult, replicas: number): void {
  const outcome = result.kind === 'failed' ? 'failed' : 'unknown';
  const detail =
    outcome === 'failed'
      ? 'it was not done in time, and nothing was changed: too few replicas replied, or other clients wrote the same key; retry'
      : 'the result is unknown, since too few replicas replied in time, or other clients wrote the same key: read the key to see whether it happened';
  const body = JSON.stringify({ status: 'partial_failure', replicas, outcome, detail });
  replyJson(response, 503, body, ['retry-after', '1']);
}
