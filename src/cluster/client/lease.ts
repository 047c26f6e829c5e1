import { setTimeout as sleep } from 'node:timers/promises';
import type { Answer } from './answer.ts';
import { encodeArgument } from './arguments.ts';
import {
  LockLostError,
  type RepeatableRequest,
  type SendRepeatable,
  toAtomicError,
} from './atomic-request.ts';

/** A lock that this client holds, and renews until it is released or lost. */
export interface Lease {
  readonly name: string;
  /** The fencing token: higher than that of every earlier holder. */
  readonly token: number;
  /** Aborted on release, or with a `LockLostError` before the lease can have ended or when the client closes. */
  readonly signal: AbortSignal;
  /** Changes the value that observers see. */
  update(value: unknown): Promise<void>;
  /** Never rejects: if no node can be told, the lock ends after its time to live. */
  release(): Promise<void>;
}

/** The holder gives up after this share of the time to live. The rest is for stopping, and for clocks that drift. */
export const TRUSTED_SHARE = 0.8;
export const RENEWAL_SHARE = 0.25;
const RETRY_MS = 50;

/** Outside the pool, so that waiters take none of its connections, and renewals wait for none. */
export function createLockRequest(method: string, name: string, query = ''): RepeatableRequest {
  return { method, path: `/locks/${encodeURIComponent(name)}${query}`, routingKey: name, isUnpooled: true };
}

export class RenewedLease implements Lease {
  readonly name: string;
  readonly token: number;
  readonly #send: SendRepeatable;
  readonly #ttlMs: number;
  readonly #abort = new AbortController();
  readonly #ended = new AbortController();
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

  /** Aborted when the lock is released or lost, which after `askToStop` is later than `signal`. */
  get ended(): AbortSignal {
    return this.#ended.signal;
  }

  /** Tells the holder that the client closes. The lease is still renewed. */
  askToStop(): void {
    this.#abort.abort(new LockLostError(this.name, 'the client is closed'));
  }

  /** Stops renewing, so that the lock ends after its time to live. */
  abandon(): void {
    this.#end(new LockLostError(this.name, 'the client is closed'));
  }

  async update(value: unknown): Promise<void> {
    const answer = this.signal.aborted ? undefined : await this.#renew(value ?? null);
    this.signal.throwIfAborted();
    if (answer !== undefined && answer.status !== 200) throw toAtomicError(answer);
  }

  release(): Promise<void> {
    this.#end(undefined);
    const request = createLockRequest('DELETE', this.name, `?token=${this.token}`);
    this.#released ??= this.#send(request).then(ignore, ignore);
    return this.#released;
  }

  async #keepRenewing(): Promise<void> {
    while (!this.ended.aborted) {
      const delayMs = Math.max(RETRY_MS / 2, this.#sentAt + RENEWAL_SHARE * this.#ttlMs - performance.now());
      await sleep(delayMs, undefined, { signal: this.ended }).catch(ignore);
      if (this.ended.aborted) return;
      // Whatever goes wrong, the timer ends the lease in time.
      const answer = await this.#renew(undefined).catch(ignore);
      if (answer?.status !== 200) await sleep(RETRY_MS);
    }
  }

  async #renew(value: unknown): Promise<Answer> {
    const sentAt = performance.now();
    const body = encodeArgument('the value of update', { token: this.token, value });
    const answer = await this.#send({ ...createLockRequest('PUT', this.name), body, isUrgent: true });
    if (answer.status === 200 && !this.ended.aborted && sentAt > this.#sentAt) this.#trustFrom(sentAt);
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
    this.#ended.abort(reason);
    this.#abort.abort(reason);
  }
}

export const ignore = (): undefined => undefined;
