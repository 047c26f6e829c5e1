import type { IncomingHttpHeaders } from 'node:http';
import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { Level, Operation, OperationResult, Token } from '../../../base/model/operation.ts';
import { KEEP_TTL, UNAVAILABLE } from '../../../base/model/operation.ts';
import { formatVersion } from '../../../base/model/version.ts';
import { LAN } from '../../../store/node/profiles.ts';
import { chooseProtocol } from '../../../store/node/replication/level.ts';
import type { KeySpaces, Warn } from '../key-spaces.ts';
import type { RequestQueue } from '../runtime/request-queue.ts';
import type { DecisionNote } from '../runtime/runtime.ts';
import { isSafeMethod } from './access-control.ts';
import { computeEtag, matchesEtag } from './etag.ts';
import {
  createKeyExistsProblem,
  createTokenReusedProblem,
  createValueChangedProblem,
  type KeyResponse,
  sendFound,
  sendNotFound,
  sendUnavailable,
  sendWritten,
} from './kv-replies.ts';
import { extractValue } from './kv-value.ts';
import { parseKeyInPath, parseRepeatedHeader, QueryParameters } from './parameters.ts';
import { badRequest, Problem, tryWrite } from './problem.ts';
import { sendProblem } from './reply.ts';

export interface KvOptions {
  readonly requestQueue: RequestQueue;
  readonly keySpaces: Pick<KeySpaces, 'explainMissingKey'>;
  readonly getNodeId: () => NodeId;
  readonly maxValueBytes: number;
  readonly defaultLevel: Level;
}

const READ_PARAMETERS = ['level', 'timeout_ms'];
const WRITE_PARAMETERS = [...READ_PARAMETERS, 'ttl_ms', 'keep_ttl', 'sloppy'];
/** An expected value that never matches: stored values are JSON, and this text is not. */
const UNMATCHABLE_VALUE = '';

/** The result of a retry that could not be served, since an earlier attempt may have happened. */
const UNSETTLED: OperationResult = { kind: 'unknown', reason: 'timeout' };

/** A key request, independent of whether it arrived over HTTP or gRPC. */
export interface KvRequest {
  readonly method: string;
  /** Have passed `checkHeaders`. */
  readonly headers: IncomingHttpHeaders;
  readonly warn: Warn;
  /** Reads the body, with a promise if it has not fully arrived. Throws `Problem` if it is too large. */
  readonly readText: (maxValueBytes: number) => string | Promise<string>;
  /** Responds to an error in a reply, which is sent inside a step of the node or from a timer. */
  readonly fail: (error: unknown) => void;
}

/** A parsed request for one key, together with its response. */
interface KeyExchange {
  readonly key: Key;
  readonly parameters: QueryParameters;
  /** Overall timeout of the request, including retries. */
  readonly timeoutMs: number;
  readonly request: KvRequest;
  readonly response: KeyResponse;
}

/** Handles `/kv/{key}`: translates HTTP methods and preconditions into operations of the store. */
export class KvRoutes {
  readonly #options: KvOptions;

  constructor(options: KvOptions) {
    this.#options = options;
  }

  /** Throws or rejects with `Problem` if the request is invalid. */
  handle(request: KvRequest, response: KeyResponse, encodedKey: string, query: string): void | Promise<void> {
    const { method } = request;
    const key = parseKeyInPath(encodedKey);
    const allowed = method === 'GET' || method === 'HEAD' ? READ_PARAMETERS : WRITE_PARAMETERS;
    const parameters = new QueryParameters(query, allowed, request.headers);
    const timeoutMs = parameters.timeoutMs ?? this.#options.requestQueue.defaultTimeoutMs;
    const exchange = { key, parameters, timeoutMs, request, response };
    switch (method) {
      case 'GET':
      case 'HEAD':
        return this.#get(exchange);
      case 'PUT':
        return this.#withValue(exchange, (value) => this.#put(exchange, value));
      case 'POST':
        return this.#withValue(exchange, (value) =>
          this.#submitConditional(exchange, createCasWrite('create', exchange, value)),
        );
      case 'DELETE':
        return this.#delete(exchange);
      default:
        throw new Error(`no route for a key has the method ${method}`);
    }
  }

  #get(exchange: KeyExchange): void {
    const { key, parameters, request, response } = exchange;
    const ifNoneMatch = request.headers['if-none-match'];
    this.#submit(withLevel({ kind: 'read', key }, parameters), exchange, (result, decision) => {
      if (result.kind === 'ok' && result.value !== null) {
        const { value, expires } = result;
        const reply = {
          found: true,
          value,
          etag: computeEtag(value),
          version: decision?.version === undefined ? '' : formatVersion(decision.version),
          expires: expires === undefined ? 0 : this.#options.requestQueue.toUnixTime(expires),
          nodeId: this.#options.getNodeId(),
        } as const;
        return sendFound(response, reply, ifNoneMatch !== undefined && matchesEtag(ifNoneMatch, value));
      }
      if (result.kind === 'failed' && result.reason === 'not-found') return sendNotFound(response);
      sendUnavailable(response, result);
    });
  }

  #put(exchange: KeyExchange, value: string): void | Promise<void> {
    const { key, parameters, request, response } = exchange;
    const { 'if-match': ifMatch, 'if-none-match': ifNoneMatch } = request.headers;
    if (ifMatch !== undefined) {
      if (ifNoneMatch !== undefined)
        throw badRequest('PUT takes no If-None-Match together with If-Match: send only one');
      // `*` only requires that the key exists, which `update` checks without a prior read.
      if (ifMatch.trim() !== '*') return this.#compareAndSwap(exchange, ifMatch, value);
      return this.#submitConditional(exchange, createCasWrite('update', exchange, value));
    }
    if (ifNoneMatch !== undefined)
      return this.#submitConditional(exchange, createCasWrite('create', exchange, value));
    const { sloppy, ttl } = parameters;
    // Hints count only at `quorum`.
    const put = { kind: 'put', key, value, sloppy, ...(sloppy && { level: 'quorum' as const }) } as const;
    const operation = ttl === undefined ? put : { ttl, ...put };
    // Only consensus knows the value that a write replaces, and so its expiry.
    const leveled: Operation =
      ttl === KEEP_TTL ? { ...operation, level: 'cas' } : withLevel(operation, parameters);
    this.#submit(leveled, exchange, (result, decision) => {
      if (result.kind === 'ok') sendWritten(response, 200, decision, computeEtag(value));
      else if (result.kind === 'failed' && result.reason === 'token-reused')
        sendProblem(response, createTokenReusedProblem(key));
      else sendUnavailable(response, result, decision?.copies);
    });
  }

  #delete(exchange: KeyExchange): void | Promise<void> {
    const { key, parameters, request } = exchange;
    const ifMatch = request.headers['if-match'];
    if (ifMatch !== undefined) return this.#compareAndSwap(exchange, ifMatch, null);
    this.#submitConditional(exchange, withLevel({ kind: 'delete', key }, parameters));
  }

  /** Reads the value, compares it with `ifMatch`, and replaces exactly that value. Null deletes it. */
  async #compareAndSwap(exchange: KeyExchange, ifMatch: string, value: string | null): Promise<void> {
    const { key, parameters, request, response, timeoutMs } = exchange;
    const expiry = pickTtl(parameters);
    const deadline = performance.now() + timeoutMs;
    const readResult = await new Promise<OperationResult>((resolve) =>
      this.#submit({ kind: 'read', key, level: 'cas' }, exchange, resolve),
    );
    // The read has failed, so this attempt was never sent.
    if (readResult.kind === 'unknown' || (readResult.kind === 'failed' && readResult.reason !== 'not-found'))
      return sendUnavailable(response, parameters.idempotencyToken?.repeated ? UNSETTLED : UNAVAILABLE);
    const currentValue = readResult.kind === 'ok' ? readResult.value : null;
    const wasAbsent = currentValue === null;
    const isMatch = !wasAbsent && matchesEtag(ifMatch, currentValue);
    // An earlier attempt may have changed the value already. Only the consensus on the key knows its result,
    // so a retry is sent even if the value does not match.
    const mayBeRetry = parameters.idempotencyToken !== undefined && !isFirstAttempt(request);
    if (!isMatch && !mayBeRetry)
      return wasAbsent ? sendNotFound(response) : sendProblem(response, createValueChangedProblem(key));
    const expected = isMatch ? currentValue : UNMATCHABLE_VALUE;
    const swap = { kind: 'cas', key, expected, value, ...expiry } as const;
    const remainingMs = Math.max(0, deadline - performance.now());
    this.#submitConditional({ ...exchange, timeoutMs: remainingMs }, swap, wasAbsent);
  }

  /**
   * Submits a write that the store may refuse, and sends its response.
   * @param wasAbsent whether a preceding read found no such key, which a refusal then reports
   */
  #submitConditional(exchange: KeyExchange, operation: Operation, wasAbsent = false): void {
    const { request, response, key } = exchange;
    this.#submit(operation, exchange, (result, decision) => {
      if (result.kind === 'ok') {
        const etag = result.value === null ? undefined : computeEtag(result.value);
        return sendWritten(response, operation.kind === 'create' ? 201 : 200, decision, etag);
      }
      if (result.kind === 'unknown' || result.reason === 'unavailable')
        return sendUnavailable(response, result, decision?.copies);
      if (result.reason === 'token-reused') return sendProblem(response, createTokenReusedProblem(key));
      if (result.reason === 'not-found' || wasAbsent) return sendNotFound(response);
      if (result.reason !== 'exists') return sendProblem(response, createValueChangedProblem(key));
      // Only a condition in a header can fail with 412.
      sendProblem(response, createKeyExistsProblem(key, request.method === 'POST' ? 409 : 412));
    });
  }

  #submit(
    operation: Operation,
    { parameters, timeoutMs, request, response }: KeyExchange,
    reply: (result: OperationResult, decision: DecisionNote | undefined) => void,
  ): void {
    const { requestQueue, keySpaces, defaultLevel } = this.#options;
    const { idempotencyToken: token } = parameters;
    const isRetry = token?.repeated === true && !isSafeMethod(request.method);
    const onResult: typeof reply = (result, decision) => {
      try {
        if (showsMissing(operation, result)) request.warn(keySpaces.explainMissingKey(operation.key));
        const isUnavailable = result.kind === 'failed' && result.reason === 'unavailable';
        reply(isRetry && isUnavailable ? UNSETTLED : result, decision);
      } catch (error) {
        request.fail(error);
      }
    };
    tryWrite(isRetry, () => {
      if (requestQueue.isFull(timeoutMs))
        throw new Problem(503, 'Too busy', 'the node has more requests than it can handle: retry later');
      requestQueue.submit(
        token === undefined ? operation : attachTokenOrThrow(operation, token, request, defaultLevel),
        // Only a timeout that the client chose is passed on. The default allows extra time for large values.
        parameters.timeoutMs === undefined ? undefined : timeoutMs,
        onResult,
        response,
      );
    });
  }

  /** Reads the value from the body and passes it to `handle`, synchronously if the body has arrived. */
  #withValue(
    { request }: KeyExchange,
    handle: (value: string) => void | Promise<void>,
  ): void | Promise<void> {
    const { maxValueBytes } = this.#options;
    const text = request.readText(maxValueBytes);
    if (typeof text === 'string') return handle(extractValue(text, maxValueBytes));
    return text.then((received) => handle(extractValue(received, maxValueBytes)));
  }
}

/** Whether the key did not exist before the operation. */
function showsMissing({ kind }: Operation, result: OperationResult): boolean {
  return result.kind === 'ok' ? kind === 'create' : result.reason === 'not-found';
}

/** Attaches the Idempotency-Key to an operation. Throws `Problem` if its level cannot deduplicate retries. */
function attachTokenOrThrow(operation: Operation, token: Token, request: KvRequest, level: Level): Operation {
  // Only consensus remembers the tokens of earlier writes.
  const isIdempotent =
    operation.kind === 'read' || chooseProtocol(operation, { ...LAN, level }) === 'consensus';
  if (!isIdempotent && !isFirstAttempt(request))
    throw badRequest(
      `${request.method} could happen twice at this level, despite its Idempotency-Key: use level=cas, or leave the header out`,
    );
  return { ...operation, token };
}

/** Whether the client declares that it has not sent this write before. */
function isFirstAttempt({ headers }: KvRequest): boolean {
  return parseRepeatedHeader(headers) === false;
}

/** Applies the consistency level requested by the client, if any. */
function withLevel(operation: Operation, { level }: QueryParameters): Operation {
  return level === undefined ? operation : { ...operation, level };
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
