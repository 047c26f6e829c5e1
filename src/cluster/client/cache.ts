import { stringifyDeep } from '../../base/lib/json.ts';
import { Lru } from '../../base/lib/lru.ts';
import type { Level } from '../../base/model/operation.ts';
import type { Coherence } from '../../store/node/cache/cache-settings.ts';
import type { Answer } from './answer.ts';
import type { Change } from './events.ts';

export interface CacheOptions {
  /**
   * How cached values are kept up to date. See `docs/store/client.md#cache` for what each mode guarantees.
   * - `ttl`: an entry is served until it is `ttlMs` old.
   * - `validate`: a node confirms the entry on every read.
   * - `invalidate`, `update`: a watch evicts or replaces an entry when its key changes.
   */
  readonly coherence: Exclude<Coherence, 'off' | 'lease'>;
  /**
   * How long an entry may be served without asking a node, measured from its request. Default: 2000.
   * `validate` ignores it and always asks.
   */
  readonly ttlMs?: number | undefined;
  /** The maximum number of entries. Beyond it, the least recently used are evicted. Default: 65,536. */
  readonly entries?: number | undefined;
  /** The maximum total size of the entries. Default: 64 MiB. */
  readonly bytes?: number | undefined;
  /** Only keys with this prefix are cached and, with `invalidate` and `update`, watched. */
  readonly prefix?: string | undefined;
}

/** Counters and current size of a client's cache. */
export interface CacheStats {
  /** Reads served from the cache without a request. */
  readonly hits: number;
  /** Reads for which a node confirmed that the cached value is still current (304). */
  readonly confirmed: number;
  readonly misses: number;
  readonly entries: number;
  readonly bytes: number;
}

interface CacheEntry {
  /** The response, with its body removed. */
  readonly answer: Answer;
  /** The body is stored serialized, so that each reader gets its own copy to mutate. */
  readonly bodyJson: string;
  /** When the request was sent, as `performance.now()`. */
  readonly requestedAt: number;
}

const DEFAULT_TTL_MS = 2_000;
const DEFAULT_MAX_ENTRIES = 65_536;
const DEFAULT_MAX_BYTES = 64 * 1024 * 1024;
/** The approximate size of an entry apart from its key and body. */
const OVERHEAD_BYTES = 256;

/**
 * The read cache of a `Client`: an LRU of responses by key. A fresh entry is served without a request. A
 * stale one is revalidated with its ETag, which saves transferring the value again.
 *
 * A response is not cached if the client learned anything else about the key while the read was in flight,
 * from another response, its own write or a watch. There is no telling which is newer, and a reader must
 * never see an older value after a newer one.
 */
export class Cache {
  readonly #options: CacheOptions;
  readonly #entries: Lru<string, CacheEntry>;
  /** A token per key, shared by its concurrent reads. Deleting it keeps them from caching their responses. */
  readonly #inFlightReads = new Map<string, symbol>();
  /** Entries requested before this time must be revalidated before use. If undefined, all entries must be. */
  #trustedSince: number | undefined;
  readonly #counts = { hits: 0, confirmed: 0, misses: 0 };

  constructor(options: CacheOptions) {
    const { coherence, entries = DEFAULT_MAX_ENTRIES, bytes = DEFAULT_MAX_BYTES } = options;
    this.#options = options;
    this.#entries = new Lru({ entries, bytes });
    // `ttl` has no watch to wait for. `validate` never trusts an entry, and the others do once their watch is
    // open.
    this.#trustedSince = coherence === 'ttl' ? 0 : undefined;
  }

  get stats(): CacheStats {
    return { ...this.#counts, entries: this.#entries.size, bytes: this.#entries.bytes };
  }

  /** Reads a key through the cache. `send` performs the request, and yields 304 if the ETag is current. */
  async read(key: string, level: Level, send: (etag?: string) => Promise<Answer>): Promise<Answer> {
    // A read at level `one` may be stale, so never cache it.
    if (level === 'one' || !key.startsWith(this.#options.prefix ?? '')) return send();
    const requestedAt = performance.now();
    const entry = this.#entries.use(key);
    // Stronger levels promise the newest value, so they always revalidate.
    if (entry !== undefined && level === 'quorum' && this.#isFresh(entry, requestedAt)) {
      this.#counts.hits += 1;
      return restoreAnswer(entry);
    }
    const readToken = this.#inFlightReads.getOrInsertComputed(key, () => Symbol(key));
    let newEntry: CacheEntry | undefined;
    try {
      const answer = await send(entry?.answer.etag);
      const isConfirmed = entry !== undefined && answer.status === 304;
      this.#counts[isConfirmed ? 'confirmed' : 'misses'] += 1;
      if (isConfirmed) {
        const { version, expires } = answer;
        newEntry = { ...entry, requestedAt, answer: { ...entry.answer, version, expires } };
        return restoreAnswer(newEntry);
      }
      newEntry = {
        answer: { ...answer, body: undefined },
        bodyJson: stringifyDeep(answer.body),
        requestedAt,
      };
      return answer;
    } finally {
      this.#finishRead(key, readToken, newEntry);
    }
  }

  /** Runs a write. Invalidates the key before and after, so that no overlapping read caches the old value. */
  async write<T>(key: string, sendWrite: () => Promise<T>): Promise<T> {
    this.#invalidate(key);
    try {
      return await sendWrite();
    } finally {
      this.#invalidate(key);
    }
  }

  /** Forgets all entries, and keeps the reads in flight from caching their responses. */
  clear(): void {
    this.#inFlightReads.clear();
    this.#entries.clear();
  }

  /** Called when a watch opens. Every change now reaches `applyChange`, so new entries can be trusted. */
  trust(): void {
    this.#trustedSince ??= performance.now();
  }

  /** Called when the watch ends. Changes may now be missed, so all entries need revalidation. */
  distrust(): void {
    this.#trustedSince = undefined;
  }

  /** Applies a change from the watch: updates the key's entry in `update` mode, and otherwise evicts it. */
  applyChange(change: Change): void {
    const { key, value, isDeleted, etag, version } = change;
    this.#inFlightReads.delete(key);
    const entry = this.#entries.peek(key);
    if (entry === undefined || entry.answer.etag === etag) return;
    // The watch may lag behind a read, so only a newer version may replace the entry.
    const isUpdate =
      this.#options.coherence === 'update' && !isDeleted && isNewerVersion(version, entry.answer.version);
    if (!isUpdate) return void this.#entries.delete(key);
    const { body } = restoreAnswer(entry);
    const bodyJson = stringifyDeep({ ...(body as object), value });
    // A watch event does not report the expiry.
    this.#store(key, { ...entry, answer: { ...entry.answer, etag, version, expires: undefined }, bodyJson });
  }

  #isFresh({ requestedAt }: CacheEntry, now: number): boolean {
    const { ttlMs = DEFAULT_TTL_MS } = this.#options;
    return this.#trustedSince !== undefined && requestedAt >= this.#trustedSince && now < requestedAt + ttlMs;
  }

  #finishRead(key: string, readToken: symbol, newEntry: CacheEntry | undefined): void {
    const isOnlyNews = this.#inFlightReads.get(key) === readToken;
    this.#inFlightReads.delete(key);
    // Only a value (200) or its absence (404) is cached. A failed request leaves the entry as it is.
    if (newEntry === undefined || (newEntry.answer.status !== 200 && newEntry.answer.status !== 404)) return;
    if (isOnlyNews) this.#store(key, newEntry);
    // Something else was learned about the key meanwhile. The entry survives only if this response agrees.
    else if (this.#entries.peek(key)?.answer.etag !== newEntry.answer.etag) this.#entries.delete(key);
  }

  #store(key: string, entry: CacheEntry): void {
    this.#entries.put(key, entry, OVERHEAD_BYTES + key.length + entry.bodyJson.length);
  }

  #invalidate(key: string): void {
    this.#inFlightReads.delete(key);
    this.#entries.delete(key);
  }
}

function restoreAnswer({ answer, bodyJson }: CacheEntry): Answer {
  return { ...answer, body: JSON.parse(bodyJson) as unknown };
}

/** Compares two versions by their leading counters. False if they tie or one is missing. */
function isNewerVersion(version: string | undefined, otherVersion: string | undefined): boolean {
  return Number.parseInt(version ?? '', 10) > Number.parseInt(otherVersion ?? '', 10);
}
