import { LAN, resolveSettings } from '../core/profiles.ts';
import type { Settings } from '../core/settings.ts';
import { ticks } from '../core/time.ts';
import type { Configuration } from './configuration.ts';
import { parseBytes } from './size-types.ts';

/** Ring tokens per unit of node weight. It must be the same on all nodes. */
export const TOKENS_PER_NODE = LAN.tokensPerNode;

/** The longest a read waits for a slow replica before it also asks a spare one. */
const MAX_HEDGE_DELAY_MS = 50;

/**
 * Translates a node's configuration into settings for the core state machine. They are based on the `lan`
 * profile, where one tick is one millisecond, and use majority quorums (R + W > N).
 *
 * A capacity limit turns anti-entropy off, because it would copy evicted records back.
 */
export function createCoreSettings(replicas: number, configuration: Configuration): Settings {
  const { operationTimeoutMs, cache, prefetch, cacheTtlMs, capacity, expectNodes } = configuration;
  const operationTimeoutTicks = ticks(operationTimeoutMs);
  const quorum = Math.floor(replicas / 2) + 1;
  // On a LAN replicas answer quickly, so a read asks only a quorum at first, and a spare replica after this
  // delay.
  const hedgeDelayMs = Math.min(MAX_HEDGE_DELAY_MS, Math.floor(operationTimeoutMs / 2));
  // A write may have to wait out a cache lease and still finish in time, so cap leases at 2/5 of the timeout.
  const leaseTicks = ticks(Math.min(LAN.leaseTicks, Math.floor((operationTimeoutMs * 2) / 5)));
  return resolveSettings({
    profile: 'lan',
    settings: {
      replicas,
      quorum,
      operationTimeoutTicks,
      readAsksAll: false,
      nextReplicaTicks: ticks(hedgeDelayMs),
      expectedOwners: expectNodes,
      cacheCoherence: cache,
      cachePrefetch: prefetch,
      cacheTtlTicks: ticks(cacheTtlMs),
      leaseTicks,
      ...(capacity === undefined ? {} : { ...parseCapacity(capacity), antiEntropyIntervalTicks: ticks(0) }),
    },
  });
}

/**
 * Parses a limit on entries, bytes or both: `1000`, `64MB` or `1000,64MB`. A limit that is not given is 0.
 */
function parseCapacity(text: string): Pick<Settings, 'capacityEntries' | 'capacityBytes'> {
  const limits = { capacityEntries: 0, capacityBytes: 0 };
  for (const part of text.split(',')) {
    const bytes = parseBytes(part);
    if (bytes === undefined) limits.capacityEntries = Number(part);
    else limits.capacityBytes = bytes;
  }
  return limits;
}
