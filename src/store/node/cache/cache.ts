import { Lru } from '../../../base/lib/lru.ts';
import type { Key, NodeId, RequestId } from '../../../base/model/ids.ts';
import type { Operation } from '../../../base/model/operation.ts';
import { isExpired, type StoredRecord } from '../../../base/model/record.ts';
import { addTicks, type Tick, type Ticks } from '../../../base/model/time.ts';
import { compareVersion } from '../../../base/model/version.ts';
import type { WallClock } from '../clock/wall-clock.ts';
import { replyToClient, toReadResult } from '../core/coordinator/client-reply.ts';
import { createTimerId } from '../core/timer.ts';
import type { Effects } from '../effect.ts';
import type { BorrowReply, Message } from '../message.ts';
import { targetIncarnations } from '../replication/target-incarnations.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { CacheQuery, type QueryResult } from './cache-query.ts';
import { canServe, tracksCopies } from './cache-settings.ts';
import type { CapacityLimit } from './capacity-limit.ts';
import { type CachedCopy, Prefetcher } from './prefetcher.ts';

/** A cache query times out after a quarter of the operation timeout, which leaves time for a normal read. */
const TIMEOUT_DIVISOR = 4;
/** The estimated memory per cached record, excluding its key and value. */
const COPY_OVERHEAD_BYTES = 64;
/** The maximum number of recently read keys to send to a node that is warming up its cache. */
const MAX_HOT_KEYS = 64;
/** The maximum number of prefetches in flight. */
const MAX_PREFETCHES = 64;

/** The dependencies of a `Cache`. */
export interface CacheParts {
  readonly id: NodeId;
  readonly incarnation: number;
  readonly settings: Settings;
  readonly view: RingView;
  readonly wallClock: WallClock;
  readonly capacity: Pick<CapacityLimit, 'generation'> | undefined;
  /** Starts a normal read that bypasses the cache. */
  readonly readUncached: (request: RequestId, operation: Operation, now: Tick) => void;
}

/**
 * A coordinator's LRU cache of records ("copies"). `CopyDirectory` is the replica side.
 *
 * 1. A read that finds an unexpired copy is answered without contacting any replica.
 * 2. On a miss, the cache sends `borrow` to the key's replicas. If a majority returns the same version, that
 *    version answers the read and is cached.
 * 3. If the replicas disagree or time out, the read falls back to the normal protocol, which repairs them.
 * 4. Depending on `cacheCoherence` (`Coherence` lists the modes), replicas send `revoke` after a change.
 *
 * Invariant: every copy fetched this way is a version that a majority stored.
 */
export class Cache {
  /** Since startup. Reads at a level that bypasses the cache are neither hits nor misses. */
  readonly counts = { hits: 0, misses: 0, prefetches: 0 };
  readonly #parts: CacheParts;
  readonly #copies: Lru<Key, CachedCopy>;
  readonly #queries = new Map<RequestId, CacheQuery>();
  readonly #prefetcher: Prefetcher;
  /** Prefetches use negative request IDs, counting down from -2. `TIMERS.leases` uses -1. */
  #lastPrefetchId = -1;
  /** True while the `warm-start` strategy has yet to ask a peer for its hot keys. */
  #needsHotKeys: boolean;

  constructor(parts: CacheParts) {
    const { cacheCoherence, cacheEntries, cacheBytes, cachePrefetch } = parts.settings;
    this.#parts = parts;
    this.#copies = new Lru({ entries: cacheEntries, bytes: cacheBytes });
    this.#prefetcher = new Prefetcher(parts.settings);
    // With `validate`, every read contacts the replicas anyway, so warming up would gain nothing.
    this.#needsHotKeys = cachePrefetch === 'warm-start' && cacheCoherence !== 'validate';
  }

  isHandling(request: RequestId): boolean {
    return this.#queries.has(request);
  }

  /** The number of cached records, including expired ones. */
  get size(): number {
    return this.#copies.size;
  }

  /** With `validate`, each copy is usable, since the replicas are asked about it. */
  countUsableCopies(now: Tick): number {
    if (this.#parts.settings.cacheCoherence === 'validate') return this.size;
    return this.#copies.newest(this.size).filter((key) => this.#isFresh(this.#copies.peek(key), now)).length;
  }

  #isFresh(copy: CachedCopy | undefined, now: Tick): copy is CachedCopy {
    const date = this.#parts.wallClock.readUnconfirmed(now);
    return copy !== undefined && now < copy.expiresAt && !isExpired(copy.record, date);
  }

  /**
   * Answers a read from the cache, or starts a query to the replicas. Returns false if the caller must do a
   * normal read instead, because of the consistency level or for lack of replicas.
   */
  read(request: RequestId, operation: Operation, now: Tick, effects: Effects): boolean {
    const { settings } = this.#parts;
    const { key } = operation;
    if (!canServe(settings.cacheCoherence, operation.level ?? settings.level)) return false;
    const copy = this.#copies.use(key);
    const isHit = this.#isFresh(copy, now);
    this.counts[isHit ? 'hits' : 'misses'] += 1;
    const keysToPrefetch = this.#prefetcher.keysToFetch(key, isHit ? copy : undefined, now);
    if (isHit) this.#replyFromCopy(request, operation, copy, effects);
    else if (!this.#queryReplicas(request, key, operation, now, effects)) return false;
    // The replicas would evict a key that is only read from copies. They count a refresh as a use.
    if (isHit && copy.generation !== this.#parts.capacity?.generation)
      this.#prefetch(key, now, effects, { refresh: true });
    for (const keyToPrefetch of keysToPrefetch)
      this.#prefetch(keyToPrefetch, now, effects, { refresh: keyToPrefetch === key });
    if (this.#needsHotKeys) this.#requestHotKeys(effects);
    return true;
  }

  /** Invalidates a key that this node is about to write, so that its clients read their own writes. */
  onWriteStarted(key: Key): void {
    this.#copies.delete(key);
    this.#markQueriesOutdated(key);
  }

  /** Handles a replica's reply to `borrow`. Its `queryNumber` is the request ID of the query. */
  onLent(from: NodeId, message: BorrowReply, now: Tick, effects: Effects): void {
    const query = this.#queries.get(message.queryNumber);
    // Request IDs restart with each boot, so a reply to an earlier incarnation could match a new query.
    if (query === undefined || message.incarnation !== this.#parts.incarnation) return;
    const result = query.addReply(from, message);
    // An expired value needs a normal read, which writes its tombstone to the replicas.
    const hasExpired = isExpired(result?.record, this.#parts.wallClock.readUnconfirmed(now));
    if (result !== undefined && !hasExpired) this.#finishQuery(query, result, effects);
    else if (hasExpired || query.hasAllReplies((replica) => this.#parts.view.isSuspected(replica)))
      this.#fallBackToNormalRead(query, now, effects);
  }

  /** Handles a replica's notice of a newer version: drops the copy, or replaces it with the record sent. */
  onRevoke(from: NodeId, message: Extract<Message, { kind: 'revoke' }>, effects: Effects): void {
    const { key, version, record } = message;
    this.#markQueriesOutdated(key);
    const copy = this.#copies.peek(key);
    const isOlder =
      copy !== undefined && (copy.record === undefined || compareVersion(copy.record.version, version) < 0);
    if (isOlder && record !== undefined) this.#put(key, { ...copy, record }, effects);
    else if (isOlder) this.#copies.delete(key);
    // Only leases need a confirmation, because the replica delays its replies until it has one.
    if (this.#parts.settings.cacheCoherence === 'lease')
      effects.send(from, { kind: 'revoked', key, version });
  }

  /** Sends the keys that clients of this node read most recently. */
  sendHotKeys(to: NodeId, effects: Effects): void {
    effects.send(to, { kind: 'hot-keys', keys: this.#copies.newest(MAX_HOT_KEYS) });
  }

  /** Prefetches the hot keys that a peer has sent. */
  prefetchAll(keys: readonly Key[], now: Tick, effects: Effects): void {
    for (const key of keys) this.#prefetch(key, now, effects, { refresh: false });
  }

  cancel(request: RequestId): void {
    this.#queries.delete(request);
  }

  /** Called when a query times out. Falls back to a normal read. */
  onQueryTimeout(request: RequestId, now: Tick, effects: Effects): void {
    const query = this.#queries.get(request);
    if (query !== undefined) this.#fallBackToNormalRead(query, now, effects);
  }

  /** Empties the cache, because the new replicas do not know about its copies and would not revoke them. */
  onRingChanged(now: Tick, effects: Effects): void {
    this.#copies.clear();
    for (const query of [...this.#queries.values()]) this.#fallBackToNormalRead(query, now, effects);
  }

  #replyFromCopy(request: RequestId, operation: Operation, copy: CachedCopy, effects: Effects): void {
    copy.isUnreadPrefetch = false;
    const { record } = copy;
    replyToClient(
      { request, operation, replicas: [], cached: true },
      toReadResult(record),
      record?.version,
      effects,
    );
  }

  #markQueriesOutdated(key: Key): void {
    for (const query of this.#queries.values()) if (query.key === key) query.isOutdated = true;
  }

  #removeQuery(request: RequestId, effects: Effects): void {
    this.#queries.delete(request);
    effects.cancelTimer(createTimerId('operation', request));
  }

  #finishQuery(query: CacheQuery, { record, mayBeCached }: QueryResult, effects: Effects): void {
    const { request, operation, keyQuorum } = query;
    this.#removeQuery(request, effects);
    const { cacheCoherence } = this.#parts.settings;
    // `mayBeCached` requires a quorum that will report the next change. With `ttl` and `validate`, replicas
    // never report changes, so it is enough that no change was seen during the query.
    if (mayBeCached || (!tracksCopies(cacheCoherence) && !query.isOutdated))
      this.#keepCopy(query, record, effects);
    if (operation === undefined) return;
    const { replicas } = keyQuorum;
    replyToClient({ request, operation, replicas }, toReadResult(record), record?.version, effects);
  }

  /** Caches the result of a query, unless a newer version is already cached. */
  #keepCopy(query: CacheQuery, record: StoredRecord | undefined, effects: Effects): void {
    const { key, requestedAt, isPrefetch: isUnreadPrefetch } = query;
    const cachedVersion = this.#copies.peek(key)?.record?.version;
    if (
      cachedVersion !== undefined &&
      (record === undefined || compareVersion(record.version, cachedVersion) < 0)
    )
      return;
    const lifetime = getCopyLifetime(this.#parts.settings, query.grantedTicks);
    // The lifetime counts from the request, so the copy expires here before the replicas consider it expired.
    const generation = this.#parts.capacity?.generation;
    const copy = {
      record,
      requestedAt,
      expiresAt: addTicks(requestedAt, lifetime),
      isUnreadPrefetch,
      generation,
    };
    this.#put(key, copy, effects);
    effects.note({ kind: 'copy-kept', key, prefetched: isUnreadPrefetch });
  }

  #put(key: Key, copy: CachedCopy, effects: Effects): void {
    const bytes = COPY_OVERHEAD_BYTES + key.length + (copy.record?.value?.length ?? 0);
    for (const evictedKey of this.#copies.put(key, copy, bytes))
      effects.note({ kind: 'copy-evicted', key: evictedKey });
  }

  /** Fetches a key in the background. With `refresh`, it does so even if there is a valid copy. */
  #prefetch(key: Key, now: Tick, effects: Effects, { refresh }: { readonly refresh: boolean }): void {
    const copy = this.#copies.peek(key);
    if (!refresh && copy !== undefined && now < copy.expiresAt) return;
    const openPrefetches = [...this.#queries.values()].filter((query) => query.isPrefetch);
    if (openPrefetches.length >= MAX_PREFETCHES || openPrefetches.some((query) => query.key === key)) return;
    this.#lastPrefetchId -= 1;
    this.counts.prefetches += 1;
    this.#queryReplicas(this.#lastPrefetchId as RequestId, key, /* operation */ undefined, now, effects);
  }

  /**
   * Sends `borrow` to the key's replicas. Returns false if there are too few for a majority.
   * @param operation the client's read, or undefined for a prefetch
   */
  #queryReplicas(
    request: RequestId,
    key: Key,
    operation: Operation | undefined,
    now: Tick,
    effects: Effects,
  ): boolean {
    const { view, settings, incarnation } = this.#parts;
    const keyQuorum = view.getQuorum(key, 'majority');
    if (keyQuorum.isImpossible) return false;
    const cachedRecord = this.#copies.peek(key)?.record;
    const query = new CacheQuery({ request, key, requestedAt: now, keyQuorum, operation, cachedRecord });
    this.#queries.set(request, query);
    const timeout = Math.ceil(settings.operationTimeoutTicks / TIMEOUT_DIVISOR) as Ticks;
    effects.setTimer(createTimerId('operation', request), timeout);
    const message: Message = {
      kind: 'borrow',
      queryNumber: request,
      incarnation,
      key,
      ...(operation === undefined ? {} : { isRead: true }),
      ...(cachedRecord === undefined ? {} : { known: cachedRecord.version }),
      ...targetIncarnations(keyQuorum.replicas, view, settings),
    };
    for (const replica of keyQuorum.replicas) effects.send(replica, message);
    return true;
  }

  #fallBackToNormalRead({ request, operation }: CacheQuery, now: Tick, effects: Effects): void {
    this.#removeQuery(request, effects);
    if (operation !== undefined) this.#parts.readUncached(request, operation, now);
  }

  /** Asks the next live member by ID for its most recently read keys, in order to warm up the cache. */
  #requestHotKeys(effects: Effects): void {
    const { id, view } = this.#parts;
    const presentMembers = view.others.filter((node) => view.isLiveMember(node));
    const peer = presentMembers.find((node) => node > id) ?? presentMembers[0];
    if (peer === undefined) return;
    this.#needsHotKeys = false;
    effects.send(peer, { kind: 'hot-keys-wanted' });
  }
}

function getCopyLifetime(
  { cacheCoherence, cacheTtlTicks, leaseTicks }: Settings,
  grantedTicks: Ticks,
): Ticks {
  // With `validate`, a copy is never used without asking the replicas.
  if (cacheCoherence === 'validate') return 0 as Ticks;
  return cacheCoherence === 'lease' ? (Math.min(leaseTicks, grantedTicks) as Ticks) : cacheTtlTicks;
}
