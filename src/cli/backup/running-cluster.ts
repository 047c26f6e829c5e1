/** Writes and restores snapshots of a running cluster, through its HTTP interface. */

import type { Answer } from '../../client/answer.ts';
import type { Client } from '../../client/client.ts';
import { UnansweredError } from '../../client/errors.ts';
import { compareText } from '../../lib/order.ts';
import { count } from '../../lib/words.ts';
import { sendRequest } from '../client/request.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { ERASE_LINE, err, out } from '../output.ts';
import { badInput } from '../user-error.ts';
import type { SavedKey } from './snapshot-file.ts';
import { readSnapshot, SnapshotWriter, verifySnapshot } from './snapshot-file.ts';

const CONCURRENT_REQUESTS = 64;

/**
 * Writes a snapshot of a running cluster. Each key is read from a quorum, one after the other, so that concurrent writes
 * may be in it or not.
 * @throws UserError
 */
export async function snapshotRunning(client: Client, file: string): Promise<ExitStatus> {
  const writer = new SnapshotWriter(file);
  try {
    for await (const page of readPages(client)) {
      for (const saved of page) writer.add(saved);
      if (err.isTerminal) err.write(`${ERASE_LINE}  ${count(writer.keys, 'key')}`);
    }
    writer.finish();
  } catch (error) {
    writer.abort();
    throw error;
  } finally {
    if (err.isTerminal) err.write(ERASE_LINE);
  }
  out.line(`${file}: ${count(writer.keys, 'key')}`);
  return EXIT.holds;
}

/**
 * Writes a snapshot into a running cluster, and leaves other keys alone. The whole file is verified before the first write.
 * @throws UserError
 */
export async function restoreRunning(
  client: Client,
  file: string,
  { onlyAbsent }: { readonly onlyAbsent: boolean },
): Promise<ExitStatus> {
  await verifySnapshot(file);
  let written = 0;
  let existing = 0;
  const putKey = async ({ key, value, expires }: SavedKey): Promise<void> => {
    const options = expires === undefined ? {} : { ttlMs: expires - Date.now() };
    const hasExpired = options.ttlMs !== undefined && options.ttlMs < 1;
    if (hasExpired) return;
    const write = () => (onlyAbsent ? client.create(key, value, options) : client.put(key, value, options));
    const { status, body } = await sendWithRetries(write);
    if (status === 200 || status === 201) written += 1;
    else if (status === 409) existing += 1;
    else
      throw badInput(
        `${key} could not be written: ${JSON.stringify(body)}; ${written} keys were written, and the same command continues`,
      );
  };
  let batch: SavedKey[] = [];
  for await (const saved of readSnapshot(file)) {
    batch.push(saved);
    if (batch.length < CONCURRENT_REQUESTS) continue;
    await Promise.all(batch.map(putKey));
    batch = [];
  }
  await Promise.all(batch.map(putKey));
  out.line(
    `${file}: ${count(written, 'key')} written${existing > 0 ? `, ${existing} existed and are unchanged` : ''}`,
  );
  return EXIT.holds;
}

const MAX_KEYS_PER_PAGE = 2_000;
/** Pages that take longer are followed by smaller ones, so that large values do not use up the memory of a node. */
const SLOW_PAGE_MS = 1_000;

const MAX_SINGLE_READS = 64;

type KeyResult =
  | { readonly found: true; readonly value: unknown; readonly expires?: number }
  | { readonly found: false }
  | { readonly outcome: 'failed' };

/** The reply of a node that lists keys. */
interface ListedPage {
  /** Keys with their values; missing in replies of version 0.1. */
  readonly results?: Readonly<Record<string, KeyResult>>;
  readonly keys?: readonly string[];
  readonly cursor?: string;
}

/**
 * Reads all keys of a cluster from quorums, page by page; the next page is read while one is used. Keys that were deleted
 * meanwhile are left out.
 * @throws UserError
 */
async function* readPages(client: Client): AsyncGenerator<readonly SavedKey[]> {
  let limit = MAX_KEYS_PER_PAGE;

  async function readPage(cursor: string): Promise<{ saved: readonly SavedKey[]; next: string | undefined }> {
    const startedAt = performance.now();
    const page = await listKeys(client, limit, cursor);
    const isSlow = performance.now() - startedAt > SLOW_PAGE_MS;
    limit = isSlow ? Math.max(1, limit >> 1) : Math.min(MAX_KEYS_PER_PAGE, 2 * limit);
    const results: Readonly<Record<string, KeyResult>> = page.results ?? {};
    const saved = await Promise.all(
      (page.keys ?? Object.keys(results).sort(compareText)).map((key) => {
        const result = results[key];
        return result === undefined || 'outcome' in result ? readKey(client, key) : toSavedKey(key, result);
      }),
    );
    return {
      saved: saved.flatMap((savedKey) => savedKey ?? []),
      next: page.cursor === undefined ? undefined : `&cursor=${page.cursor}`,
    };
  }

  let reading: ReturnType<typeof readPage> | undefined = readPage('');
  while (reading !== undefined) {
    const { saved, next }: Awaited<typeof reading> = await reading;
    reading = next === undefined ? undefined : readPage(next);
    // An error is thrown when the page is awaited. Without this handler, it would end the process before
    // that.
    reading?.catch(() => {});
    yield saved;
  }
}

/** Nodes of version 0.1 list keys without their values, which are then read one by one, so their pages are small. */
async function listKeys(client: Client, limit: number, cursor: string): Promise<ListedPage> {
  const sendListRequest = (parameters: string) =>
    sendWithRetries(() => client.ask('GET', `/kv?prefix=${cursor}${parameters}`));
  const response = await sendListRequest(`&limit=${limit}&values=true&expires=true`);
  const { status, body } =
    response.status === 400 ? await sendListRequest(`&limit=${Math.min(limit, MAX_SINGLE_READS)}`) : response;
  if (status !== 200) throw badInput(`keys cannot be listed: ${JSON.stringify(body)}`);
  return body as ListedPage;
}

function toSavedKey(key: string, result: Exclude<KeyResult, { outcome: 'failed' }>): SavedKey | undefined {
  return result.found ? { key, value: result.value, expires: result.expires } : undefined;
}

/** Reads a key whose value is missing in a page. @throws UserError */
async function readKey(client: Client, key: string): Promise<SavedKey | undefined> {
  const { status, body, expires } = await sendWithRetries(() => client.get(key));
  if (status === 404) return undefined;
  if (status !== 200) throw badInput(`${key} cannot be read: ${JSON.stringify(body)}`);
  return { key, value: (body as { readonly value: unknown }).value, expires };
}

const MAX_ATTEMPTS = 10;

/** Sends an idempotent request until it gets a reply, at most MAX_ATTEMPTS times. @throws UserError */
function sendWithRetries(send: () => Promise<Answer>): Promise<Answer> {
  return sendRequest(async () => {
    for (let retriesLeft = MAX_ATTEMPTS - 1; ; retriesLeft -= 1) {
      try {
        const response = await send();
        if (response.status !== 503 || retriesLeft === 0) return response;
      } catch (error) {
        if (!(error instanceof UnansweredError) || retriesLeft === 0) throw error;
      }
    }
  });
}
