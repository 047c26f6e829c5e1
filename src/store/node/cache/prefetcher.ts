import { Lru } from '../../../base/lib/lru.ts';
import type { Key } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { Settings } from '../settings.ts';

/** An entry of the coordinator's cache. `record` is undefined if the key was found not to exist. */
export interface CachedCopy {
  readonly record: StoredRecord | undefined;
  /** When the replicas were asked. */
  readonly requestedAt: Tick;
  /** The first tick at which the entry is no longer valid. */
  readonly expiresAt: Tick;
  /** Whether the entry was prefetched and has not been read yet. */
  isUnreadPrefetch: boolean;
  /** The `CapacityLimit.generation` in which the replicas last heard of the key. */
  readonly generation?: number | undefined;
}

/** The successor table may be this many times larger than the cache, because its entries are small. */
const SUCCESSORS_PER_COPY = 4;
/** With `refresh-ahead`, an entry that is read in the last quarter of its lifetime is fetched again. */
const REFRESH_DIVISOR = 4;

/**
 * Predicts which keys clients will read next, so that `Cache` can fetch them early. `cachePrefetch` selects
 * the strategy. A wrong prediction only costs messages and memory.
 */
export class Prefetcher {
  readonly #settings: Settings;
  /** For each key, the key that was most recently read right after it. */
  readonly #successors: Lru<Key, Key>;
  #previousKey: Key | undefined;

  constructor(settings: Settings) {
    this.#settings = settings;
    const entries = SUCCESSORS_PER_COPY * settings.cacheEntries;
    this.#successors = new Lru({ entries, bytes: Number.POSITIVE_INFINITY });
  }

  /**
   * Returns the keys to prefetch in response to a read of `key`.
   * @param copy the cache entry that answers the read, or undefined on a miss
   */
  keysToFetch(key: Key, copy: CachedCopy | undefined, now: Tick): readonly Key[] {
    const { cacheCoherence, cachePrefetch, prefetchDepth } = this.#settings;
    // With `validate`, every read contacts the replicas anyway.
    if (cacheCoherence === 'validate') return [];
    switch (cachePrefetch) {
      case 'sequential':
        // Read ahead on a miss, and whenever a prefetched key is read, which shows that the guess was right.
        return copy === undefined || copy.isUnreadPrefetch ? nextNumberedKeys(key, prefetchDepth) : [];
      case 'refresh-ahead':
        return copy !== undefined && expiresSoon(copy, now) ? [key] : [];
      case 'successors':
        return this.#followSuccessors(key, prefetchDepth);
      case 'warm-start':
      case 'none':
        return [];
    }
  }

  /** Records `key` as the successor of the previous read, and returns the chain of its known successors. */
  #followSuccessors(key: Key, depth: number): readonly Key[] {
    // The table is limited only by its number of entries, so each counts as 0 bytes.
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
 * Returns the next `depth` keys by numeric suffix, such as `k10` after `k9` or `page-008` after `page-007`.
 * Returns none if the key does not end in a digit.
 */
function nextNumberedKeys(key: Key, depth: number): readonly Key[] {
  // At most nine digits, so that the arithmetic stays exact. Earlier digits count as part of the stem.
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
