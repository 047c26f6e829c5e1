import type { AttemptResult } from './connections.ts';
import { findOutcome } from './errors.ts';

/**
 * Determines how a request is retried. An `idempotent-write` carries an Idempotency-Key and goes through
 * consensus, so it applies at most once however often it is sent. A `plain-write` has no such protection.
 */
export type RequestKind = 'read' | 'idempotent-write' | 'plain-write';

/**
 * How an attempt failed:
 * - `not-sent`: the request never reached the node.
 * - `refused`: the node answered 503, and the operation did not happen.
 * - `unanswered`: the node may have received the request, but did not respond.
 * - `unknown`: the node or a proxy answered 503, and the operation may have happened.
 * - `forgotten`: the same, but the store cannot tell whether it did or still will, so no retry can find out.
 */
export type Failure = 'not-sent' | 'refused' | 'unanswered' | 'unknown' | 'forgotten';

interface RetryRule {
  readonly mayRepeat: boolean;
  /** If all attempts fail, the caller gets the failure with the highest rank. */
  readonly rank: number;
}

/**
 * The client's retry policy, by request kind and failure. For reads, any response outranks no response. For
 * writes, "may have happened" outranks everything else, so that the caller is never told that such a write
 * failed.
 */
export const RETRY_RULES: Readonly<Record<RequestKind, Readonly<Record<Failure, RetryRule>>>> = {
  read: {
    'not-sent': { mayRepeat: true, rank: 0 },
    unanswered: { mayRepeat: true, rank: 1 },
    refused: { mayRepeat: true, rank: 2 },
    unknown: { mayRepeat: true, rank: 2 },
    forgotten: { mayRepeat: false, rank: 2 },
  },
  'idempotent-write': {
    'not-sent': { mayRepeat: true, rank: 0 },
    refused: { mayRepeat: true, rank: 1 },
    unanswered: { mayRepeat: true, rank: 2 },
    unknown: { mayRepeat: true, rank: 3 },
    forgotten: { mayRepeat: false, rank: 3 },
  },
  'plain-write': {
    'not-sent': { mayRepeat: true, rank: 0 },
    refused: { mayRepeat: true, rank: 1 },
    unanswered: { mayRepeat: false, rank: 2 },
    unknown: { mayRepeat: false, rank: 3 },
    forgotten: { mayRepeat: false, rank: 3 },
  },
};

/** Classifies a failed attempt. Returns undefined if the response is final, which is any status but 503. */
export function findFailure(result: AttemptResult): Failure | undefined {
  if (result.kind !== 'answered') return result.kind;
  const { status, body } = result.answer;
  if (status !== 503) return undefined;
  if (findOutcome(result.answer) === 'failed') return 'refused';
  return (body as { readonly forgotten?: unknown } | undefined)?.forgotten === true ? 'forgotten' : 'unknown';
}

/** The statuses of a write whose conditions a node has tested, after looking for earlier attempts. */
const DECIDED_STATUSES: readonly number[] = [409, 412, 422];

/**
 * Whether a final response also tells what became of earlier attempts at the same write. A refusal for lack of
 * memory, of a right or of the route does not, since the node has not looked at the key.
 */
export function tellsOutcome(result: AttemptResult): boolean {
  if (result.kind !== 'answered') return false;
  const { status, body } = result.answer;
  if (status === 404) return typeof body === 'object' && body !== null && 'found' in body;
  return status < 300 || DECIDED_STATUSES.includes(status);
}

const FIRST_BACKOFF_MS = 20;
const MAX_BACKOFF_MS = 500;

/** Returns the longest delay after the given attempt. Attempts are numbered from 0. */
export function maxBackoffMs(attempt: number): number {
  return Math.min(MAX_BACKOFF_MS, FIRST_BACKOFF_MS * 2 ** attempt);
}

/**
 * Sleeps before a retry, using exponential backoff with full jitter (Brooker, "Exponential backoff and
 * jitter", 2015).
 */
export function backOff(attempt: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, Math.random() * maxBackoffMs(attempt));
    signal?.addEventListener('abort', end);
  });
}

/** A longer timer would fire at once. */
const MAX_TIMER_MS = 2 ** 31 - 1;

/** Waits for `promise`, but no longer than `timeoutMs`. */
export async function waitAtMost(timeoutMs: number, promise: Promise<unknown>): Promise<void> {
  const { promise: timeout, resolve } = Promise.withResolvers<void>();
  const timer = setTimeout(resolve, Math.max(0, Math.min(timeoutMs, MAX_TIMER_MS)));
  await Promise.race([promise, timeout]);
  clearTimeout(timer);
}
