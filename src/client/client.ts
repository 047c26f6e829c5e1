import { randomUUID } from 'node:crypto';
import type { Level } from '../core/operation.ts';
import type { Answer } from './answer.ts';
import type { CacheOptions, CacheStats } from './cache.ts';
import { Cache } from './cache.ts';
import { keepCacheCurrent } from './cache-updates.ts';
import type { ClientOptions } from './check-options.ts';
import { checkOptions } from './check-options.ts';
import type { Attempt, AttemptResult } from './connections.ts';
import { Connections } from './connections.ts';
import { createUnreachableError, UnansweredError } from './errors.ts';
import type { Change } from './events.ts';
import type { RequestKind } from './retry.ts';
import { backOff, findFailure, maxBackoffMs, RETRY_RULES } from './retry.ts';
import { RingMap } from './ring-map.ts';
import type { Watched } from './watch.ts';
import { watchKeys } from './watch.ts';

export type { Answer } from './answer.ts';
export type { ClientOptions } from './check-options.ts';

/** The reply to a `get`. `Value` is the type that the caller expects; it is not checked. */
export interface ReadAnswer<Value> extends Answer {
  /** Undefined if the reply did not come from a node, but for example from a proxy. */
  readonly body:
    | { readonly found: true; readonly value: Value }
    | { readonly found?: false; readonly value?: undefined; readonly detail?: string }
    | undefined;
}

export interface ReadOptions {
  /** Consistency level; by default that of the client. */
  readonly level?: Level | undefined;
}

/** @deprecated The name of `ReadOptions` in 0.1.0. */
export type Asking = ReadOptions;

export interface WriteOptions extends ReadOptions {
  /** Time to live of the value. Unit: milliseconds. */
  readonly ttlMs?: number | undefined;
  /** Write only if the key has the value with this ETag; `*`: any value. Undefined: no condition. */
  readonly etag?: string | undefined;
}

/** @deprecated The name of `WriteOptions` in 0.1.0. */
export type Writing = WriteOptions;

interface KeyRequest {
  readonly method: string;
  readonly query: Readonly<Record<string, string | number | undefined>>;
  readonly etag?: string | undefined;
  /** The ETag of the cached value, which the node need not send again. */
  readonly cachedEtag?: string | undefined;
  readonly body?: unknown;
  readonly kind: RequestKind;
}

const DEFAULT_TIMEOUT_MS = 5_000;
/**
 * An idempotent request without a reply after this delay is also sent to another node. Each node gets it once in the
 * first half of the timeout; the second half is left for a slow reply. Unit: milliseconds.
 */
const HEDGE_AFTER_MS = 1_000;
const DEFAULT_CONNECTIONS_PER_NODE = 64;

/**
 * Sends requests to a cluster over HTTP, to the PRIMARY of the key if it is known. A request that may have been received is
 * repeated only if that changes nothing. Replies are returned unchanged.
 */
export class Client {
  readonly #options: ClientOptions;
  readonly #connections: Connections;
  readonly #ring: RingMap;
  readonly #cache: Cache | undefined;
  /** The number of watches, by which they are spread over the nodes. */
  #watchCount = 0;

  /** @throws OptionsError */
  constructor(options: ClientOptions) {
    checkOptions(options);
    const { nodes, token, ca, connections = DEFAULT_CONNECTIONS_PER_NODE } = options;
    this.#options = options;
    this.#connections = new Connections({ token, ca, connections });
    this.#ring = new RingMap(nodes, (address) =>
      this.#connections.send({ ...ARCS_REQUEST, address, deadline: hedgeDeadline() }),
    );
    if (options.cache !== undefined) this.#cache = this.#openCache(options.cache);
  }

  /** Undefined without a cache. */
  get cacheStats(): CacheStats | undefined {
    return this.#cache?.stats;
  }

  get<Value = unknown>(key: string, { level }: ReadOptions = {}): Promise<ReadAnswer<Value>> {
    const chosenLevel = this.#chooseLevel(level);
    const fetch = (cachedEtag?: string) =>
      this.#sendKeyRequest(key, {
        method: 'GET',
        query: { level: chosenLevel },
        cachedEtag,
        kind: 'read',
      });
    const answer = this.#cache?.read(key, chosenLevel ?? 'quorum', fetch) ?? fetch();
    return answer as Promise<ReadAnswer<Value>>;
  }

  /** @param value any JSON */
  put(key: string, value: unknown, { level, ttlMs, etag }: WriteOptions = {}): Promise<Answer> {
    const chosenLevel = this.#chooseLevel(level);
    return this.#write(key, {
      method: 'PUT',
      query: { level: chosenLevel, ttl_ms: ttlMs },
      etag,
      body: { value },
      kind: getWriteKind(chosenLevel, etag),
    });
  }

  /** Writes only if the key does not exist. */
  create(key: string, value: unknown, { ttlMs }: Pick<WriteOptions, 'ttlMs'> = {}): Promise<Answer> {
    return this.#write(key, {
      method: 'POST',
      query: { ttl_ms: ttlMs },
      body: { value },
      kind: 'idempotent-write',
    });
  }

  delete(key: string, { level, etag }: Omit<WriteOptions, 'ttlMs'> = {}): Promise<Answer> {
    const chosenLevel = this.#chooseLevel(level);
    return this.#write(key, {
      method: 'DELETE',
      query: { level: chosenLevel },
      etag,
      kind: getWriteKind(chosenLevel, etag),
    });
  }

  /**
   * Sends any other request to the first node that can be reached. It bypasses the cache.
   * @throws UnreachableError, UnansweredError
   */
  ask(method: string, path: string, body?: unknown): Promise<Answer> {
    return this.#retry(
      { method, path, body, headers: {} },
      this.#ring.addresses(),
      method === 'GET' ? 'read' : 'plain-write',
    );
  }

  /**
   * Watches keys: yields their current values, then all changes, until the client is closed. If a node stops,
   * the watch continues at another one. A slow reader misses versions in between, but gets the newest one.
   * @param after position from an earlier change
   * @throws WatchRefusedError; UnreachableError if no node can be reached within the timeout
   */
  watch<Value = unknown>(
    watched: Watched,
    { after }: { readonly after?: string | undefined } = {},
  ): AsyncGenerator<Change<Value>> {
    return watchKeys<Value>({
      watched,
      after,
      timeoutMs: this.#timeoutMs,
      firstNode: this.#watchCount++,
      addresses: () => {
        void this.#ring.refresh();
        return this.#ring.addresses();
      },
      open: (address, path) => this.#connections.open(address, path),
      isClosed: () => this.#connections.isClosed,
    });
  }

  /** Ends all watches and closes the connections. */
  close(): Promise<void> {
    return this.#connections.close();
  }

  get #timeoutMs(): number {
    return this.#options.timeoutMs ?? DEFAULT_TIMEOUT_MS;
  }

  #chooseLevel(level: Level | undefined): Level | undefined {
    return level ?? this.#options.level;
  }

  #openCache(options: CacheOptions): Cache {
    const cache = new Cache(options);
    const { coherence, prefix = '' } = options;
    if (coherence === 'invalidate' || coherence === 'update')
      void keepCacheCurrent(cache, {
        prefix,
        addresses: () => this.#ring.addresses(),
        open: (address, path) => this.#connections.open(address, path),
        isClosed: () => this.#connections.isClosed,
      });
    return cache;
  }

  #write(key: string, options: KeyRequest): Promise<Answer> {
    const write = () => this.#sendKeyRequest(key, options);
    return this.#cache?.write(key, write) ?? write();
  }

  async #sendKeyRequest(key: string, options: KeyRequest): Promise<Answer> {
    const { method, query, etag, cachedEtag, body, kind } = options;
    const parameters = new URLSearchParams();
    for (const [name, value] of Object.entries(query))
      if (value !== undefined) parameters.set(name, String(value));
    const path = `/kv/${encodeURIComponent(key)}${parameters.size === 0 ? '' : `?${parameters}`}`;
    const traceparent = this.#options.traceparent?.();
    const headers = {
      ...(traceparent === undefined ? {} : { traceparent }),
      ...(etag === undefined ? {} : { 'if-match': etag }),
      ...(cachedEtag === undefined ? {} : { 'if-none-match': cachedEtag }),
      ...(kind === 'idempotent-write'
        ? // A new key for each call: a node refuses a different write with the same key (status 422).
          { 'idempotency-key': randomUUID(), 'idempotency-repeated': 'false' }
        : {}),
    };
    const startedAt = performance.now();
    // At most a quarter of the timeout, since any node can pass the request on.
    const addresses = await this.#ring.addressesFor(key, this.#timeoutMs / 4);
    return this.#retry({ method, path, body, headers }, addresses, kind, startedAt);
  }

  /** Sends a request to one node after the other, until a result is final or the timeout is over. */
  async #retry(
    request: Omit<Attempt, 'address' | 'deadline'>,
    addresses: readonly string[],
    kind: RequestKind,
    startedAt = performance.now(),
  ): Promise<Answer> {
    const rules = RETRY_RULES[kind];
    const mayHedge = rules.unanswered.mayRepeat && addresses.length > 1;
    const deadline = startedAt + this.#timeoutMs;
    const halfway = (performance.now() + deadline) / 2;
    let headers = request.headers;
    let reported: { readonly result: AttemptResult; readonly rank: number } | undefined;
    for (let attempt = 0; ; attempt += 1) {
      const address = addresses[attempt % addresses.length] ?? '';
      const isFirstRound = attempt < addresses.length;
      const isHedged = mayHedge && isFirstRound && performance.now() < halfway;
      const attemptDeadline = isHedged ? Math.min(hedgeDeadline(), halfway) : deadline;
      const result = await this.#connections.send({
        ...request,
        headers,
        address,
        deadline: attemptDeadline,
      });
      const failure = findFailure(result);
      if (failure === undefined) return getAnswerOrThrow(result, addresses, kind);
      const { mayRepeat, rank } = rules[failure];
      if (reported === undefined || rank >= reported.rank) reported = { result, rank };
      if (result.kind === 'answered') this.#ring.markOutdated();
      else this.#ring.markUnresponsive(address);
      if (result.kind !== 'not-sent' && 'idempotency-key' in headers)
        headers = { ...headers, 'idempotency-repeated': 'true' };
      const isRoundOver = (attempt + 1) % addresses.length === 0;
      const isNobodyThere = isRoundOver && reported.result.kind === 'not-sent';
      if (!mayRepeat || isNobodyThere || isTooLateToRetry(deadline, attempt)) break;
      if (result.kind === 'answered' || isRoundOver) await backOff(attempt);
    }
    return getAnswerOrThrow(reported.result, addresses, kind);
  }
}

const ARCS_REQUEST = { method: 'GET', path: '/ring/arcs', headers: {}, body: undefined } as const;

/** Only writes through the consensus register of their key are applied once for their Idempotency-Key. */
function getWriteKind(level: Level | undefined, etag: string | undefined): RequestKind {
  return etag !== undefined || level === 'cas' ? 'idempotent-write' : 'plain-write';
}

function hedgeDeadline(): number {
  return performance.now() + HEDGE_AFTER_MS;
}

/** @throws UnreachableError, UnansweredError */
function getAnswerOrThrow(result: AttemptResult, addresses: readonly string[], kind: RequestKind): Answer {
  if (result.kind === 'answered') return result.answer;
  if (result.kind === 'not-sent') throw createUnreachableError(addresses, result.error);
  const writeNote = kind === 'read' ? '' : '; what was asked for may have happened';
  throw new UnansweredError(`no answer in time${writeNote}`, { cause: result.error });
}

function isTooLateToRetry(deadline: number, attempt: number): boolean {
  return performance.now() + maxBackoffMs(attempt) >= deadline;
}
