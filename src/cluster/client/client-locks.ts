import { setTimeout as sleep } from 'node:timers/promises';
import { checkArguments, copyArgument } from './arguments.ts';
import { LockLostError, type SendRepeatable } from './atomic-request.ts';
import { UnreachableError } from './errors.ts';
import { type Lease, RenewedLease } from './lease.ts';
import { type LockOptions, LockWait } from './lock.ts';
import { waitAtMost } from './retry.ts';

/** The waits and leases of one client, which end when it closes. */
export class ClientLocks {
  readonly #send: SendRepeatable;
  readonly #waits = new Set<AbortController>();
  readonly #leases = new Map<RenewedLease, 'lock' | 'campaign'>();
  readonly #calls = new Set<Promise<unknown>>();
  #closeReason: Error | undefined;

  constructor(send: SendRepeatable) {
    this.#send = send;
  }

  campaign(name: string, value: unknown, options: LockOptions): Promise<Lease> {
    return this.#track(this.#acquire('campaign', name, value, options));
  }

  lock<Result>(
    name: string,
    work: (lease: Lease) => Result | Promise<Result>,
    options: LockOptions,
  ): Promise<Result> {
    return this.#track(this.#acquire('lock', name, null, options).then((lease) => hold(lease, work)));
  }

  /** The lock of a callback that outlasts `timeoutMs` is not released, but ends after its time to live. */
  async close(timeoutMs: number): Promise<void> {
    this.#closeReason = new UnreachableError('the client is closed, so it does not wait for the lock');
    for (const wait of this.#waits) wait.abort(this.#closeReason);
    for (const [lease, method] of this.#leases) {
      lease.askToStop();
      if (method === 'campaign') void this.#track(lease.release());
    }
    await waitAtMost(timeoutMs, Promise.allSettled(this.#calls));
    for (const lease of this.#leases.keys()) lease.abandon();
  }

  #track<Result>(call: Promise<Result>): Promise<Result> {
    this.#calls.add(call);
    return call.finally(() => this.#calls.delete(call));
  }

  async #acquire(
    method: 'lock' | 'campaign',
    name: string,
    value: unknown,
    options: LockOptions,
  ): Promise<RenewedLease> {
    checkArguments(method, name, options);
    const wait = new LockWait(this.#send, name, copyArgument(`the value of ${method}`, value), options);
    if (this.#closeReason !== undefined) throw this.#closeReason;
    const abort = new AbortController();
    const signal = options.signal ? AbortSignal.any([abort.signal, options.signal]) : abort.signal;
    this.#waits.add(abort);
    try {
      const grant = await wait.run(signal);
      const lease = new RenewedLease(this.#send, grant, grant.sentAt);
      if (signal.aborted) await lease.release();
      signal.throwIfAborted();
      if (!lease.ended.aborted) this.#leases.set(lease, method);
      lease.ended.addEventListener('abort', () => this.#leases.delete(lease));
      return lease;
    } finally {
      this.#waits.delete(abort);
    }
  }
}

async function hold<Result>(
  lease: RenewedLease,
  work: (lease: Lease) => Result | Promise<Result>,
): Promise<Result> {
  try {
    lease.signal.throwIfAborted();
    const result = await work(lease);
    // Work that has blocked the thread has kept the timer from firing.
    await sleep(0);
    if (lease.ended.reason instanceof LockLostError) throw lease.ended.reason;
    return result;
  } finally {
    await lease.release();
  }
}
