import { randomUUID } from 'node:crypto';
import type { Level } from '../../base/model/operation.ts';
import { createAbortable } from './abortable.ts';
import type { Answer } from './answer.ts';
import { checkArguments, checkOptionNames, encodeArgument } from './arguments.ts';
import type { SendRepeatable } from './atomic-request.ts';
import { Cache, type CacheOptions, type CacheStats } from './cache.ts';
import { keepCacheCurrent } from './cache-updates.ts';
import { ClientLocks } from './client-locks.ts';
import { Connections } from './connections.ts';
import { findOutcome, RefusedError } from './errors.ts';
import type { Change } from './events.ts';
import type { ListEntry } from './key-page.ts';
import type { Lease } from './lease.ts';
import {
  type DeletePrefixAnswer,
  deleteKeys,
  formatQuery,
  type ListOptions,
  listKeys,
  type Query,
} from './list.ts';
import { type LockHolder, type LockOptions, observeLock } from './lock.ts';
import { type ClientOptions, checkOptions } from './options.ts';
import type { RequestKind } from './retry.ts';
import { RetryTurns } from './retry-turns.ts';
import { FAILOVER_AFTER_MS, RetryingSender } from './retrying-sender.ts';
import { RingMap } from './ring-map.ts';
import {
  sendTransaction,
  type Transaction,
  type TransactionRequest,
  type TransactOptions,
  transact,
} from './transaction.ts';
import { type Watched, type WatchOptions, watchKeys } from './watch.ts';

export type { Answer } from './answer.ts';
export type { ClientOptions } from './options.ts';

/** The response to `get`. `Value` is the type that the caller expects; it is not checked at runtime. */
export interface ReadAnswer<Value> extends Answer {
  /** May be undefined if the response came from something other than a node, such as a proxy. */
  readonly body:
    | { readonly found: true; readonly value: Value }
    | { readonly found?: false; readonly value?: undefined; readonly detail?: string }
    | undefined;
}

export interface ReadOptions {
  /** The consistency level. Defaults to the client's `level` option. */
  readonly level?: Level | undefined;
}

export interface WriteOptions extends ReadOptions {
  /** The value expires after this many milliseconds. By default it never does. */
  readonly ttlMs?: number | undefined;
  /** Keeps the expiry time of the value that is replaced. Excludes `ttlMs`, and uses level `cas`. */
  readonly keepTtl?: boolean | undefined;
  /** Makes the write succeed only if the current value has this ETag. `*` matches any existing value. Undefined is a `TypeError`. */
  readonly etag?: string | undefined;
}

interface KeyRequest {
  readonly method: string;
  readonly query: Query;
  readonly etag?: string | undefined;
  /** The ETag of the cached value, sent as If-None-Match. */
  readonly cachedEtag?: string | undefined;
  readonly body?: string;
  readonly kind: RequestKind;
}

/** These errors are results: the key is missing, exists, or has another value. */
const RESULT_STATUSES: readonly number[] = [404, 409, 412];
const DEFAULT_TIMEOUT_MS = 5_000;
const DEFAULT_CONNECTIONS_PER_NODE = 64;

/**
 * A client for an Orrery cluster. It sends each request over HTTP to the key's primary replica, if known, and
 * fails over to the other nodes. A request that may have reached a node is retried only if repeating it is
 * harmless.
 *
 * Methods resolve with the node's response if it is a success, 404, 409 or 412. They reject with `RefusedError` for
 * any other status, with `UnreachableError` if the request could not be sent, and with `UnansweredError` if it was
 * sent but not answered.
 */
export class Client {
  readonly #options: ClientOptions;
  readonly #connections: Connections;
  readonly #ring: RingMap;
  readonly #sender: RetryingSender;
  readonly #locks: ClientLocks;
  readonly #turns = new RetryTurns();
  readonly #cache: Cache | undefined;
  /** Counts watches, in order to spread them over the nodes round-robin. */
  #watchCount = 0;
  #closed: Promise<void> | undefined;

  /** Throws `OptionsError` if the options are invalid. */
  constructor(options: ClientOptions) {
    checkOptions(options);
    const { nodes, token, ca, connections = DEFAULT_CONNECTIONS_PER_NODE } = options;
    this.#options = options;
    checkOptionNames('Client', options);
    this.#locks = new ClientLocks(this.#sendRepeatable);
    this.#connections = new Connections({ nodes, token, ca, connections, onWarning: options.onWarning });
    this.#ring = new RingMap(
      options,
      (address, path) =>
        this.#connections.send({
          ...RING_MAP_REQUEST,
          path,
          address,
          deadline: performance.now() + FAILOVER_AFTER_MS,
        }),
      (address, clusterId) => this.#connections.guard?.meetCluster(address, clusterId) === true,
    );
    this.#sender = new RetryingSender(this.#connections, this.#ring, this.#timeoutMs);
    if (options.cache !== undefined) this.#cache = this.#openCache(options.cache);
  }

  /** Undefined if the cache is off. */
  get cacheStats(): CacheStats | undefined {
    return this.#cache?.stats;
  }

  /** Reads a key. The status is 404 if it does not exist. */
  async get<Value = unknown>(key: string, options: ReadOptions = {}): Promise<ReadAnswer<Value>> {
    const { level } = checkArguments('get', key, options);
    const effectiveLevel = this.#resolveLevel(level);
    const sendRead = (cachedEtag?: string) =>
      this.#sendKeyRequest(key, {
        method: 'GET',
        query: { level: effectiveLevel },
        cachedEtag,
        kind: 'read',
      });
    // Whoever has chosen a cache accepts its copies, unless a stronger level is named.
    const answer = await (this.#cache?.read(key, effectiveLevel ?? 'quorum', sendRead) ?? sendRead());
    return this.checkAnswer(answer, 'read') as ReadAnswer<Value>;
  }

  /** Creates or overwrites a key. `value` can be anything that is serializable as JSON. */
  async put(key: string, value: unknown, options: WriteOptions = {}): Promise<Answer> {
    const { level, ttlMs, keepTtl, etag } = checkArguments('put', key, options);
    const effectiveLevel = keepTtl === true ? 'cas' : this.#resolveLevel(level);
    return this.#write(key, {
      method: 'PUT',
      query: { level: effectiveLevel, ttl_ms: ttlMs, keep_ttl: keepTtl || undefined },
      etag,
      body: encodeArgument('the value of put', { value }),
      kind: getWriteKind(effectiveLevel, etag),
    });
  }

  /** Creates a key. The status is 409 if it already exists. */
  async create(key: string, value: unknown, options: Pick<WriteOptions, 'ttlMs'> = {}): Promise<Answer> {
    const { ttlMs } = checkArguments('create', key, options);
    return this.#write(key, {
      method: 'POST',
      query: { ttl_ms: ttlMs },
      body: encodeArgument('the value of create', { value }),
      kind: 'idempotent-write',
    });
  }

  /** Deletes a key. */
  async delete(key: string, options: Omit<WriteOptions, 'ttlMs' | 'keepTtl'> = {}): Promise<Answer> {
    const { level, etag } = checkArguments('delete', key, options);
    const effectiveLevel = this.#resolveLevel(level);
    return this.#write(key, {
      method: 'DELETE',
      query: { level: effectiveLevel },
      etag,
      kind: getWriteKind(effectiveLevel, etag),
    });
  }

  /** Deletes the keys with a prefix, one by one. A key that is written meanwhile may stay. */
  async deletePrefix(prefix: string, options: ReadOptions = {}): Promise<DeletePrefixAnswer> {
    const { level } = checkArguments('deletePrefix', prefix, options);
    const deletePage = (path: string) => this.#ask('DELETE', path).finally(() => this.#cache?.clear());
    return this.checkAnswer(
      await deleteKeys(deletePage, { prefix, level: this.#resolveLevel(level) }),
      'write',
    );
  }

  /**
   * Yields keys in order, and fetches pages as they are needed. The pages are not of one moment.
   * @throws ListRefusedError if a node refuses a page
   */
  list<Value = unknown>(options: ListOptions = {}): AsyncGenerator<ListEntry<Value>> {
    checkOptionNames('list', options);
    return listKeys((path) => this.#ask('GET', path), {
      ...options,
      level: this.#resolveLevel(options.level),
    });
  }

  /** Sends an arbitrary API request to the first reachable node, bypassing the cache. */
  async ask(method: string, path: string, body?: unknown): Promise<Answer> {
    return this.checkAnswer(await this.#ask(method, path, body), method === 'GET' ? 'read' : 'write');
  }

  /** Returns a response that is a result, and throws `RefusedError` for any other. */
  protected checkAnswer<Result extends Answer>(answer: Result, request: 'read' | 'write'): Result {
    if (answer.status < 400 || RESULT_STATUSES.includes(answer.status)) return answer;
    throw new RefusedError(answer, request === 'read' ? 'failed' : findOutcome(answer));
  }

  #ask(method: string, path: string, body?: unknown): Promise<Answer> {
    // Not awaited: this request uses the known nodes, and later ones benefit from the new map.
    this.#ring.refresh().catch(() => {});
    return this.#sender.send(
      { method, path, body: encodeArgument('the body of ask', body), headers: {} },
      this.#ring.addresses(),
      method === 'GET' ? 'read' : 'plain-write',
    );
  }

  /**
   * Watches a key or prefix: yields the current values and then every change, until the client is closed. If
   * a node goes away or is cut off, the watch resumes on another. A slow consumer skips intermediate versions but always
   * gets the latest.
   * @throws WatchRefusedError if a node rejects the watch
   * @throws UnreachableError if no node accepts the watch within the timeout, unless `wait` is set
   */
  watch<Value = unknown>(target: Watched, options: WatchOptions = {}): AsyncGenerator<Change<Value>> {
    return this.#watch('/watch', target, options);
  }

  /** Sends one transaction, which happens at most once. The status is 409 if one of its checks fails. */
  async txn(request: TransactionRequest): Promise<Answer> {
    return this.checkAnswer(await sendTransaction(this.#sendRepeatable, request), 'write');
  }

  /**
   * Runs `work` as a strict-serializable transaction, and again whenever a key that it has read changes before
   * it commits. So `work` should have no other effects. Keys of transactions are apart from those of `get`.
   * @throws AtomicError if it does not commit, or whatever `work` throws
   */
  async transact<Result>(
    work: (transaction: Transaction) => Result | Promise<Result>,
    options: TransactOptions = {},
  ): Promise<Result> {
    checkOptionNames('transact', options);
    return transact({ send: this.#sendRepeatable, turns: this.#turns }, work, options);
  }

  /** Like `watch`, for the keys of transactions. Changes come key by key, not as one for each transaction. */
  watchTxn<Value = unknown>(target: Watched, options: WatchOptions = {}): AsyncGenerator<Change<Value>> {
    return this.#watch('/txn/watch', target, options);
  }

  /**
   * Waits for a lock, and holds it while `work` runs. `work` must stop when the lease's signal is aborted.
   * @throws LockLostError if the lock was lost before `work` returned; AtomicError if it was not acquired
   */
  lock<Result>(
    name: string,
    work: (lease: Lease) => Result | Promise<Result>,
    options: LockOptions = {},
  ): Promise<Result> {
    return this.#locks.lock(name, work, options);
  }

  /** Waits until this client is the leader: it holds the lock `name` with `value`, until it releases or loses it. */
  campaign(name: string, value: unknown, options: LockOptions = {}): Promise<Lease> {
    return this.#locks.campaign(name, value, options);
  }

  /** Yields the holder of a lock, or undefined while it is free, and then each change, until the client is closed. */
  observe<Value = unknown>(name: string): AsyncGenerator<LockHolder<Value> | undefined> {
    return createAbortable((signal) =>
      observeLock<Value>(this.#sendRepeatable, name, () =>
        this.#watch('/txn/watch', { lock: name }, { signal }),
      ),
    );
  }

  readonly #sendRepeatable: SendRepeatable = async ({ routingKey, idempotencyKey, isRead, ...request }) => {
    const traceparent = this.#options.traceparent?.();
    const headers = {
      ...(traceparent !== undefined && { traceparent }),
      ...(idempotencyKey !== undefined && {
        'idempotency-key': idempotencyKey,
        'idempotency-repeated': 'false',
      }),
    };
    const startedAt = performance.now();
    const addresses = await this.#ring.addressesFor(routingKey, this.#timeoutMs / 4);
    return this.#sender.send(
      { body: undefined, ...request, headers },
      addresses,
      isRead ? 'read' : 'idempotent-write',
      startedAt,
    );
  };

  #watch<Value>(
    route: '/watch' | '/txn/watch',
    target: Watched | { readonly lock: string },
    options: WatchOptions,
  ): AsyncGenerator<Change<Value>> {
    const { after, onReached, wait, signal } = checkArguments(
      'watch',
      Object.values(target)[0] ?? '',
      options,
    );
    const firstNodeIndex = this.#watchCount++;
    const watch = (ended: AbortSignal) =>
      watchKeys<Value>({
        ended,
        target,
        route,
        after,
        onReached,
        wait,
        timeoutMs: this.#timeoutMs,
        firstNodeIndex,
        addresses: () => this.#ring.addressesForStream(),
        open: (address, path) => this.#connections.open(address, path, ended),
        isClosed: () => this.#connections.isClosed,
        mayNeedTls: () => this.#connections.mayNeedTls,
      });
    return createAbortable(watch, signal);
  }

  /**
   * Ends all watches and waits for locks, aborts the signals of leases, and closes the connections. A lock is
   * released once its callback has ended, which gets `timeoutMs` for that.
   */
  close(): Promise<void> {
    this.#closed ??= this.#locks.close(this.#timeoutMs).then(() => this.#connections.close());
    return this.#closed;
  }

  get #timeoutMs(): number {
    return this.#options.timeoutMs ?? DEFAULT_TIMEOUT_MS;
  }

  #resolveLevel(level: Level | undefined): Level | undefined {
    return level ?? this.#options.level;
  }

  #openCache(options: CacheOptions): Cache {
    const cache = new Cache(options);
    const { coherence, prefix = '' } = options;
    if (coherence === 'invalidate' || coherence === 'update')
      void keepCacheCurrent(cache, {
        prefix,
        addresses: () => this.#ring.addressesForStream(),
        open: (address, path) => this.#connections.open(address, path),
        isClosed: () => this.#connections.isClosed,
      });
    return cache;
  }

  async #write(key: string, request: KeyRequest): Promise<Answer> {
    const write = () => this.#sendKeyRequest(key, request);
    return this.checkAnswer(await (this.#cache?.write(key, write) ?? write()), 'write');
  }

  async #sendKeyRequest(key: string, request: KeyRequest): Promise<Answer> {
    const { method, query, etag, cachedEtag, body, kind } = request;
    const path = `/kv/${encodeURIComponent(key)}${formatQuery(query)}`;
    const traceparent = this.#options.traceparent?.();
    const headers: Record<string, string> = {};
    if (traceparent !== undefined) headers['traceparent'] = traceparent;
    if (etag !== undefined) headers['if-match'] = etag;
    if (cachedEtag !== undefined) headers['if-none-match'] = cachedEtag;
    if (kind === 'idempotent-write') {
      // Each call needs a fresh key, because a node rejects a different write under a used one (422).
      headers['idempotency-key'] = randomUUID();
      headers['idempotency-repeated'] = 'false';
    }
    const startedAt = performance.now();
    // Spend at most a quarter of the timeout on finding the primary, since any node can serve the request.
    const addresses = await this.#ring.addressesFor(key, this.#timeoutMs / 4);
    return this.#sender.send({ method, path, body, headers }, addresses, kind, startedAt);
  }
}

const RING_MAP_REQUEST = { method: 'GET', headers: {}, body: undefined } as const;

/** Only conditional and `cas` writes go through consensus, where an Idempotency-Key prevents repeats. */
function getWriteKind(level: Level | undefined, etag: string | undefined): RequestKind {
  return etag !== undefined || level === 'cas' ? 'idempotent-write' : 'plain-write';
}
