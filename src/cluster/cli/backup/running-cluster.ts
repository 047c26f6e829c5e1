/** Implements `snapshot` and `restore` against a running cluster, over its HTTP API. */

import { compareText } from '../../../base/lib/order.ts';
import { formatCount } from '../../../base/lib/words.ts';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { badInput, UserError } from '../../../base/os/user-error.ts';
import { err, out } from '../../../cli/output.ts';
import type { Answer } from '../../client/answer.ts';
import type { Client } from '../../client/client.ts';
import { isUnansweredWrite, UnansweredError, UnreachableError } from '../../client/errors.ts';
import { tellsOutcome } from '../../client/retry.ts';
import { escapeControls } from '../client/escaped-output.ts';
import {
  findProblemMessage,
  formatResponse,
  hasUnknownOutcome,
  withRequestErrors,
} from '../client/request.ts';
import { readSnapshot, type SavedKey, verifySnapshot, writeSnapshot } from './snapshot-file.ts';
import { openSnapshotSource, printSnapshotLine } from './snapshot-streams.ts';
import { hasTransactionKeys, readTransactionPages, restoreTransactionKey } from './transaction-keys.ts';

const CONCURRENT_REQUESTS = 64;
const MAX_KEYS_PER_PAGE = 2_000;
/** A page slower than this halves the page size, so that large values do not exhaust a node's memory. */
const SLOW_PAGE_MS = 1_000;
/** Attempts per request. There is no pause between them, because the client backs off within each. */
const MAX_ATTEMPTS = 10;

/** A backup can hold more keys than one transaction, so they cannot be restored at one moment. */
const PARTIAL_TRANSACTIONS =
  'warning: keys of transactions are written one by one, so readers can see part of a transaction until the restore has succeeded';
const MIXED_TRANSACTIONS =
  'warning: only absent keys of transactions are written, one by one, so readers can see part of a transaction, also afterward';

/**
 * Saves all keys of a running cluster to `file`. Each key is a separate quorum read, so this is not a
 * point-in-time snapshot: concurrent writes may or may not be included. Transactions are whole.
 * @throws UserError
 */
export async function snapshotCluster(client: Client, file: string): Promise<ExitStatus> {
  const hasTransactions = await hasTransactionKeys(client, sendWithRetries);
  async function* readAllPages(): AsyncGenerator<readonly SavedKey[]> {
    yield* readPages(client);
    if (hasTransactions) yield* readTransactionPages(client, sendWithRetries);
  }
  const keyCount = await writeSnapshot(
    file,
    readAllPages(),
    (keysSoFar) => err.showProgress(`  ${formatCount(keysSoFar, 'key')}`),
    hasTransactions ? 2 : 1,
  ).finally(() => err.clearProgress());
  printSnapshotLine(file, `${file}: ${formatCount(keyCount, 'key')}`);
  return EXIT.ok;
}

/**
 * Writes the keys in a snapshot file to a running cluster, leaving other keys alone. The whole file is
 * verified before the first write. With `onlyAbsent`, existing keys are not overwritten.
 * @throws UserError
 */
export async function restoreToCluster(
  client: Client,
  file: string,
  { onlyAbsent }: { readonly onlyAbsent: boolean },
): Promise<ExitStatus> {
  const source = openSnapshotSource(file);
  const keyCount = await verifySnapshot(source);
  let writtenCount = 0;
  let existingCount = 0;
  let isWarned = false;
  const putKey = async ({ key, value, expires, txn }: SavedKey): Promise<void> => {
    const options = expires === undefined ? {} : { ttlMs: expires - Date.now() };
    const hasExpired = options.ttlMs !== undefined && options.ttlMs < 1;
    if (hasExpired) return;
    if (txn && !isWarned) err.line(onlyAbsent ? MIXED_TRANSACTIONS : PARTIAL_TRANSACTIONS);
    isWarned ||= txn === true;
    const write = () => (onlyAbsent ? client.create(key, value, options) : client.put(key, value, options));
    const { status, body } = await sendWithRetries(
      txn ? () => restoreTransactionKey(client, { key, value }, { ...options, onlyAbsent }) : write,
    );
    if (status === 200 || status === 201) writtenCount += 1;
    // 409 Conflict: `create` found an existing key.
    else if (status === 409) existingCount += 1;
    else
      throw new UserError(
        hasUnknownOutcome(body) ? EXIT.undecided : EXIT.badInput,
        `${escapeControls(key)} could not be written: ${describeFailure(body)}`,
      );
  };
  // Waits for the whole batch even if a write fails, so that the reported count is final.
  const putBatch = async (savedKeys: readonly SavedKey[]): Promise<void> => {
    const results = await Promise.allSettled(savedKeys.map(putKey));
    const failures = results.filter((result) => result.status === 'rejected');
    const failure =
      failures.find(({ reason }) => reason instanceof UserError && reason.status === EXIT.undecided) ??
      failures[0];
    if (failure === undefined) return;
    if (!(failure.reason instanceof UserError)) throw failure.reason;
    throw new UserError(
      failure.reason.status,
      `${failure.reason.message}\n${file}: stopped with ${writtenCount} of ${formatCount(keyCount, 'key')} written; ` +
        'fix the cause, then run the same command again, which starts over from the first key',
    );
  };
  let batch: SavedKey[] = [];
  for await (const savedKey of readSnapshot(source)) {
    batch.push(savedKey);
    if (batch.length < CONCURRENT_REQUESTS) continue;
    await putBatch(batch);
    batch = [];
  }
  await putBatch(batch);
  out.line(
    `${file}: ${formatCount(writtenCount, 'key')} written${existingCount > 0 ? `, ${existingCount} existed and ${existingCount === 1 ? 'is' : 'are'} unchanged` : ''}`,
  );
  return EXIT.ok;
}

/** One key of a page: its value, its absence, or a failed read. */
type KeyResult =
  | { readonly found: true; readonly value: unknown; readonly expires?: number }
  | { readonly found: false }
  | { readonly outcome: 'failed' };

/** The response body of `GET /kv`. */
interface ListedPage {
  readonly results: Readonly<Record<string, KeyResult>>;
  readonly cursor?: string;
}

/** Yields all keys page by page, prefetching the next page. Keys deleted in the meantime are skipped. */
async function* readPages(client: Client): AsyncGenerator<readonly SavedKey[]> {
  let pageSize = MAX_KEYS_PER_PAGE;

  async function readPage(
    cursor?: string,
  ): Promise<{ savedKeys: readonly SavedKey[]; nextCursor: string | undefined }> {
    const startedAt = performance.now();
    const page = await listKeys(client, pageSize, cursor);
    const isSlow = performance.now() - startedAt > SLOW_PAGE_MS;
    pageSize = isSlow ? Math.max(1, Math.floor(pageSize / 2)) : Math.min(MAX_KEYS_PER_PAGE, 2 * pageSize);
    const savedKeys = await Promise.all(
      Object.entries(page.results)
        .sort(([a], [b]) => compareText(a, b))
        .map(([key, result]) => ('outcome' in result ? readKey(client, key) : toSavedKey(key, result))),
    );
    return { savedKeys: savedKeys.flatMap((savedKey) => savedKey ?? []), nextCursor: page.cursor };
  }

  let pendingPage: ReturnType<typeof readPage> | undefined = readPage();
  while (pendingPage !== undefined) {
    const { savedKeys, nextCursor }: Awaited<typeof pendingPage> = await pendingPage;
    pendingPage = nextCursor === undefined ? undefined : readPage(nextCursor);
    // A failed prefetch throws when it is awaited. Until then, this handler prevents an unhandled rejection.
    pendingPage?.catch(() => {});
    yield savedKeys;
  }
}

/** Fetches one page of keys with their values. */
async function listKeys(client: Client, limit: number, cursor: string | undefined): Promise<ListedPage> {
  // The empty prefix matches all keys.
  const path = `/kv?prefix=&${cursor === undefined ? '' : `cursor=${cursor}&`}`;
  const query = `limit=${limit}&values=true&expires=true`;
  const { status, body } = await sendWithRetries(() => client.ask('GET', path + query));
  if (status !== 200) throw badInput(`keys cannot be listed: ${describeFailure(body)}`);
  return body as ListedPage;
}

function toSavedKey(key: string, result: Exclude<KeyResult, { outcome: 'failed' }>): SavedKey | undefined {
  return result.found ? { key, value: result.value, expires: result.expires } : undefined;
}

/** Reads a single key whose value was missing from its page. */
async function readKey(client: Client, key: string): Promise<SavedKey | undefined> {
  const { status, body, expires } = await sendWithRetries(() => client.get(key));
  if (status === 404) return undefined;
  if (status !== 200) throw badInput(`${escapeControls(key)} cannot be read: ${describeFailure(body)}`);
  return { key, value: (body as { readonly value: unknown }).value, expires };
}

/** Returns the explanation in an error response, or the whole body if it has none. */
function describeFailure(body: unknown): string {
  const hasDetail = typeof body === 'object' && body !== null && 'detail' in body;
  return escapeControls(findProblemMessage(body) ?? formatResponse(hasDetail ? body.detail : body));
}

/** Sends an idempotent request, and repeats it after a 503 or no response. */
function sendWithRetries(send: () => Promise<Answer>): Promise<Answer> {
  return withRequestErrors(async () => {
    // The latest attempt after which a write may have happened. A later refusal does not undo that.
    let doubtful: Promise<Answer> | undefined;
    for (let retriesLeft = MAX_ATTEMPTS - 1; ; retriesLeft -= 1) {
      const attempt = send();
      try {
        const answer = await attempt;
        if (tellsOutcome({ kind: 'answered', answer })) return answer;
        if (hasUnknownOutcome(answer.body)) doubtful = attempt;
        if (answer.status !== 503 || retriesLeft === 0) return doubtful ?? answer;
      } catch (error) {
        if (!(error instanceof UnansweredError || error instanceof UnreachableError)) throw error;
        if (isUnansweredWrite(error)) doubtful = attempt;
        if (error instanceof UnreachableError || retriesLeft === 0) return doubtful ?? attempt;
      }
    }
  });
}
