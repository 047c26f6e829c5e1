/** What the client's transactions and locks share: how they send a request, and their errors. */
import type { Answer } from './answer.ts';
import type { RetriedRequest } from './retrying-sender.ts';

/** A request that may be sent twice: it changes nothing, or has an `idempotencyKey`, or is harmless to repeat. */
export interface RepeatableRequest extends Omit<RetriedRequest, 'headers' | 'body'> {
  /** Requests with the same key go to the same node first, where they wait in line instead of competing. */
  readonly routingKey: string;
  readonly body?: RetriedRequest['body'];
  readonly idempotencyKey?: string | undefined;
  readonly isRead?: boolean;
}

export type SendRepeatable = (request: RepeatableRequest) => Promise<Answer>;

/** Thrown when a transaction does not commit, or a lock is not acquired. */
export class AtomicError extends Error {
  override readonly name: string = 'AtomicError';
  /** The status of the last response, such as 409 for a conflict or a lock that is held. */
  readonly status: number;
  /** `failed`: it did not happen and never will. `unknown`: it may have happened, or may yet. */
  readonly outcome: 'failed' | 'unknown';

  constructor(message: string, status: number, outcome: 'failed' | 'unknown' = 'failed') {
    super(message);
    this.status = status;
    this.outcome = outcome;
  }
}

/** Thrown, or the reason of an aborted signal, when a lock is no longer certain to be held. */
export class LockLostError extends AtomicError {
  override readonly name = 'LockLostError';

  constructor(lock: string, why: string) {
    super(`the lock ${lock} is lost: ${why}`, 409);
  }
}

/** Returns the error for a response that is no success. A 5xx from a proxy says nothing about the outcome. */
export function toAtomicError({ status, body, address }: Answer): AtomicError {
  const { title, detail, outcome } = (body ?? {}) as { title?: string; detail?: string; outcome?: string };
  if (status === 404 && title !== undefined)
    return new AtomicError(
      `${address} has no transactions and locks: name nodes, and upgrade all of them`,
      status,
    );
  const isUnknown = outcome === 'unknown' || status === 500 || (status > 500 && title === undefined);
  return new AtomicError(
    detail ?? `the response has status ${status}`,
    status,
    isUnknown ? 'unknown' : 'failed',
  );
}
