import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import { stringifyDeep } from '../../base/lib/json.ts';
import type { Answer } from './answer.ts';
import { AtomicError, type SendRepeatable, toAtomicError } from './atomic-request.ts';
import { UnansweredError, UnreachableError } from './errors.ts';
import type { Change } from './events.ts';
import { createLockRequest, ignore, RENEWAL_SHARE } from './lease.ts';
import { backOff } from './retry.ts';

export interface LockOptions {
  /** Who holds the lock, for others to see. Default: the host name and the process ID. */
  readonly holder?: string | undefined;
  /** How long the lock outlives a holder that has died. Default: 10 000. */
  readonly ttlMs?: number | undefined;
  /** How long to wait while another holds it. By default, without limit. */
  readonly waitMs?: number | undefined;
  /** Ends the waiting. */
  readonly signal?: AbortSignal | undefined;
}

/** The holder of a lock, as others see it. `Value` is the type that the caller expects; it is not checked. */
export interface LockHolder<Value = unknown> {
  readonly holder: string;
  readonly value: Value;
  readonly token: number;
}

export const DEFAULT_LOCK_TTL_MS = 10_000;
/** Below the idle timeout of common proxies. A waiter keeps its place from one request to the next. */
const WAIT_PER_REQUEST_MS = 10_000;
/** The lock is held, or the store restarts, perhaps behind a proxy. */
const TEMPORARY_STATUSES: readonly number[] = [409, 502, 503, 504];
const MAY_BE_HELD =
  'the lock may have been granted to an earlier request; if so, it ends after its time to live';

/** A granted lock. Its lease counts from `sentAt`, a `performance.now()` time. */
export interface Grant {
  readonly name: string;
  readonly token: number;
  readonly ttlMs: number;
  readonly sentAt: number;
}

/** One call that waits for a lock, in a series of requests under one idempotency key. */
export class LockWait {
  readonly #send: SendRepeatable;
  readonly #name: string;
  readonly #fields: { readonly holder: string; readonly value: unknown; readonly ttl_ms: number };
  readonly #deadline: number;
  readonly #idempotencyKey = randomUUID();
  /** Whether an earlier request may have got the lock. Only another holder shows that it has not. */
  #isInDoubt = false;
  /** Until then, nodes that cannot be reached are more likely a wrong address than a restart. */
  #hasReachedNode = false;

  constructor(send: SendRepeatable, name: string, value: unknown, options: LockOptions) {
    const {
      holder = `${hostname()}:${process.pid}`,
      ttlMs = DEFAULT_LOCK_TTL_MS,
      waitMs = Infinity,
    } = options;
    this.#send = send;
    this.#name = name;
    this.#fields = { holder, value, ttl_ms: ttlMs };
    this.#deadline = performance.now() + waitMs;
  }

  /** Rejects with `AtomicError` if the lock is not granted within `waitMs`, or with the reason of `signal`. */
  async run(signal: AbortSignal): Promise<Grant> {
    const { ttl_ms: ttlMs } = this.#fields;
    for (let [wasGranted, failureCount] = [false, 0]; !signal.aborted;) {
      const sentAt = performance.now();
      const waitUntil: number = wasGranted ? sentAt : Math.min(sentAt + WAIT_PER_REQUEST_MS, this.#deadline);
      const answer: Answer | undefined = await this.#request(waitUntil, signal).catch((error) =>
        this.#handleError(error, signal),
      );
      // The lease counts from the request. If that has waited for long, repeating it renews the lease.
      const isFresh: boolean = wasGranted || performance.now() - sentAt < RENEWAL_SHARE * ttlMs;
      wasGranted = answer?.status === 200;
      if (answer !== undefined) this.#handleAnswer(answer);
      if (answer?.status === 200 && isFresh && !signal.aborted)
        return { name: this.#name, token: getToken(answer), ttlMs, sentAt };
      if (!wasGranted && answer?.status !== 409) await backOff(failureCount++);
    }
    if (this.#isInDoubt) await this.#withdraw().catch(ignore);
    throw signal.reason;
  }

  #request(waitUntil: number, signal?: AbortSignal): Promise<Answer> {
    const getWaitMs = () => Math.ceil(Math.max(0, waitUntil - performance.now()));
    return this.#send({
      ...createLockRequest('POST', this.#name),
      idempotencyKey: this.#idempotencyKey,
      body: () => stringifyDeep({ ...this.#fields, wait_ms: getWaitMs() }),
      waitMs: getWaitMs(),
      signal,
    });
  }

  /** Throws unless the wait goes on. */
  #handleError(error: unknown, signal: AbortSignal): undefined {
    if (error instanceof UnansweredError) {
      this.#isInDoubt = true;
      this.#hasReachedNode = true;
    } else if (!(error instanceof UnreachableError)) throw error;
    if (signal.aborted || (this.#hasReachedNode && performance.now() < this.#deadline)) return undefined;
    throw this.#isInDoubt && error instanceof UnreachableError
      ? new AtomicError(MAY_BE_HELD, 503, 'unknown')
      : error;
  }

  /** Throws unless the lock is granted, or the wait goes on. */
  #handleAnswer(answer: Answer): void {
    const { status } = answer;
    const error = status === 200 ? undefined : toAtomicError(answer);
    this.#hasReachedNode = true;
    this.#isInDoubt = status !== 409 && (this.#isInDoubt || error?.outcome !== 'failed');
    if (error === undefined || (TEMPORARY_STATUSES.includes(status) && performance.now() < this.#deadline))
      return;
    throw this.#isInDoubt && error.outcome === 'failed'
      ? new AtomicError(MAY_BE_HELD, status, 'unknown')
      : error;
  }

  /**
   * Ends the wait at the node, and releases a grant whose response was cut off. Repeating the request is the only way
   * to learn its token.
   */
  async #withdraw(): Promise<void> {
    const answer = await this.#request(0);
    if (answer.status === 200)
      await this.#send(createLockRequest('DELETE', this.#name, `?token=${getToken(answer)}`));
  }
}

function getToken({ body }: Answer): number {
  return (body as { readonly token: number }).token;
}

/** Implements `Client.observe`. The read comes first, since a watch says nothing of a lock that was never held. */
export async function* observeLock<Value>(
  send: SendRepeatable,
  name: string,
  watch: () => AsyncIterable<Change<LockHolder<Value>>>,
): AsyncGenerator<LockHolder<Value> | undefined> {
  const toHolder = (lock: LockHolder<Value> | undefined) =>
    lock && { holder: lock.holder, value: lock.value, token: lock.token };
  const answer = await send({ ...createLockRequest('GET', name), isRead: true });
  const body = answer.body as (LockHolder<Value> & { readonly held?: boolean }) | undefined;
  if (body?.held === undefined) throw toAtomicError(answer);
  let last = toHolder(body.held ? body : undefined);
  yield last;
  for await (const { value } of watch()) {
    const holder = toHolder(value);
    if (stringifyDeep(holder) === stringifyDeep(last)) continue;
    last = holder;
    yield holder;
  }
}
