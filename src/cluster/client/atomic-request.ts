/** What the client's transactions and locks share: how they send a request, and their errors. */
import type { Answer } from './answer.ts';
import { describeRefusal, findOutcome } from './errors.ts';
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

/** Returns the error for a response that is no success. */
export function toAtomicError(answer: Answer): AtomicError {
  const { status, body, address } = answer;
  const isUnknownRoute = status === 404 && (body as { title?: string } | undefined)?.title !== undefined;
  const message = isUnknownRoute
    ? `${address} has no transactions and locks: name nodes, not the controller`
    : describeRefusal(answer);
  return new AtomicError(message, status, findOutcome(answer));
}
