import type { RequestCounters } from './updates.ts';

/** The request rates and latencies of one live node between two readings of its counters. */
export interface Rates {
  /** Reads and writes per second. */
  readonly reads: number;
  readonly writes: number;
  /** Latency percentiles in milliseconds; null if there were no requests. */
  readonly median: number | null;
  readonly p99: number | null;
}

/**
 * Computes rates from two readings of a node's cumulative counters, taken `seconds` apart.
 * @returns undefined if the counters decreased, which means that the node restarted
 */
export function computeRates(
  before: RequestCounters,
  after: RequestCounters,
  seconds: number,
): Rates | undefined {
  const [reads, writes] = [after.reads - before.reads, after.writes - before.writes];
  if (reads < 0 || writes < 0 || seconds <= 0) return undefined;
  const histogram = after.within.map(
    ([ms, count], bucket) => [ms, count - (before.within[bucket]?.[1] ?? 0)] as const,
  );
  return {
    reads: reads / seconds,
    writes: writes / seconds,
    median: findPercentile(histogram, 0.5),
    p99: findPercentile(histogram, 0.99),
  };
}

/**
 * Estimates a percentile as the upper bound of its histogram bucket. For the overflow bucket, it returns the
 * largest finite bound.
 */
function findPercentile(histogram: RequestCounters['within'], fraction: number): number | null {
  // The counts are cumulative, so the last bucket has the total.
  const total = histogram.at(-1)?.[1] ?? 0;
  if (total === 0) return null;
  const [upperBoundMs] = histogram.find(([, count]) => count >= total * fraction) ?? [];
  return upperBoundMs ?? histogram.at(-2)?.[0] ?? null;
}
