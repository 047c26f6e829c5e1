import type { ServerResponse } from 'node:http';
import { must } from '../../../base/lib/assert.ts';
import type { Key } from '../../../base/model/ids.ts';
import type { RangeListing } from '../../../base/model/listing.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import { MAX_KEY_CHARACTERS } from '../../node/listing/scan-keys.ts';
import { toReadResult } from '../../node/replication/client-reply.ts';
import { LIMITS } from '../limits.ts';
import type { RequestQueue } from '../runtime/request-queue.ts';
import { BatchReader } from './batch-reader.ts';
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
/** With its cursor, a page stays within gRPC's default limit of 4 MiB. A larger value gets a page to itself. */
const MAX_PAGE_BYTES = 4 * 1024 * 1024 - 2 * LIMITS.keyBytes;
/** A response does not wait for the read budget while it holds more than this. */
const MAX_HELD_BYTES = 256 * 1024;

interface ListedPage {
  readonly keys: readonly Key[];
  readonly next: Key | undefined;
  /** For each key, its record if this node has the newest version and may use it. */
  readonly localRecords: readonly (StoredRecord | undefined)[];
}

/** `GET /kv?key=a&key=b` reads several keys independently. A large response is streamed as fast as the client reads. */
export async function handleMultiKeyRead(
  queue: RequestQueue,
  response: ServerResponse,
  query: string,
): Promise<void> {
  const parameters = new QueryParameters(query, ALLOWED_PARAMETERS);
  const { keys } = parameters;
  if (keys.length === 0) return handleListing(queue, response, query);
  if (keys.length > LIMITS.keysPerRequest)
    throw badRequest(`${keys.length} keys at once; allowed: up to ${LIMITS.keysPerRequest}`);
  const reader = new BatchReader(queue, parameters, response);
  const { entries } = reader;
  const [unreadKeys, unsentKeys] = [new Set(keys), new Set(keys)];
  const takeParts = (): Buffer[] => {
    const parts = [...unsentKeys].flatMap((key) => entries.get(key) ?? []);
    for (const key of entries.keys()) unsentKeys.delete(key);
    entries.clear();
    return response.headersSent ? parts : beginResults(parts);
  };
  while (entries.size < unsentKeys.size && !response.destroyed) {
    if ([...entries.values()].reduce((bytes, { length }) => bytes + length, 0) > MAX_HELD_BYTES)
      await sendPart(response, Buffer.concat(takeParts()));
    else await reader.readAny(unreadKeys);
  }
  const rest = Buffer.concat([...takeParts(), Buffer.from('}}')]);
  if (response.headersSent) response.end(rest);
  else sendBody(response, 200, rest);
}

/** `GET /kv?prefix=p` replies with one page of keys, and with their values if requested. `timeout_ms` covers both steps. */
export async function handleListing(
  queue: RequestQueue,
  response: ResponseWriter,
  query: string,
): Promise<void> {
  const parameters = new QueryParameters(query, ALLOWED_PARAMETERS);
  const { prefix, cursorKey, limit, includesValues, level, range, timeoutMs = LIMITS.timeoutMs } = parameters;
  const listing = { prefix, after: cursorKey, limit, ...(range === undefined ? {} : { range }) };
  const reader = new BatchReader(queue, parameters, response);
  // The listing consults a quorum; stronger levels need a read of each key.
  const usesLocalValues = includesValues && (level === undefined || level === 'quorum' || level === 'one');
  const page = await queue.readBudget.run(
    Math.min(limit * LIMITS.keyBytes, MAX_KEY_CHARACTERS),
    timeoutMs,
    () => listKeys(queue, listing, { timeoutMs: reader.remainingMs, usesLocalValues }),
    response,
  );
  if (page === undefined)
    throw new Problem(
      503,
      'Too busy',
      'other reads take the memory that this one needs: retry with a higher timeout_ms',
    );
  if (!includesValues)
    return sendBody(
      response,
      200,
      Buffer.from(`{"keys":${JSON.stringify(page.keys)}${formatCursor(page.next)}}`),
    );
  const entries = await fillPage(
    page,
    reader,
    (bytes) =>
      response.destroyed || reader.isPastHalfTime || (queue.readBudget.hasWaiters && bytes > MAX_HELD_BYTES),
  );
  const next = entries.length < page.keys.length ? page.keys[entries.length - 1] : page.next;
  sendBody(response, 200, Buffer.concat([...beginResults(entries), Buffer.from(`}${formatCursor(next)}}`)]));
}

function listKeys(
  queue: RequestQueue,
  listing: RangeListing,
  {
    timeoutMs,
    usesLocalValues,
  }: { readonly timeoutMs: number | undefined; readonly usesLocalValues: boolean },
): Promise<ListedPage> {
  const advice =
    listing.range === undefined ? 'retry' : 'retry; start, end and reverse need nodes newer than 0.2.0';
  return new Promise((resolve, reject) => {
    const fail = (): void =>
      reject(new Problem(503, 'Keys may be missing', `too few replicas of a range replied: ${advice}`));
    const timer = setTimeout(fail, timeoutMs ?? queue.defaultTimeoutMs);
    // A little less than the timer, so that the keys of finished rounds still make a page.
    queue.list(listing, timeoutMs ?? 0.9 * queue.defaultTimeoutMs, (page, getLocalNewest) => {
      clearTimeout(timer);
      if (page.kind === 'failed') return fail();
      resolve({
        keys: page.keys,
        next: page.next,
        localRecords: usesLocalValues ? page.keys.map(getLocalNewest) : [],
      });
    });
  });
}

/** Returns the entries of the first keys, until the page is full or `shouldEnd` before a batch. It always takes one. */
async function fillPage(
  { keys, localRecords }: ListedPage,
  reader: BatchReader,
  shouldEnd: (bytes: number) => boolean,
): Promise<readonly Buffer[]> {
  const remoteKeys = keys.filter((_, index) => localRecords[index] === undefined);
  const entries: Buffer[] = [];
  let bytes = 0;
  for (const [index, key] of keys.entries()) {
    const record = localRecords[index];
    if (record === undefined && !reader.entries.has(key)) {
      const last = entries.at(-1);
      if (last !== undefined && (bytes + last.length > MAX_PAGE_BYTES || shouldEnd(bytes))) break;
      await reader.readFirst(remoteKeys);
      if (last !== undefined && reader.remainingMs === 0) break;
    }
    const entry =
      record === undefined
        ? must(reader.entries.get(key), 'entry', key)
        : Buffer.from(reader.format(key, toReadResult(record)));
    bytes += entry.length;
    if (bytes > MAX_PAGE_BYTES && index > 0) break;
    entries.push(entry);
  }
  return entries;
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
