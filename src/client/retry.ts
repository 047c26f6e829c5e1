import type { AttemptResult } from './connections.ts';

/** An `idempotent-write` has an Idempotency-Key and goes through consensus, so it happens once however often it is sent. */
export type RequestKind = 'read' | 'idempotent-write' | 'plain-write';

/**
 * How an attempt failed. `not-sent`: no node received it. `refused`: a node replied 503, and it did not happen.
 * `unanswered`: a node may have received it. `unknown`: a node replied 503, and it may have happened.
 */
export type Failure = 'not-sent' | 'refused' | 'unanswered' | 'unknown';

interface RetryRule {
  readonly mayRepeat: boolean;
  /** Of several failed attempts, the last one with the highest rank is reported to the caller. */
  readonly rank: number;
}

/**
 * What follows a failed attempt. A read reports any reply rather than none. A write reports that it may have happened,
 * whatever its other attempts returned.
 */
export const RETRY_RULES: Readonly<Record<RequestKind, Readonly<Record<Failure, RetryRule>>>> = {
  read: {
    'not-sent': { mayRepeat: true, rank: 0 },
    unanswered: { mayRepeat: true, rank: 1 },
    refused: { mayRepeat: true, rank: 2 },
    unknown: { mayRepeat: true, rank: 2 },
  },
  'idempotent-write': {
    'not-sent': { mayRepeat: true, rank: 0 },
    refused: { mayRepeat: true, rank: 1 },
    unanswered: { mayRepeat: true, rank: 2 },
    unknown: { mayRepeat: true, rank: 3 },
  },
  'plain-write': {
    'not-sent': { mayRepeat: true, rank: 0 },
    refused: { mayRepeat: true, rank: 1 },
    unanswered: { mayRepeat: false, rank: 2 },
    unknown: { mayRepeat: false, rank: 3 },
  },
};

/** @returns undefined for a reply that is final, whether it reports success or not */
export function findFailure(result: AttemptResult): Failure | undefined {
  if (result.kind !== 'answered') return result.kind;
  const { status, body } = result.answer;
  if (status !== 503) return undefined;
  const isUnknown =
    typeof body === 'object' && body !== null && 'outcome' in body && body.outcome === 'unknown';
  return isUnknown ? 'unknown' : 'refused';
}

const FIRST_BACKOFF_MS = 20;
const MAX_BACKOFF_MS = 500;

/** Upper bound of the delay after an attempt, counted from 0. Unit: milliseconds. */
export function maxBackoffMs(attempt: number): number {
  return Math.min(MAX_BACKOFF_MS, FIRST_BACKOFF_MS * 2 ** attempt);
}

/**
 * Waits for a random time below a bound that doubles with each attempt (full jitter; Brooker, "Exponential backoff
 * and jitter", 2015).
 */
export function backOff(attempt: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, Math.random() * maxBackoffMs(attempt)));
}
