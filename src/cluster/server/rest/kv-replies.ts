/** The responses of `/kv/{key}`. Their statuses and bodies are part of the released API. */

import type { Key, NodeId } from '../../../base/model/ids.ts';
import { FORGOTTEN, type OperationResult } from '../../../base/model/operation.ts';
import { formatVersion } from '../../../base/model/version.ts';
import type { DecisionNote } from '../runtime/runtime.ts';
import { Problem } from './problem.ts';
import { getRetryHeader, type ResponseWriter, sendBody, sendNotModified } from './reply.ts';

/** A read settles nothing: it can return the old value while the write is still on its way. */
export const UNKNOWN_WRITE_ADVICE =
  'it may still happen, even after a read that does not show it. If it was conditional or at level=cas, and had an Idempotency-Key, repeat it with that key and Idempotency-Repeated: true; other writes cannot be settled';

const FORGOTTEN_FIELDS = {
  forgotten: true,
  detail:
    'the result is unknown, since an earlier attempt may have happened, or may still arrive: no retry can settle it, and a read shows only the current value',
};

/** `GetReply` of `store.proto`. */
interface FoundReply {
  readonly found: true;
  /** JSON text. */
  readonly value: string;
  readonly etag: string;
  readonly version: string;
  /** In Unix milliseconds; 0 if it never expires. */
  readonly expires: number;
  readonly nodeId: NodeId;
}

/** `WriteReply` of `store.proto`. */
interface WrittenReply {
  readonly replicas: number;
  readonly inBackground: boolean;
  readonly etag: string;
  readonly version: string;
}

/** As in proto3, an absent text is empty. */
export type KeyReply = FoundReply | WrittenReply;

export interface KeyResponse extends ResponseWriter {
  /** Takes a success as it is, where formatting headers and JSON would be wasted. */
  endWithMessage?(status: number, message: KeyReply): void;
}

/** @param isUnchanged whether the client has this value already */
export function sendFound(response: KeyResponse, reply: FoundReply, isUnchanged: boolean): void {
  if (response.endWithMessage) return response.endWithMessage(200, reply);
  const headers = listHeaders(reply);
  if (reply.expires !== 0) headers.push('record-expires', String(reply.expires));
  if (isUnchanged) sendNotModified(response, headers);
  else sendBody(response, 200, `{"found":true,"value":${reply.value},"node_id":${reply.nodeId}}`, headers);
}

function listHeaders({ etag, version }: KeyReply): string[] {
  const headers = etag === '' ? [] : ['etag', etag];
  if (version !== '') headers.push('record-version', version);
  return headers;
}

export function sendNotFound(response: ResponseWriter): void {
  sendBody(response, 404, '{"found":false}');
}

/** Reports how many replicas have stored a successful write durably, with a `note` if some have not. */
export function sendWritten(
  response: KeyResponse,
  status: number,
  decision: DecisionNote | undefined,
  etag: string | undefined,
): void {
  const replicas = decision?.copies ?? 0;
  const inBackground = replicas < (decision?.replicas?.length ?? 0);
  const version = decision?.version === undefined ? '' : formatVersion(decision.version);
  const reply = { replicas, inBackground, etag: etag ?? '', version };
  if (response.endWithMessage) return response.endWithMessage(status, reply);
  const note = inBackground ? ',"note":"background_write_active"' : '';
  sendBody(response, status, `{"status":"success","replicas":${replicas}${note}}`, listHeaders(reply));
}

/**
 * Replies with 503 to an operation that did not complete in time. Its `outcome` is `failed` if it definitely
 * did not take effect, and `unknown` if it may have, or still may.
 * @param storedCount how many replicas are known to have stored the write
 */
export function sendUnavailable(response: ResponseWriter, result: OperationResult, storedCount = 0): void {
  const outcome = result.kind === 'failed' ? 'failed' : 'unknown';
  const detail =
    outcome === 'failed'
      ? 'it was not done in time, and nothing was changed: too few replicas replied, or other clients wrote the same key; retry, or see GET /ready'
      : `the result is unknown, since too few replicas replied in time, or other clients wrote the same key: ${UNKNOWN_WRITE_ADVICE}`;
  const body = JSON.stringify({
    status: 'partial_failure',
    replicas: storedCount,
    outcome,
    detail,
    ...(result === FORGOTTEN && FORGOTTEN_FIELDS),
  });
  sendBody(response, 503, body, getRetryHeader(outcome));
}

export function createKeyExistsProblem(key: Key, status: 409 | 412): Problem {
  return new Problem(status, 'Key exists', `${key} holds a value; a plain PUT replaces it`);
}

export function createValueChangedProblem(key: Key): Problem {
  return new Problem(
    412,
    'Value has changed',
    `${key} holds another value now: read it again to get its ETag`,
  );
}

/** Source: draft-ietf-httpapi-idempotency-key-header, "Error Scenarios". */
export function createTokenReusedProblem(key: Key): Problem {
  return new Problem(
    422,
    'Idempotency-Key reused',
    `another write of ${key} had this Idempotency-Key, with another value, ttl_ms or method; this one did not happen: send it with a new one (/openapi.json describes the header)`,
  );
}
