import { must } from '../../../base/lib/assert.ts';
import type { Key } from '../../../base/model/ids.ts';
import { getKeyOrder } from '../../../base/model/listing.ts';
import type { OperationResult } from '../../../base/model/operation.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import { toReadResult } from '../../node/replication/client-reply.ts';
import { LIMITS } from '../limits.ts';
import type { RequestQueue } from '../runtime/request-queue.ts';
import { QueryParameters } from './parameters.ts';
import { badRequest, Problem } from './problem.ts';
import { type ResponseWriter, sendBody, sendProblem } from './reply.ts';

const ALLOWED_PARAMETERS = [
  'key',
  'expires',
  'prefix',
  'start',
  'end',
  'reverse',
  'limit',
  'cursor',
  'values',
  'level',
  'timeout_ms',
];
/** Limit on the total JSON length of a page's values. A single larger value gets a page to itself. */
const MAX_CHARACTERS_ON_PAGE = 4 * 1024 * 1024;
/** Limit on the number of values per page that are read from other nodes, whose sizes are not known yet. */
const MAX_REMOTE_VALUES = 256;

/** `GET /kv?key=a&key=b` reads several keys; `GET /kv?prefix=p` lists keys, page by page. */
export function handleMultiKeyRead(
  requestQueue: RequestQueue,
  response: ResponseWriter,
  query: string,
): void {
  const parameters = new QueryParameters(query, ALLOWED_PARAMETERS);
  const { keys } = parameters;
  if (keys.length === 0) return listKeys(requestQueue, response, parameters);
  if (keys.length > LIMITS.keysPerRequest)
    throw badRequest(`${keys.length} keys at once; allowed: up to ${LIMITS.keysPerRequest}`);
  readKeys(requestQueue, keys, parameters, (results) =>
    sendBody(response, 200, `{"results":${formatResults(results, parameters, requestQueue)}}`),
  );
}

/** Replies with one page of keys, and with their values if requested. `timeout_ms` covers both steps. */
function listKeys(requestQueue: RequestQueue, response: ResponseWriter, parameters: QueryParameters): void {
  const { prefix, cursorKey, limit, includesValues, level, range } = parameters;
  const listing = { prefix, after: cursorKey, limit, ...(range === undefined ? {} : { range }) };
  const compareKeys = getKeyOrder(listing);
  const advice = range === undefined ? 'retry' : 'retry; start, end and reverse need nodes newer than 0.2.0';
  const { timeoutMs = requestQueue.defaultTimeoutMs } = parameters;
  const deadline = performance.now() + timeoutMs;
  const sendIncomplete = () =>
    sendProblem(
      response,
      new Problem(503, 'Keys may be missing', `too few replicas of a range replied: ${advice}`),
    );
  const sendPage = (fieldJson: string, nextCursorKey: Key | undefined) =>
    sendBody(response, 200, `{${fieldJson}${formatCursor(nextCursorKey)}}`);
  const timer = setTimeout(sendIncomplete, timeoutMs);

  requestQueue.list(listing, parameters.timeoutMs, (page, getLocalNewest) => {
    clearTimeout(timer);
    // The timeout has already answered the request.
    if (response.writableEnded) return;
    if (page.kind === 'failed') return sendIncomplete();
    if (!includesValues) return sendPage(`"keys":${JSON.stringify(page.keys)}`, page.next);

    // The listing has already consulted a quorum; stronger levels need a read of each key.
    const canUseLocalValues = level === undefined || level === 'quorum' || level === 'one';
    const contents = fillPage(page.keys, canUseLocalValues ? getLocalNewest : () => undefined);
    const sendValues = (remoteResults: readonly KeyResult[]): void => {
      const results = [...contents.localResults, ...remoteResults].sort(([a], [b]) => compareKeys(a, b));
      sendPage(
        `"results":${formatResults(results, parameters, requestQueue)}`,
        contents.cursorKey ?? page.next,
      );
    };
    if (contents.remoteKeys.length === 0) return sendValues([]);
    const readOptions = { level, timeoutMs: Math.max(0, deadline - performance.now()) };
    // Deferred: this callback runs inside a step of the node, which is not reentrant.
    setImmediate(() => readKeys(requestQueue, contents.remoteKeys, readOptions, sendValues));
  });
}

type KeyResult = readonly [key: Key, result: OperationResult];

interface PageContents {
  /** Results for the keys whose newest version is stored on this node. */
  readonly localResults: readonly KeyResult[];
  /** Keys whose values must be read from other nodes. */
  readonly remoteKeys: readonly Key[];
  /** The last key that fits, after which the next page begins; undefined if all keys fit. */
  readonly cursorKey: Key | undefined;
}

/** Takes keys in order until the page reaches one of its size limits. The first key is always taken. */
function fillPage(
  keys: readonly Key[],
  getLocalNewest: (key: Key) => StoredRecord | undefined,
): PageContents {
  const localResults: KeyResult[] = [];
  const remoteKeys: Key[] = [];
  let characterCount = 0;
  for (const [index, key] of keys.entries()) {
    const record = getLocalNewest(key);
    characterCount += record?.value?.length ?? 0;
    const isFull = characterCount > MAX_CHARACTERS_ON_PAGE || remoteKeys.length === MAX_REMOTE_VALUES;
    if (isFull && index > 0) return { localResults, remoteKeys, cursorKey: keys[index - 1] };
    if (record === undefined) remoteKeys.push(key);
    else localResults.push([key, toReadResult(record)]);
  }
  return { localResults, remoteKeys, cursorKey: undefined };
}

/** Reads several keys independently: each one is found, not found, or failed. */
function readKeys(
  requestQueue: RequestQueue,
  keys: readonly Key[],
  { level, timeoutMs }: Pick<QueryParameters, 'level' | 'timeoutMs'>,
  onReply: (results: readonly KeyResult[]) => void,
): void {
  const reads = keys.map(
    (key) => ({ kind: 'read', key, ...(level === undefined ? {} : { level }) }) as const,
  );
  requestQueue.submitMany(reads, timeoutMs, (results) =>
    onReply(results.map((result, index) => [must(keys[index], 'key', index), result])),
  );
}

function formatResults(
  results: readonly KeyResult[],
  { includesExpiry }: QueryParameters,
  queue: RequestQueue,
): string {
  const parts = results.map(
    ([key, result]) => `${JSON.stringify(key)}:${formatResult(result, includesExpiry, queue)}`,
  );
  return `{${parts.join(',')}}`;
}

/** Builds the JSON by hand, because stored values are already JSON text. */
function formatResult(result: OperationResult, includesExpiry: boolean, queue: RequestQueue): string {
  if (result.kind === 'failed' && result.reason === 'not-found') return '{"found":false}';
  if (result.kind !== 'ok') return '{"outcome":"failed"}';
  const expires =
    includesExpiry && result.expires !== undefined ? `,"expires":${queue.toUnixTime(result.expires)}` : '';
  return `{"found":true,"value":${result.value ?? 'null'}${expires}}`;
}

/** Formats the `cursor` field of a reply; empty on the last page. */
export function formatCursor(cursorKey: Key | undefined): string {
  return cursorKey === undefined ? '' : `,"cursor":"${Buffer.from(cursorKey).toString('base64url')}"`;
}
