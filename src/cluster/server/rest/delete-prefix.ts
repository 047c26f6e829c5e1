import { type Operation, type OperationResult, UNAVAILABLE } from '../../../base/model/operation.ts';
import { LIMITS } from '../limits.ts';
import type { RequestQueue } from '../runtime/request-queue.ts';
import { listPage } from './list-page.ts';
import { formatCursor } from './multi-key.ts';
import { QueryParameters } from './parameters.ts';
import { badRequest, Problem } from './problem.ts';
import { getRetryHeader, type ResponseWriter, sendBody } from './reply.ts';

/** This many keys are listed, and then deleted at once. */
const KEYS_PER_BATCH = 100;

/**
 * `DELETE /kv?prefix=p` deletes the keys with a prefix, each on its own and in order, until none is left or
 * `limit` keys were tried. A key that is written meanwhile may stay.
 * @throws Problem if a parameter is invalid
 */
export async function handleDeletePrefix(
  requestQueue: RequestQueue,
  response: ResponseWriter,
  query: string,
): Promise<void> {
  const parameters = new QueryParameters(query, ['prefix', 'limit', 'cursor', 'level', 'timeout_ms']);
  const { prefix, level, givenLimit = Number.POSITIVE_INFINITY, timeoutMs = LIMITS.timeoutMs } = parameters;
  if (prefix === '') throw badRequest('prefix is missing or empty: name the prefix of the keys to delete');
  requestQueue.checkServing();
  const deadline = performance.now() + timeoutMs;
  // Without a timeout of its own, a request fails as soon as one step is slow.
  const getClientMs = () =>
    parameters.timeoutMs === undefined ? undefined : Math.max(1, deadline - performance.now());
  let after = parameters.cursorKey;
  let triedCount = 0;
  let deletedCount = 0;
  do {
    if (response.destroyed) return;
    const limit = Math.min(KEYS_PER_BATCH, givenLimit - triedCount);
    const listing = { prefix, after, limit, ...(requestQueue.hasCapacity && { asksAll: true as const }) };
    const page = await listPage(requestQueue, response, { listing, level, timeoutMs: getClientMs() });
    if (typeof page === 'string' || performance.now() >= deadline)
      return sendIncomplete(response, deletedCount, []);
    const results = await Promise.all(
      [...page.entries.keys()].map((key) =>
        submit(
          requestQueue,
          { kind: 'delete', key, ...(level === undefined ? {} : { level }) },
          getClientMs(),
        ),
      ),
    );
    deletedCount += results.filter(({ kind }) => kind === 'ok').length;
    if (!results.every(isGone)) return sendIncomplete(response, deletedCount, results);
    triedCount += results.length;
    after = page.next;
  } while (after !== undefined && triedCount < givenLimit);
  sendBody(response, 200, `{"status":"success","deleted":${deletedCount}${formatCursor(after)}}`);
}

function submit(
  requestQueue: RequestQueue,
  operation: Operation,
  timeoutMs: number | undefined,
): Promise<OperationResult> {
  return new Promise<OperationResult>((resolve) => requestQueue.submit(operation, timeoutMs, resolve)).catch(
    (error: unknown) => {
      // A refusal of one key must not claim that nothing was changed.
      if (error instanceof Problem) return UNAVAILABLE;
      throw error;
    },
  );
}

function isGone(result: OperationResult): boolean {
  return result.kind === 'ok' || result.reason === 'not-found';
}

function sendIncomplete(
  response: ResponseWriter,
  deleted: number,
  lastResults: readonly OperationResult[],
): void {
  const outcome = deleted > 0 || lastResults.some(({ kind }) => kind === 'unknown') ? 'unknown' : 'failed';
  const detail =
    'not all keys were deleted in time, or too few replicas replied (with --capacity, every node must): send the request again';
  const body = JSON.stringify({ status: 'partial_failure', deleted, outcome, detail });
  sendBody(response, 503, body, getRetryHeader(outcome));
}
