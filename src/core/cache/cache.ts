import { Lru } from '../../lib/lru.ts';
import type { Effects } from '../effect.ts';
import type { Key, NodeId, RequestId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { Operation } from '../operation.ts';
import type { StoredRecord } from '../record.ts';
import { isExpired } from '../record.ts';
import { replyToClient, toReadResult } from '../replication/client-reply.ts';
import { findQuorum } from '../replication/key-quorum.ts';
import { targetIncarnations } from '../replication/target-incarnations.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import type { Tick, Ticks } from '../time.ts';
import { addTicks } from '../time.ts';
import { timer } from '../timer.ts';
import { compareVersion } from '../version.ts';
import type { QueryResult } from './cache-query.ts';
import { CacheQuery } from './cache-query.ts';
import { canServe, tracksCopies } from './cache-settings.ts';
import type { CachedCopy } from './prefetcher.ts';
import { Prefetcher } from './prefetcher.ts';

/** A query for a copy may take this fraction (1/4) of the operation timeout. After that a normal read begins. */
const TIMEOUT_DIVISOR = 4;
/** Memory for a copy besides its key and value. */
const COPY_OVERHEAD_BYTES = 64;
/** Maximum of keys that one node recommends to another one that has just started. */
const MAX_HOT_KEYS = 64;
/** Maximum of concurrent prefetches. */
const MAX_PREFETCHES = 64;

export interface CacheParts {
  readonly id: NodeId;
  readonly incarnation: number;
  readonly settings: Settings;
  readonly view: RingView;
  /** Reads a key without the cache. */
  readonly read: (request: RequestId, operation: Operation, now: Tick, effects: Effects) => void;
}

/**
 * The copies that one node keeps as a coordinator. A read is answered from a valid copy, or the replicas are
 * asked for one. If they do not agree in time, the read continues like any other.
 */
export class Cache {
  readonly #parts: CacheParts;
  readonly #copies: Lru<Key, CachedCopy>;
  readonly #queries = new Map<RequestId, CacheQuery>();
  readonly #prefetcher: Prefetcher;
  /** Prefetches have negative request numbers, from −2 down. */
  #prefetchNumber = -1;
  #isWarmedUp = false;

  constructor(parts: CacheParts) {
    const { cacheCoherence, cacheEntries, cacheBytes, cachePrefetch } = parts.settings;
    this.#parts = parts;
    this.#copies = new Lru({ entries: cacheEntries, bytes: cacheBytes });
    this.#prefetcher = new Prefetcher(parts.settings);
    this.#isWarmedUp = cachePrefetch !== 'warm-start' || cacheCoherence === 'validate';
  }

  /** Number of copies, including expired ones. */
  get size(): number {
    return this.#copies.size;
  }

  /**
   * Answers a read from a copy, or asks the replicas for one.
   * @returns false if a read of this level must not use the cache
   */
  read(request: RequestId, operation: Operation, now: Tick, effects: Effects): boolean {
    const { settings } = this.#parts;
    const { key } = operation;
    if (!canServe(settings.cacheCoherence, operation.level ?? settings.level)) return false;
    const copy = this.#copies.use(key);
    const isHit = copy !== undefined && now < copy.expiresAt && !isExpired(copy.record, now);
    const keysToPrefetch = this.#prefetcher.keysToFetch(key, isHit ? copy : undefined, now);
    if (isHit) this.#replyFromCopy(request, operation, copy, effects);
    else if (!this.#queryReplicas(request, key, operation, now, effects)) return false;
    for (const next of keysToPrefetch) this.#prefetch(next, next === key, now, effects);
    if (!this.#isWarmedUp) this.#requestHotKeys(effects);
    return true;
  }

  /** Called before this node writes the key, so that its clients do not read the value from before their write. */
  writeStarted(key: Key): void {
    this.#copies.delete(key);
    for (const query of this.#queries.values()) if (query.key === key) query.isOutdated = true;
  }

  /** A replica replies to a query for a copy. */
  lent(from: NodeId, message: Extract<Message, { kind: 'lent' }>, now: Tick, effects: Effects): void {
    const query = this.#queries.get(message.queryNumber);
    if (query === undefined || message.incarnation !== this.#parts.incarnation) return;
    const found = query.addReply(from, message);
    // An expired value needs a normal read, which writes its tombstone to the replicas.
    const hasExpired = isExpired(found?.record, now);
    if (found !== undefined && !hasExpired) this.#finish(query, found, effects);
    else if (hasExpired || query.isOver((replica) => this.#parts.view.isSuspected(replica)))
      this.#readNormally(query, now, effects);
  }

  /** A replica has stored a newer version; with coherence `update` it sends the record too. */
  revoke(from: NodeId, message: Extract<Message, { kind: 'revoke' }>, effects: Effects): void {
    const { key, version, record } = message;
    for (const query of this.#queries.values()) if (query.key === key) query.isOutdated = true;
    const copy = this.#copies.peek(key);
    const isOlder =
      copy !== undefined && (copy.record === undefined || compareVersion(copy.record.version, version) < 0);
    if (isOlder && record !== undefined) this.#put(key, { ...copy, record }, effects);
    else if (isOlder) this.#copies.delete(key);
    if (this.#parts.settings.cacheCoherence === 'lease')
      effects.send(from, { kind: 'revoked', key, version });
  }

  /** Sends the keys that clients of this node read most recently. */
  sendHotKeys(to: NodeId, effects: Effects): void {
    effects.send(to, { kind: 'hot-keys', keys: this.#copies.newest(MAX_HOT_KEYS) });
  }

  prefetchAll(keys: readonly Key[], now: Tick, effects: Effects): void {
    for (const key of keys) this.#prefetch(key, false, now, effects);
  }

  /** The replicas have not replied in time. */
  expire(request: RequestId, now: Tick, effects: Effects): void {
    const query = this.#queries.get(request);
    if (query !== undefined) this.#readNormally(query, now, effects);
  }

  /** The ring has changed, so keys may have other replicas. */
  ringChanged(now: Tick, effects: Effects): void {
    this.#copies.clear();
    for (const query of [...this.#queries.values()]) this.#readNormally(query, now, effects);
  }

  #replyFromCopy(request: RequestId, operation: Operation, copy: CachedCopy, effects: Effects): void {
    copy.prefetched = false;
    const { record } = copy;
    replyToClient(
      { request, operation, replicas: [], cached: true },
      toReadResult(record),
      record?.version,
      effects,
    );
  }

  #finish(query: CacheQuery, { record, mayBeCached }: QueryResult, effects: Effects): void {
    const { number, operation, quorumOfKey } = query;
    this.#queries.delete(number);
    effects.cancelTimer(timer('operation', number));
    const { cacheCoherence } = this.#parts.settings;
    if (mayBeCached || (!tracksCopies(cacheCoherence) && !query.isOutdated))
      this.#keepCopy(query, record, effects);
    if (operation === undefined) return;
    const { replicas } = quorumOfKey;
    replyToClient({ request: number, operation, replicas }, toReadResult(record), record?.version, effects);
  }

  #keepCopy(
    { key, requestedAt, operation }: CacheQuery,
    record: StoredRecord | undefined,
    effects: Effects,
  ): void {
    const { cacheCoherence, cacheTtlTicks, leaseTicks } = this.#parts.settings;
    const cachedVersion = this.#copies.peek(key)?.record?.version;
    if (
      cachedVersion !== undefined &&
      (record === undefined || compareVersion(record.version, cachedVersion) < 0)
    )
      return;
    const lifetime =
      cacheCoherence === 'lease' ? leaseTicks : cacheCoherence === 'validate' ? 0 : cacheTtlTicks;
    const prefetched = operation === undefined;
    this.#put(
      key,
      { record, requestedAt, expiresAt: addTicks(requestedAt, lifetime as Ticks), prefetched },
      effects,
    );
    effects.note({ kind: 'copy-kept', key, prefetched });
  }

  #put(key: Key, copy: CachedCopy, effects: Effects): void {
    const bytes = COPY_OVERHEAD_BYTES + key.length + (copy.record?.value?.length ?? 0);
    for (const evicted of this.#copies.put(key, copy, bytes))
      effects.note({ kind: 'copy-evicted', key: evicted });
  }

  /** @param isRefresh also fetch the key if its copy is still valid */
  #prefetch(key: Key, isRefresh: boolean, now: Tick, effects: Effects): void {
    const copy = this.#copies.peek(key);
    if (!isRefresh && copy !== undefined && now < copy.expiresAt) return;
    const openPrefetches = [...this.#queries.values()].filter(({ operation }) => operation === undefined);
    if (openPrefetches.length >= MAX_PREFETCHES || openPrefetches.some((query) => query.key === key)) return;
    this.#prefetchNumber -= 1;
    this.#queryReplicas(this.#prefetchNumber as RequestId, key, undefined, now, effects);
  }

  #queryReplicas(
    number: RequestId,
    key: Key,
    operation: Operation | undefined,
    now: Tick,
    effects: Effects,
  ): boolean {
    const { view, settings, incarnation } = this.#parts;
    const quorumOfKey = findQuorum(view, key, 'majority');
    if (quorumOfKey.isImpossible) return false;
    const cachedRecord = this.#copies.peek(key)?.record;
    this.#queries.set(
      number,
      new CacheQuery({ number, key, requestedAt: now, quorumOfKey, operation, cachedRecord }),
    );
    effects.setTimer(
      timer('operation', number),
      Math.ceil(settings.operationTimeoutTicks / TIMEOUT_DIVISOR) as Ticks,
    );
    const message: Message = {
      kind: 'borrow',
      queryNumber: number,
      incarnation,
      key,
      ...(operation === undefined ? {} : { isRead: true }),
      ...(cachedRecord === undefined ? {} : { known: cachedRecord.version }),
      ...targetIncarnations(quorumOfKey.replicas, view, settings),
    };
    for (const replica of quorumOfKey.replicas) effects.send(replica, message);
    return true;
  }

  #readNormally({ number, operation }: CacheQuery, now: Tick, effects: Effects): void {
    this.#queries.delete(number);
    effects.cancelTimer(timer('operation', number));
    if (operation !== undefined) this.#parts.read(number, operation, now, effects);
  }

  /** Asks another member for its most recently read keys: the one with the next higher identity that is up. */
  #requestHotKeys(effects: Effects): void {
    const { id, view } = this.#parts;
    const presentMembers = view.others.filter((node) => view.isPresentMember(node));
    const peer = presentMembers.find((node) => node > id) ?? presentMembers[0];
    if (peer === undefined) return;
    this.#isWarmedUp = true;
    effects.send(peer, { kind: 'hot-keys-wanted' });
  }
}
