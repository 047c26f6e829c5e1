import { performance } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { ChurnMap } from '../../../base/lib/churn-map.ts';
import type { ClientTimeouts } from '../../../base/model/client-input.ts';
import type { RangeListing } from '../../../base/model/listing.ts';
import type { Operation, OperationResult } from '../../../base/model/operation.ts';
import { ticks } from '../../../base/model/time.ts';
import type { Mesh } from '../grpc/mesh.ts';
import { NO_ARRIVALS } from '../grpc/stream.ts';
import type { Tracing } from '../tracing/tracing.ts';
import { ConcurrencyLimit } from './concurrency-limit.ts';
import { PauseDetector } from './pause-detector.ts';
import type { ReadBudget } from './read-budget.ts';
import type { DecisionNote, ListingHandler, ReplyHandler, Runtime } from './runtime.ts';
import { Timers } from './timers.ts';

const RETRY_DELAY_MS = 20;
const DRAIN_POLL_MS = 20;
/** The default request timeout allows for this many attempts. Large values get extra time. */
const ATTEMPTS_PER_TIMEOUT = 2;
/** A reply is slow after 1/n of the attempt timeout, so that concurrency is cut before attempts time out. */
const SLOW_REPLY_DIVISOR = 3;
/** How often `PauseDetector` is run, so that it can tell an idle process from a paused one. */
const PAUSE_CHECK_MS = 100;
/** After a process pause, writes are held this long, so that closed connections are noticed first. */
const CLOSE_EVENTS_DELAY_MS = 50;
/** Shorter values take a few megabytes even if as many operations run as ever can. */
const MIN_WEIGHED_LENGTH = 2_048;

const TIMED_OUT: OperationResult = { kind: 'unknown', reason: 'timeout' };
const UNAVAILABLE: OperationResult = { kind: 'failed', reason: 'unavailable' };

/** The connection on which a client is waiting for its reply. */
export interface ClientConnection {
  /** True once the client has disconnected. */
  readonly destroyed: boolean;
}

/** A client request that has not been answered yet. */
interface QueuedRequest {
  readonly operation: Operation;
  /** An attempt may hold a copy of this node's value of the key. Its length, unless it is small. */
  readonly weight: number;
  /** Both run in the tracing span of the request, whichever timer or message calls them. */
  readonly startAttempt: () => boolean;
  readonly reply: ReplyHandler;
  readonly connection: ClientConnection | undefined;
  /** As `performance.now()` times. */
  readonly receivedAt: number;
  readonly deadline: number;
  /** Whether the client chose the timeout, rather than using the default. */
  readonly hasClientTimeout: boolean;
  /** True while the core is processing an attempt, which means that the outcome is unknown. */
  isInFlight: boolean;
  /** When the latest attempt started, as a `performance.now()` time. */
  startedAt: number;
}

/**
 * Sits between the HTTP and gRPC handlers and the node's `Runtime`, and adds deadlines, a concurrency limit
 * and retries to requests for single keys. Listings and reads of many keys use a `ReadSession` instead.
 *
 * An operation that definitely did not happen, because too few replicas were available, is retried until its
 * deadline. A write that may have happened is never retried here.
 */
export class RequestQueue {
  readonly #getRuntime: () => Runtime | undefined;
  readonly defaultTimeoutMs: number;
  readonly readBudget: ReadBudget;
  readonly #concurrencyLimit: ConcurrencyLimit;
  readonly bindToTrace: Tracing['bind'];
  /** Unanswered requests by ticket, a sequence number that is local to this queue. */
  readonly #pending = new ChurnMap<number, QueuedRequest>();
  readonly #timers = new Timers<number>((ticket) => this.#onDeadline(ticket));
  readonly #pauseDetector = new PauseDetector(performance.now());
  readonly #pauseTimer = setInterval(
    () => this.#pauseDetector.check(performance.now()),
    PAUSE_CHECK_MS,
  ).unref();
  #lastTicket = 0;
  #longRequestCount = 0;
  #isClosed = false;
  /** Set by `LiveNode`. */
  peers: Pick<Mesh, 'getArrivals'> = { getArrivals: () => NO_ARRIVALS };
  /** Set by `LiveNode`. Throws if waiting would not help any request. */
  checkServing: () => void = () => {};
  /** Admission hook, set by `MemoryLimit`. Throws to reject an operation. */
  checkOperation: (operation: Operation) => void = () => {};
  /** Converts an expiry time for a response. Set by `ClockMonitor`. */
  toUnixTime: (date: number) => number = (date) => date;

  /**
   * @param getRuntime returns undefined while the node is not serving
   * @param attemptTimeoutMs the timeout of a single attempt
   * @param bindToTrace keeps later attempts, and what follows a reply, in the tracing span of their request
   */
  constructor(
    getRuntime: () => Runtime | undefined,
    attemptTimeoutMs: number,
    readBudget: ReadBudget,
    bindToTrace: Tracing['bind'] = (callback) => callback,
  ) {
    this.bindToTrace = bindToTrace;
    this.readBudget = readBudget;
    this.#getRuntime = getRuntime;
    this.defaultTimeoutMs = ATTEMPTS_PER_TIMEOUT * attemptTimeoutMs;
    const slowMs = attemptTimeoutMs / SLOW_REPLY_DIVISOR;
    // Queued operations start in a microtask, because the core must finish its current step first.
    this.#concurrencyLimit = new ConcurrencyLimit(
      { slowMs, maxWeight: readBudget.limitBytes },
      () => performance.now(),
      queueMicrotask,
    );
  }

  /**
   * Whether a new request would probably wait for more than half of its timeout. Refusing it at once is better
   * than letting it time out in the queue.
   */
  isFull(timeoutMs: number): boolean {
    return this.#concurrencyLimit.waitMs > timeoutMs / 2;
  }

  /**
   * Runs an operation and calls `reply` once, with its result and the core's report on it (`DecisionNote`).
   * @param clientTimeoutMs the client's own timeout; a write that has not started by then is dropped
   * @param connection if it closes, a write that has not started is dropped
   * @throws whatever `checkServing` or `checkOperation` throws
   */
  submit(
    operation: Operation,
    clientTimeoutMs: number | undefined,
    reply: ReplyHandler,
    connection?: ClientConnection,
  ): void {
    if (this.#isClosed) return reply(UNAVAILABLE, undefined);
    this.checkServing();
    this.checkOperation(operation);
    const now = performance.now();
    const deadline = now + (clientTimeoutMs ?? this.#getDefaultTimeoutMs(operation));
    this.#lastTicket += 1;
    const ticket = this.#lastTicket;
    const storedLength = this.#getRuntime()?.core?.getValueLength(operation.key) ?? 0;
    this.#pending.set(ticket, {
      operation,
      weight: storedLength < MIN_WEIGHED_LENGTH ? 0 : storedLength,
      startAttempt: this.bindToTrace(() => this.#startAttempt(ticket)),
      reply: this.bindToTrace(reply),
      connection,
      receivedAt: now,
      deadline,
      hasClientTimeout: clientTimeoutMs !== undefined,
      isInFlight: false,
      startedAt: 0,
    });
    this.#timers.set(ticket, deadline);
    // After a pause, the client of a write may be long gone, so wait to see whether its connection closes.
    if (this.#pauseDetector.check(now) && operation.kind !== 'read')
      setTimeout(() => this.#enqueueAttempt(ticket), CLOSE_EVENTS_DELAY_MS);
    else this.#enqueueAttempt(ticket);
  }

  get hasCapacity(): boolean {
    return this.#getRuntime()?.hasCapacity === true;
  }

  /** Returns how a new request of several steps reaches the core. A later `close` does not cut it off. */
  admit(): () => Runtime | undefined {
    return this.#isClosed ? () => undefined : this.#getRuntime;
  }

  /** Makes `close` wait for a request of several steps. */
  keepOpenFor<Result>(request: Promise<Result>): Promise<Result> {
    this.#longRequestCount += 1;
    return request.finally(() => {
      this.#longRequestCount -= 1;
    });
  }

  /**
   * Lists one page of keys.
   * @param clientTimeoutMs the client's own timeout; a listing is not retried, so it gets all of it
   */
  list(listing: RangeListing, clientTimeoutMs: number | undefined, onReply: ListingHandler): void {
    const timeout =
      clientTimeoutMs === undefined ? undefined : ticks(Math.max(0, Math.floor(clientTimeoutMs)));
    const runtime = this.#getRuntime();
    if (runtime === undefined || this.#isClosed) onReply({ kind: 'failed', reason: 'unavailable' });
    else runtime.list(listing, this.bindToTrace(onReply), timeout);
  }

  /** Rejects new requests and waits up to `timeoutMs` for pending ones. Any that remain get no reply. */
  async close(timeoutMs: number): Promise<void> {
    this.#isClosed = true;
    clearInterval(this.#pauseTimer);
    const deadline = performance.now() + timeoutMs;
    const isBusy = () =>
      this.#pending.size + this.#longRequestCount + (this.#getRuntime()?.openRequestCount ?? 0) > 0;
    while (isBusy() && performance.now() < deadline) await sleep(DRAIN_POLL_MS);
    this.#pending.clear();
    this.#timers.cancelAll();
  }

  #enqueueAttempt(ticket: number): void {
    const queued = this.#pending.get(ticket);
    if (queued !== undefined) this.#concurrencyLimit.run(queued.startAttempt, queued.weight);
  }

  /** Starts one attempt. Returns false if the request was answered or rescheduled instead. */
  #startAttempt(ticket: number): boolean {
    const queued = this.#pending.get(ticket);
    const runtime = this.#getRuntime();
    const now = performance.now();
    if (queued === undefined || runtime === undefined || isAbandoned(queued, now)) {
      this.#reply(ticket, UNAVAILABLE, undefined);
      return false;
    }
    queued.startedAt = now;
    if (!runtime.canReachReplicas(queued.operation)) {
      this.#retry(ticket, queued, UNAVAILABLE, undefined);
      return false;
    }
    const { operation } = queued;
    queued.isInFlight = true;
    const onReply: ReplyHandler = (result, decision) => {
      const repliedAt = performance.now();
      queued.isInFlight = false;
      const isSafeToRetry = result.kind === 'failed' && result.reason === 'unavailable';
      if (isSafeToRetry) this.#retry(ticket, queued, result, decision);
      else this.#reply(ticket, result, decision);
      // A large value is slow by nature, which must not look like overload.
      this.#concurrencyLimit.finish(
        repliedAt - queued.startedAt - this.#transferMs(operation),
        queued.weight,
      );
    };
    runtime.request(operation, onReply, getClientTimeouts(queued, now));
    return true;
  }

  #getDefaultTimeoutMs(operation: Operation): number {
    return this.defaultTimeoutMs + ATTEMPTS_PER_TIMEOUT * this.#transferMs(operation);
  }

  /** Returns the extra time allowed for transferring a large value. A tick is one millisecond. */
  #transferMs(operation: Operation): number {
    return this.#getRuntime()?.core?.getTransferTicks(operation) ?? 0;
  }

  /** Schedules another attempt, or replies with `result` if the deadline is near or the queue closed. */
  #retry(
    ticket: number,
    { deadline }: QueuedRequest,
    result: OperationResult,
    decision: DecisionNote | undefined,
  ): void {
    if (this.#isClosed || performance.now() + RETRY_DELAY_MS >= deadline)
      this.#reply(ticket, result, decision);
    else setTimeout(() => this.#enqueueAttempt(ticket), RETRY_DELAY_MS);
  }

  #onDeadline(ticket: number): void {
    const queued = this.#pending.get(ticket);
    // The outcome is unknown only for a write in flight.
    const hadNoEffect = queued?.isInFlight !== true || queued.operation.kind === 'read';
    this.#reply(ticket, hadNoEffect ? UNAVAILABLE : TIMED_OUT, undefined);
  }

  #reply(ticket: number, result: OperationResult, decision: DecisionNote | undefined): void {
    const queued = this.#pending.get(ticket);
    if (queued === undefined) return;
    this.#pending.delete(ticket);
    this.#timers.cancel(ticket);
    queued.reply(result, decision);
  }
}

/**
 * Returns the timeouts of the next attempt if the client has chosen its own. The first attempt is as short as
 * usual, so that a lost message is soon made up for. Later ones grow, so that a slow reply is waited for.
 */
function getClientTimeouts(
  { receivedAt, deadline, hasClientTimeout }: QueuedRequest,
  now: number,
): ClientTimeouts | undefined {
  if (!hasClientTimeout) return undefined;
  const total = ticks(Math.max(0, Math.floor(deadline - now)));
  return { attempt: ticks(Math.min(total, Math.floor(2 * (now - receivedAt)))), total };
}

/**
 * Whether the client has stopped waiting for a write. The deadline timer alone is not enough: after a process
 * pause, queued operations may run before it fires.
 */
function isAbandoned(
  { operation, connection, deadline, hasClientTimeout }: QueuedRequest,
  now: number,
): boolean {
  if (operation.kind === 'read') return false;
  return (hasClientTimeout && now >= deadline) || connection?.destroyed === true;
}
