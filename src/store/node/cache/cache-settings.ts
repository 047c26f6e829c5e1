import type { Level } from '../../../base/model/operation.ts';
import { type Ticks, ticks } from '../../../base/model/time.ts';

/**
 * Settings for the read caches at coordinators, and for the size limit of replicas. A "copy" is a cached
 * record. The names are fields of scenario files; `store/simulated/settings-fields.ts` has the allowed ranges.
 */
export interface CacheSettings {
  /** How caches are kept coherent with the replicas. `off` disables caching. */
  readonly cacheCoherence: Coherence;
  /** The prefetch strategy. */
  readonly cachePrefetch: Prefetch;
  /** The maximum number of copies per coordinator. The least recently used are evicted. */
  readonly cacheEntries: number;
  /** The maximum total size of the copies per coordinator. */
  readonly cacheBytes: number;
  /** How long a copy may be used after it was requested. Ignored by coherence `validate` and `lease`. */
  readonly cacheTtlTicks: Ticks;
  /** The length of the leases that this node grants, and the longest that it uses one after requesting it. */
  readonly leaseTicks: Ticks;
  /** How much longer a replica waits for a lease to expire. Must cover the clock drift during one lease. */
  readonly leaseMarginTicks: Ticks;
  /** How many keys to prefetch per read. */
  readonly prefetchDepth: number;
  /** The maximum number of values per replica, or 0 for no limit. The least recently used are evicted. */
  readonly capacityEntries: number;
  /** The maximum total size of the keys and values per replica, or 0 for no limit. */
  readonly capacityBytes: number;
}

const MIB = 1024 * 1024;

/** The defaults for the testcases of the university course (profile `classic`). */
export const CLASSIC_CACHE: CacheSettings = {
  cacheCoherence: 'off',
  cachePrefetch: 'none',
  cacheEntries: 1_024,
  cacheBytes: MIB,
  cacheTtlTicks: ticks(20),
  leaseTicks: ticks(10),
  leaseMarginTicks: ticks(1),
  prefetchDepth: 2,
  capacityEntries: 0,
  capacityBytes: 0,
};

/** The defaults for live clusters (profile `lan`), where a tick is one millisecond. */
export const LAN_CACHE: CacheSettings = {
  cacheCoherence: 'off',
  cachePrefetch: 'none',
  cacheEntries: 65_536,
  cacheBytes: 64 * MIB,
  // Bounds how stale a cached read can be.
  cacheTtlTicks: ticks(2_000),
  // Less than half of operationTimeoutTicks, because a write may have to wait out the lease of an unreachable
  // coordinator and must still reach its quorum in time.
  leaseTicks: ticks(80),
  // Allows for clocks that run up to 5% fast or slow, which drift by up to 8.4 ms during an 80 ms lease.
  leaseMarginTicks: ticks(10),
  prefetchDepth: 4,
  capacityEntries: 0,
  capacityBytes: 0,
};

type LeaseSettings = Pick<CacheSettings, 'leaseTicks' | 'leaseMarginTicks'>;

/** What a grant means that states no length, as those of version 0.14.0. */
export const UNSTATED_LEASE: LeaseSettings = { leaseTicks: ticks(80), leaseMarginTicks: ticks(10) };

/** Returns how long a replica waits for a lease that it has granted. */
export function getLeaseWaitTicks({ leaseTicks, leaseMarginTicks }: LeaseSettings): Ticks {
  return ticks(leaseTicks + leaseMarginTicks);
}

/** Returns the margin for a lease of another length. Clocks drift in proportion to it. */
export function scaleLeaseMargin({ leaseTicks, leaseMarginTicks }: LeaseSettings, otherTicks: Ticks): Ticks {
  return ticks(Math.ceil((leaseMarginTicks * otherTicks) / leaseTicks));
}

/**
 * How caches follow changes to the records. See docs/store/consistency.md#caches for the guarantees.
 *
 * - `ttl`: copies just expire.
 * - `validate`: every read checks the version with the replicas.
 * - `invalidate`: replicas tell caches to drop a changed record.
 * - `update`: replicas send caches the new record.
 * - `lease`: like `invalidate`, but replicas wait until the old copies are gone.
 */
export type Coherence = 'off' | 'ttl' | 'validate' | 'invalidate' | 'update' | 'lease';

/**
 * Which keys a coordinator fetches ahead of time.
 *
 * - `sequential`: the next keys by numeric suffix.
 * - `refresh-ahead`: a key that is read shortly before its copy expires.
 * - `successors`: the keys that were read after this key last time.
 * - `warm-start`: another node's recently read keys, once after startup.
 */
type Prefetch = 'none' | 'sequential' | 'refresh-ahead' | 'successors' | 'warm-start';

/** Returns whether replicas track which coordinators have a copy. */
export function tracksCopies(coherence: Coherence): boolean {
  return coherence === 'invalidate' || coherence === 'update' || coherence === 'lease';
}

/**
 * Returns whether the cache may answer a read at this level. Levels above `quorum` need a coherence mode that
 * is never stale. Level `one` is already cheap, and bypasses the cache.
 */
export function canServe(coherence: Coherence, level: Level): boolean {
  if (coherence === 'off' || level === 'one') return false;
  return level === 'quorum' || coherence === 'validate' || coherence === 'lease';
}

/** Whether replicas are limited in size, and so evict values. */
export function hasCapacity({ capacityEntries, capacityBytes }: CacheSettings): boolean {
  return capacityEntries + capacityBytes > 0;
}
