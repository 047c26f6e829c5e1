import type { ServerResponse } from 'node:http';
import type { Key } from '../../../base/model/ids.ts';
import type { OperationResult } from '../../../base/model/operation.ts';
import { LIMITS } from '../limits.ts';
import { ReadSession } from '../runtime/read-session.ts';
import type { RequestQueue } from '../runtime/request-queue.ts';
import { BatchReader } from './batch-reader.ts';
import { type EncodeResult, listPage, MAX_HELD_BYTES } from './list-page.ts';
import { QueryParameters } from './parameters.ts';
import { badRequest, Problem } from './problem.ts';
import { type ResponseWriter, sendBody, sendPart } from './reply.ts';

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

/** `GET /kv?key=a&key=b` reads several keys independently. A large response is streamed as fast as the client reads. */
export async function handleMultiKeyRead(
  queue: RequestQueue,
  response: ServerResponse,
  query: string,
  onMissing: (key: Key) => void,
): Promise<void> {
  const parameters = new QueryParameters(query, ALLOWED_PARAMETERS);
  const { keys } = parameters;
  if (keys.length === 0) return handleListing(queue, response, query);
  if (keys.length > LIMITS.keysPerRequest)
    throw badRequest(`${keys.length} keys at once; allowed: up to ${LIMITS.keysPerRequest}`);
  queue.checkServing();
  const uniqueKeys = [...new Set(keys)];
  const session = new ReadSession(queue, response, parameters.timeoutMs);
  const encode = createEncoder(queue, parameters);
  const toEntry: EncodeResult = (key, result) => {
    if (result.kind === 'failed' && result.reason === 'not-found') onMissing(key);
    return encode(key, result);
  };
  const options = { level: parameters.level, toEntry };
  await queue.keepOpenFor(
    sendResults(response, uniqueKeys, new BatchReader(queue, session, uniqueKeys, options)),
  );
}

async function sendResults(
  response: ServerResponse,
  keys: readonly Key[],
  reader: BatchReader<Buffer>,
): Promise<void> {
  const entries: Buffer[] = [];
  const isLarge = (): boolean => entries.reduce((bytes, { length }) => bytes + length, 0) > MAX_HELD_BYTES;
  const takePart = (): Buffer =>
    Buffer.concat(response.headersSent ? entries.splice(0) : beginResults(entries.splice(0)));
  for (const key of keys) {
    if (reader.isUnread(key)) {
      if (isLarge()) await sendPart(response, takePart());
      await reader.readUpTo(key);
      if (response.destroyed) return;
    }
    entries.push(reader.take(key));
  }
  entries.push(Buffer.from('}}'));
  if (!response.headersSent) return sendBody(response, 200, takePart());
  await sendPart(response, takePart());
  response.end();
}

/** `GET /kv?prefix=p` replies with one page of keys, and with their values if requested. */
export async function handleListing(
  queue: RequestQueue,
  response: ResponseWriter,
  query: string,
): Promise<void> {
  const parameters = new QueryParameters(query, ALLOWED_PARAMETERS);
  const { prefix, cursorKey, limit, includesValues, level, range, timeoutMs } = parameters;
  const listing = { prefix, after: cursorKey, limit, ...(range === undefined ? {} : { range }) };
  const encode = includesValues ? createEncoder(queue, parameters) : undefined;
  queue.checkServing();
  const page = await queue.keepOpenFor(listPage(queue, response, { listing, level, timeoutMs, encode }));
  if (page === 'busy')
    throw new Problem(
      503,
      'Too busy',
      'other reads take the memory that this one needs: retry with a higher timeout_ms',
    );
  if (page === 'failed')
    throw new Problem(503, 'Keys may be missing', 'too few replicas of a range replied: retry');
  const field = includesValues
    ? [...beginResults([...page.entries.values()]), Buffer.from('}')]
    : [Buffer.from(`{"keys":${JSON.stringify([...page.entries.keys()])}`)];
  sendBody(response, 200, Buffer.concat([...field, Buffer.from(`${formatCursor(page.next)}}`)]));
}

/** Builds each entry of `results` by hand, with a leading comma, because stored values are already JSON text. */
function createEncoder(queue: RequestQueue, { includesExpiry }: QueryParameters): EncodeResult {
  const formatResult = (result: OperationResult): string => {
    if (result.kind === 'failed' && result.reason === 'not-found') return '{"found":false}';
    if (result.kind !== 'ok') return '{"outcome":"failed"}';
    const expires =
      includesExpiry && result.expires !== undefined ? `,"expires":${queue.toUnixTime(result.expires)}` : '';
    return `{"found":true,"value":${result.value ?? 'null'}${expires}}`;
  };
  return (key, result) => Buffer.from(`,${JSON.stringify(key)}:${formatResult(result)}`);
}

/** Drops the comma of the first entry. */
function beginResults(entries: readonly Buffer[]): Buffer[] {
  return [
    Buffer.from('{"results":{'),
    ...entries.map((entry, index) => (index === 0 ? entry.subarray(1) : entry)),
  ];
}

/** Formats the `cursor` field of a reply; empty on the last page. */
export function formatCursor(cursorKey: Key | undefined): string {
  return cursorKey === undefined ? '' : `,"cursor":"${Buffer.from(cursorKey).toString('base64url')}"`;
}
