import { Lru } from '../../lib/lru.ts';
import type { Key } from '../ids.ts';
import type { StoredRecord } from '../record.ts';
import type { Settings } from '../settings.ts';
import type { Tick } from '../time.ts';

/** A copy of the record that a quorum held; without a record if the quorum held none. */
export interface CachedCopy {
  readonly record: StoredRecord | undefined;
  /** When the replicas were asked. */
  readonly requestedAt: Tick;
  /** The first tick at which the copy must not be used any more. */
  readonly expiresAt: Tick;
  /** Whether the copy was prefetched and not read since. */
  prefetched: boolean;
}

/** More successors than copies are kept, because a successor is only two keys. */
const SUCCESSORS_PER_COPY = 4;
/** A copy that is read during the last quarter of its lifetime is renewed. */
const REFRESH_DIVISOR = 4;

/**
 * Predicts from the reads of clients which keys will be read next. A wrong prediction only costs messages and
 * memory.
 */
export class Prefetcher {
  readonly #settings: Settings;
  /** The key that was read after each key the last time. */
  readonly #successors: Lru<Key, Key>;
  #previousKey: Key | undefined;

  constructor(settings: Settings) {
    this.#settings = settings;
    const entries = SUCCESSORS_PER_COPY * settings.cacheEntries;
    this.#successors = new Lru({ entries, bytes: Number.POSITIVE_INFINITY });
  }

  /**
   * The keys to fetch because this one is read.
   * @param copy the copy that answers the read; undefined for a miss
   */
  keysToFetch(key: Key, copy: CachedCopy | undefined, now: Tick): readonly Key[] {
    const { cacheCoherence, cachePrefetch, prefetchDepth } = this.#settings;
    // With this coherence every read asks the replicas anyway.
    if (cacheCoherence === 'validate') return [];
    switch (cachePrefetch) {
      case 'sequential':
        return copy === undefined || copy.prefetched ? nextNumberedKeys(key, prefetchDepth) : [];
      case 'refresh-ahead':
        return copy !== undefined && expiresSoon(copy, now) ? [key] : [];
      case 'successors':
        return this.#followSuccessors(key, prefetchDepth);
      case 'warm-start':
      case 'none':
        return [];
    }
  }

  /** Learns the successor of the key that was read before, and follows the known successors of this one. */
  #followSuccessors(key: Key, depth: number): readonly Key[] {
    if (this.#previousKey !== undefined && this.#previousKey !== key)
      this.#successors.put(this.#previousKey, key, 0);
    this.#previousKey = key;
    const keys: Key[] = [];
    let next = this.#successors.use(key);
    while (next !== undefined && next !== key && keys.length < depth && !keys.includes(next)) {
      keys.push(next);
      next = this.#successors.peek(next);
    }
    return keys;
  }
}

/**
 * The next keys by number: `k10` after `k9`, and `page-008` after `page-007`; none for a key without a number
 * at its end.
 */
function nextNumberedKeys(key: Key, depth: number): readonly Key[] {
  const digits = /[0-9]{1,9}$/.exec(key)?.[0];
  if (digits === undefined) return [];
  const stem = key.slice(0, key.length - digits.length);
  return Array.from(
    { length: depth },
    (_, index) => `${stem}${String(Number(digits) + index + 1).padStart(digits.length, '0')}` as Key,
  );
}

function expiresSoon({ requestedAt, expiresAt }: CachedCopy, now: Tick): boolean {
  return (expiresAt - now) * REFRESH_DIVISOR < expiresAt - requestedAt;
}
