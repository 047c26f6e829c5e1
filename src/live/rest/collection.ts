import type { ServerResponse } from 'node:http';
import type { Key } from '../../core/ids.ts';
import type { OperationResult } from '../../core/operation.ts';
import type { StoredRecord } from '../../core/record.ts';
import { toReadResult } from '../../core/replication/client-reply.ts';
import { must } from '../../lib/assert.ts';
import { compareText } from '../../lib/order.ts';
import { LIMITS } from '../limits.ts';
import type { RequestQueue } from '../runtime/request-queue.ts';
import { Parameters } from './parameters.ts';
import { badRequest, Problem } from './problem.ts';
import { replyJson, replyProblem } from './reply.ts';

const PARAMETERS = ['key', 'expires', 'prefix', 'limit', 'cursor', 'values', 'level', 'timeout_ms'];
/** Maximum size of the values on a page, except for a single longer one. Unit: characters of JSON. */
const MAX_CHARACTERS_ON_PAGE = 4 << 20;
/** Maximum size of the values on a page that have to be read from other nodes. */
const MAX_REMOTE_VALUES = 256;

/** `GET /kv?key=a&key=b` reads several keys; `GET /kv?prefix=p` lists keys, page by page. */
export function handleCollection(requestQueue: RequestQueue, response: ServerResponse, query: string): void {
  const parameters = new Parameters(query, PARAMETERS);
  const { keys } = parameters;
  if (keys.length === 0) return listKeys(requestQueue, response, parameters);
  if (keys.length > LIMITS.keysPerRequest)
    throw badRequest(`${keys.length} keys at once; allowed: up to ${LIMITS.keysPerRequest}`);
  readKeys(requestQueue, keys, parameters, (results) =>
    replyJson(response, 200, `{"results":${formatResults(results, parameters)}}`),
  );
}

function listKeys(requestQueue: RequestQueue, response: ServerResponse, parameters: Parameters): void {
  const { prefix, after, limit, values, level = 'quorum' } = parameters;
  requestQueue.list({ prefix, after, limit }, (page, newestHere) => {
    if (page.kind === 'failed')
      return replyProblem(
        response,
        new Problem(503, 'Keys may be missing', 'too few replicas of a range replied: retry'),
      );
    const { keys, next } = page;
    if (!values) return replyJson(response, 200, `{"keys":${JSON.stringify(keys)}${formatCursor(next)}}`);
    const isQuorumEnough = level === 'quorum' || level === 'one';
    const { local, remote, last } = takeValues(keys, isQuorumEnough ? newestHere : () => undefined);
    const replyWith = (remoteResults: readonly KeyResult[]): void => {
      const results = [...local, ...remoteResults].sort(([a], [b]) => compareText(a, b));
      const cursor = formatCursor(last ?? next);
      replyJson(response, 200, `{"results":${formatResults(results, parameters)}${cursor}}`);
    };
    if (remote.length === 0) return replyWith([]);
    // A node that lists keys takes no request before it has ended its step.
    setImmediate(() => readKeys(requestQueue, remote, parameters, replyWith));
  });
}

type KeyResult = readonly [key: Key, result: OperationResult];

/**
 * Divides the keys of a page into those whose newest version is on this node and those that must be read from others, until
 * the page is full.
 * @returns `last`: the last key that fits; undefined if all do
 */
function takeValues(
  keys: readonly Key[],
  newestHere: (key: Key) => StoredRecord | undefined,
): { readonly local: readonly KeyResult[]; readonly remote: readonly Key[]; readonly last: Key | undefined } {
  const local: KeyResult[] = [];
  const remote: Key[] = [];
  let length = 0;
  let last: Key | undefined;
  for (const key of keys) {
    const record = newestHere(key);
    length += record?.value?.length ?? 0;
    const isFull = length > MAX_CHARACTERS_ON_PAGE || remote.length === MAX_REMOTE_VALUES;
    if (isFull && last !== undefined) return { local, remote, last };
    last = key;
    if (record === undefined) remote.push(key);
    else local.push([key, toReadResult(record)]);
  }
  return { local, remote, last: undefined };
}

/** Reads several keys. Each has a result of its own: found, not found or failed. */
function readKeys(
  requestQueue: RequestQueue,
  keys: readonly Key[],
  { level, timeoutMs }: Parameters,
  onReply: (results: readonly KeyResult[]) => void,
): void {
  const reads = keys.map(
    (key) => ({ kind: 'read', key, ...(level === undefined ? {} : { level }) }) as const,
  );
  requestQueue.submitMany(reads, timeoutMs, (results) =>
    onReply(results.map((result, index) => [must(keys[index], 'key', index), result])),
  );
}

function formatResults(results: readonly KeyResult[], { expires: showsExpiry }: Parameters): string {
  const parts = results.map(([key, result]) => `${JSON.stringify(key)}:${formatResult(result, showsExpiry)}`);
  return `{${parts.join(',')}}`;
}

function formatResult(result: OperationResult, showsExpiry: boolean): string {
  if (result.kind === 'failed' && result.reason === 'not-found') return '{"found":false}';
  if (result.kind !== 'ok') return '{"outcome":"failed"}';
  const expires = showsExpiry && result.expires !== undefined ? `,"expires":${String(result.expires)}` : '';
  return `{"found":true,"value":${result.value ?? 'null'}${expires}}`;
}

/** @param next the key after which the next page begins */
function formatCursor(next: Key | undefined): string {
  return next === undefined ? '' : `,"cursor":"${Buffer.from(next).toString('base64url')}"`;
}
