import { majorityOf } from '../../base/lib/numbers.ts';
import type { Level } from '../../base/model/operation.ts';
import { RESERVED_PREFIX } from '../../base/model/reserved-keys.ts';
import { ticks } from '../../base/model/time.ts';
import { LAN, resolveSettings } from '../../store/node/profiles.ts';
import type { Settings } from '../../store/node/settings.ts';
import type { Configuration } from './configuration.ts';
import { getHeapShare } from './runtime/heap-size.ts';
import { parseBytes } from './size-types.ts';

/** Ring tokens per real node, all of which have weight 1. It must be the same on all nodes. */
export const TOKENS_PER_NODE = LAN.tokensPerNode;

/** The longest a read waits for a slow replica before it also asks a spare one. */
const MAX_HEDGE_DELAY_MS = 50;
/** A write may have to wait out a cache lease, and must still have most of its timeout left after that. */
const MAX_LEASE_PERCENT_OF_TIMEOUT = 40;
/** A transaction appends 15 entries, and each snapshot starts a log file. This many replay in a fraction of a second. */
const SNAPSHOT_AFTER_ENTRIES = 50_000;
/** In operation timeouts. A request that takes longer may meet the ballot floor, and need another round trip. */
const RETIRE_INTERVAL_TIMEOUTS = 5;
/** A listing reads the tombstones of about this time. A replica confirms up to 10 000 of them in a second. */
const CONFIRM_INTERVAL_MS = 50;

/** The level of a request that names none. */
export const DEFAULT_LEVEL: Level = 'linearizable';

/** A stale cache and eviction work only at `quorum`, so whoever has chosen one of them gets that level. */
export function getDefaultLevel({ cache, capacity }: Configuration): Level {
  const hasStaleCache = cache === 'ttl' || cache === 'invalidate' || cache === 'update';
  return hasStaleCache || capacity !== undefined ? 'quorum' : DEFAULT_LEVEL;
}

/**
 * Translates a node's configuration into settings for the core state machine. They are based on the `lan`
 * profile, where one tick is one millisecond, and use majority quorums (R + W > N).
 */
export function createCoreSettings(
  replicas: number,
  configuration: Configuration,
  maxMemoryBytes: number,
): Settings {
  const { operationTimeoutMs, cache, prefetch, cacheTtlMs, capacity } = configuration;
  const operationTimeoutTicks = ticks(operationTimeoutMs);
  const quorum = majorityOf(replicas);
  // On a LAN replicas answer quickly, so a read asks only a quorum at first, and the next replica after this.
  const nextReplicaTicks = ticks(Math.min(MAX_HEDGE_DELAY_MS, Math.floor(operationTimeoutMs / 2)));
  const maxLeaseMs = Math.floor((operationTimeoutMs * MAX_LEASE_PERCENT_OF_TIMEOUT) / 100);
  const heapBytes = Math.min(maxMemoryBytes, getHeapShare());
  const settings = resolveSettings({
    profile: 'lan',
    settings: {
      replicas,
      quorum,
      level: getDefaultLevel(configuration),
      operationTimeoutTicks,
      readAsksAll: false,
      queryAsksAll: false,
      snapshotAfterEntries: SNAPSHOT_AFTER_ENTRIES,
      nextReplicaTicks,
      retireIntervalTicks: ticks(RETIRE_INTERVAL_TIMEOUTS * operationTimeoutMs),
      confirmIntervalTicks: ticks(CONFIRM_INTERVAL_MS),
      maxClockSkewTicks: ticks(1_000 * configuration.maxClockSkewSeconds),
      evictAfterTicks: ticks(configuration.evictAfterMs),
      maxMemoryBytes,
      cacheCoherence: cache,
      cellPrefix: RESERVED_PREFIX,
      cachePrefetch: prefetch,
      cacheTtlTicks: ticks(cacheTtlMs),
      leaseTicks: ticks(Math.min(cacheTtlMs, maxLeaseMs)),
      ...(capacity === undefined ? {} : createCapacitySettings(capacity, heapBytes)),
    },
  });
  return {
    ...settings,
    cacheBytes: Math.min(settings.cacheBytes, getHeapShare()),
    ...(heapBytes < maxMemoryBytes && { maxHeapBytes: heapBytes }),
  };
}

function createCapacitySettings(capacity: string, heapBytes: number): Partial<Settings> {
  return {
    ...parseCapacity(capacity),
    // Hints cannot be evicted.
    hintBytes: Math.min(LAN.hintBytes, Math.floor(heapBytes / 8)),
    // A replica that does not see the reads of a key evicts it, and its floor then makes the key a miss.
    readAsksAll: true,
    queryAsksAll: true,
  };
}

/** Parses a limit on entries, bytes or both: `1000`, `64MB` or `1000,64MB`. In the result, 0 is no limit. */
function parseCapacity(text: string): Pick<Settings, 'capacityEntries' | 'capacityBytes'> {
  const limits = { capacityEntries: 0, capacityBytes: 0 };
  for (const part of text.split(',')) {
    const bytes = parseBytes(part);
    if (bytes === undefined) limits.capacityEntries = Number(part);
    else limits.capacityBytes = bytes;
  }
  return limits;
}
