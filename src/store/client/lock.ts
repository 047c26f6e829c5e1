import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Answer } from './answer.ts';
import { AtomicError, LockLostError, type SendRepeatable, toAtomicError } from './atomic-request.ts';
import { UnansweredError, UnreachableError } from './errors.ts';
import type { Change } from './events.ts';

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

/** A lock that this client holds, and renews until it is released or lost. */
export interface Lease {
  readonly name: string;
  /** The fencing token: higher than that of every earlier holder. */
  readonly token: number;
  /** Aborted on release, or with a `LockLostError` before the lease can have ended. */
  readonly signal: AbortSignal;
  /** Changes the value that observers see. */
  update(value: unknown): Promise<void>;
  /** Never rejects: if no node can be told, the lock ends after its time to live. */
  release(): Promise<void>;
}

/** The holder of a lock, as others see it. `Value` is the type that the caller expects; it is not checked. */
export interface LockHolder<Value = unknown> {
  readonly holder: string;
  readonly value: Value;
  readonly token: number;
}

export const DEFAULT_LOCK_TTL_MS = 10_000;
/** The holder gives up after this share of the time to live. The rest is for stopping, and for clocks that drift. */
export const TRUSTED_SHARE = 0.8;
const RENEWAL_SHARE = 0.25;
const RETRY_MS = 50;
/** A client takes a node for unresponsive after a second, so it waits in shorter requests. */
const WAIT_PER_REQUEST_MS = 500;
const MAY_BE_HELD =
  'the lock may have been granted to an earlier request; if so, it ends after its time to live';

const getPath = (name: string) => `/locks/${encodeURIComponent(name)}`;

/** Waits for a lock. Rejects with `AtomicError` if it is not granted within `waitMs`. */
export async function acquireLock(
  send: SendRepeatable,
  name: string,
  value: unknown,
  options: LockOptions,
): Promise<Lease> {
  const {
    holder = `${hostname()}:${process.pid}`,
    ttlMs = DEFAULT_LOCK_TTL_MS,
    waitMs = Infinity,
    signal,
  } = options;
  const deadline = performance.now() + waitMs;
  const request = { method: 'POST', path: getPath(name), routingKey: name, idempotencyKey: randomUUID() };
  // Whether an earlier request may have got the lock. Only another holder shows that it has not.
  let isInDoubt = false;
  for (let wasGranted = false; ; ) {
    if (!wasGranted) signal?.throwIfAborted();
    const sentAt = performance.now();
    const wait = Math.ceil(Math.max(0, Math.min(WAIT_PER_REQUEST_MS, deadline - sentAt)));
    const answer = await send({ ...request, body: { holder, value, ttl_ms: ttlMs, wait_ms: wait } }).catch(
      (error) => {
        if (isInDoubt && error instanceof UnreachableError)
          throw new AtomicError(MAY_BE_HELD, 503, 'unknown');
        if (!(error instanceof UnansweredError) || performance.now() >= deadline) throw error;
      },
    );
    // The lease counts from the request. If that has waited for long, repeating it renews the lease.
    const isFresh: boolean = wasGranted || performance.now() - sentAt < RENEWAL_SHARE * ttlMs;
    wasGranted = answer?.status === 200;
    isInDoubt ||= answer === undefined || wasGranted;
    if (answer === undefined || (wasGranted && !isFresh)) continue;
    if (wasGranted) {
      const lease = new RenewedLease(
        send,
        { name, token: (answer.body as { token: number }).token, ttlMs },
        sentAt,
      );
      if (signal?.aborted === true) await lease.release();
      signal?.throwIfAborted();
      return lease;
    }
    const error = toAtomicError(answer);
    isInDoubt = answer.status !== 409 && (isInDoubt || error.outcome === 'unknown');
    if ((answer.status === 409 || answer.status === 503) && performance.now() < deadline) continue;
    throw isInDoubt && error.outcome === 'failed'
      ? new AtomicError(MAY_BE_HELD, answer.status, 'unknown')
      : error;
  }
}

/** Implements `Client.lock`. */
export async function holdLock<Result>(
  lease: Lease,
  work: (lease: Lease) => Result | Promise<Result>,
): Promise<Result> {
  const throwIfLost = () => {
    if (lease.signal.reason instanceof LockLostError) throw lease.signal.reason;
  };
  try {
    throwIfLost();
    const result = await work(lease);
    // Work that has blocked the thread has kept the timer from firing.
    await sleep(0);
    throwIfLost();
    return result;
  } finally {
    await lease.release();
  }
}

class RenewedLease implements Lease {
  readonly name: string;
  readonly token: number;
  readonly #send: SendRepeatable;
  readonly #ttlMs: number;
  readonly #abort = new AbortController();
  #lossTimer: NodeJS.Timeout | undefined;
  /** When the latest request that the lease rests on was sent, as a `performance.now()` time. */
  #sentAt = 0;
  #released: Promise<void> | undefined;

  constructor(
    send: SendRepeatable,
    { name, token, ttlMs }: { name: string; token: number; ttlMs: number },
    sentAt: number,
  ) {
    this.name = name;
    this.token = token;
    this.#send = send;
    this.#ttlMs = ttlMs;
    this.#trustFrom(sentAt);
    void this.#keepRenewing();
  }

  get signal(): AbortSignal {
    return this.#abort.signal;
  }

  async update(value: unknown): Promise<void> {
    const answer = this.signal.aborted ? undefined : await this.#renew(value ?? null);
    this.signal.throwIfAborted();
    if (answer !== undefined && answer.status !== 200) throw toAtomicError(answer);
  }

  release(): Promise<void> {
    this.#end(undefined);
    const request = {
      method: 'DELETE',
      path: `${getPath(this.name)}?token=${this.token}`,
      routingKey: this.name,
    };
    this.#released ??= this.#send(request).then(ignore, ignore);
    return this.#released;
  }

  async #keepRenewing(): Promise<void> {
    while (!this.signal.aborted) {
      const delayMs = Math.max(RETRY_MS / 2, this.#sentAt + RENEWAL_SHARE * this.#ttlMs - performance.now());
      await sleep(delayMs, undefined, { signal: this.signal }).catch(ignore);
      if (this.signal.aborted) return;
      // Whatever goes wrong, the timer ends the lease in time.
      const answer = await this.#renew(undefined).catch(ignore);
      if (answer?.status !== 200) await sleep(RETRY_MS);
    }
  }

  async #renew(value: unknown): Promise<Answer> {
    const sentAt = performance.now();
    const body = { token: this.token, value };
    const answer = await this.#send({ method: 'PUT', path: getPath(this.name), routingKey: this.name, body });
    if (answer.status === 200 && !this.signal.aborted && sentAt > this.#sentAt) this.#trustFrom(sentAt);
    if (answer.status === 409) this.#end(new LockLostError(this.name, 'its lease has ended'));
    return answer;
  }

  #trustFrom(sentAt: number): void {
    this.#sentAt = sentAt;
    clearTimeout(this.#lossTimer);
    const lose = () => this.#end(new LockLostError(this.name, 'it could not be renewed in time'));
    const remainingMs = sentAt + TRUSTED_SHARE * this.#ttlMs - performance.now();
    if (remainingMs <= 0) lose();
    else this.#lossTimer = setTimeout(lose, remainingMs);
  }

  #end(reason: LockLostError | undefined): void {
    clearTimeout(this.#lossTimer);
    this.#abort.abort(reason);
  }
}

const ignore = (): undefined => undefined;

/** Implements `Client.observe`. The read comes first, since a watch says nothing of a lock that was never held. */
export async function* observeLock<Value>(
  send: SendRepeatable,
  name: string,
  watch: () => AsyncIterable<Change<LockHolder<Value>>>,
): AsyncGenerator<LockHolder<Value> | undefined> {
  const toHolder = (lock: LockHolder<Value> | undefined) =>
    lock && { holder: lock.holder, value: lock.value, token: lock.token };
  const answer = await send({ method: 'GET', path: getPath(name), routingKey: name, isRead: true });
  const body = answer.body as (LockHolder<Value> & { readonly held?: boolean }) | undefined;
  if (body?.held === undefined) throw toAtomicError(answer);
  let last = toHolder(body.held ? body : undefined);
  yield last;
  for await (const { value } of watch()) {
    const holder = toHolder(value);
    if (JSON.stringify(holder) === JSON.stringify(last)) continue;
    last = holder;
    yield holder;
  }
}
