import type { Level } from '../operation.ts';
import type { Ticks } from '../time.ts';
import { ticks } from '../time.ts';

/** Settings of caches at coordinators. */
export interface CacheSettings {
  /** How copies at coordinators are kept coherent with the replicas; `off` disables them. */
  readonly cacheCoherence: Coherence;
  /** Which keys a coordinator reads before a client asks for them. */
  readonly cachePrefetch: Prefetch;
  /**
   * Maximum number of copies at a coordinator, and their size in bytes. The least recently used copies are
   * evicted.
   */
  readonly cacheEntries: number;
  readonly cacheBytes: number;
  /**
   * How long a copy may be used, counted from its request. Coherence `validate` checks every copy, and `lease`
   * uses `leaseTicks`.
   */
  readonly cacheTtlTicks: Ticks;
  /**
   * How long a copy with coherence `lease` may be used, counted from its request by the clock of the
   * coordinator.
   */
  readonly leaseTicks: Ticks;
  /**
   * A replica waits this much longer for a lease, by its own clock: the greatest drift between two clocks
   * during a lease.
   */
  readonly leaseMarginTicks: Ticks;
  /** How many keys are fetched in addition to the one that is read. */
  readonly prefetchDepth: number;
  /**
   * Maximum number of values at a replica, and of bytes of keys and values. The least recently used values are
   * evicted. 0: no limit.
   */
  readonly capacityEntries: number;
  readonly capacityBytes: number;
}

/** For the profile `classic`, if a testcase enables caches there. */
export const CLASSIC_CACHE: CacheSettings = {
  cacheCoherence: 'off',
  cachePrefetch: 'none',
  cacheEntries: 1_024,
  cacheBytes: 1_048_576,
  cacheTtlTicks: ticks(20),
  leaseTicks: ticks(10),
  leaseMarginTicks: ticks(1),
  prefetchDepth: 2,
  capacityEntries: 0,
  capacityBytes: 0,
};

/** For the profile `lan`. The comments name the range that scenario files accept. */
export const LAN_CACHE: CacheSettings = {
  cacheCoherence: 'off',
  cachePrefetch: 'none',
  // Copies, 1 … 10 000 000.
  cacheEntries: 65_536,
  // Bytes of keys and values, 1 … 2^40.
  cacheBytes: 67_108_864,
  // ms, 1 … 600 000: the greatest age of a stale read.
  cacheTtlTicks: ticks(2_000),
  // ms, 10 … 60 000, less than half of operationTimeoutTicks: a write may have to wait this long for a
  // coordinator that was cut off, and still needs its quorum in time.
  leaseTicks: ticks(80),
  // ms: an eighth of a lease, for clocks that run up to 5 % fast or slow: 2 · 5 % / (1 − 5 %) of 80 ms are 8.4
  // ms.
  leaseMarginTicks: ticks(10),
  // Keys, 1 … 64.
  prefetchDepth: 4,
  // Values, 0 … 10 000 000, and bytes, 0 … 2^40.
  capacityEntries: 0,
  capacityBytes: 0,
};

/** How copies at coordinators follow changes of the records. docs/consistency.md says what each choice promises. */
export type Coherence = 'off' | 'ttl' | 'validate' | 'invalidate' | 'update' | 'lease';

/** Which keys a coordinator reads before a client asks for them. */
type Prefetch = 'none' | 'sequential' | 'refresh-ahead' | 'successors' | 'warm-start';

/** Whether replicas remember which coordinators have a copy. */
export function tracksCopies(coherence: Coherence): boolean {
  return coherence === 'invalidate' || coherence === 'update' || coherence === 'lease';
}

/**
 * Whether a copy may answer a read of this level. Reads above `quorum` are only answered from copies that are
 * never stale. Reads of level `one` gain nothing from a cache.
 */
export function canServe(coherence: Coherence, level: Level): boolean {
  if (coherence === 'off' || level === 'one') return false;
  return level === 'quorum' || coherence === 'validate' || coherence === 'lease';
}
