import type { RequestCounters } from './updates.ts';

/** The request rates and latencies of one live node between two readings of its counters. */
export interface Rates {
  /** Reads and writes per second. */
  readonly reads: number;
  readonly writes: number;
  /** Latency percentiles; null if there were no requests. */
  readonly medianMs: number | null;
  readonly p99Ms: number | null;
}

/**
 * Computes rates from two readings of a node's cumulative counters, taken `seconds` apart.
 * @returns undefined if no time has passed, or if the counters decreased because the node restarted
 */
export function computeRates(
  before: RequestCounters,
  after: RequestCounters,
  seconds: number,
): Rates | undefined {
  const [reads, writes] = [after.reads - before.reads, after.writes - before.writes];
  if (reads < 0 || writes < 0 || seconds <= 0) return undefined;
  // `within` is a cumulative histogram: each bucket counts the requests that took at most its bound.
  const buckets = after.within.map(([upperBoundMs, count], index) => {
    const [, countBefore = 0] = before.within[index] ?? [];
    return { upperBoundMs, count: count - countBefore };
  });
  const total = buckets.at(-1)?.count ?? 0;
  /** A percentile is estimated by the bound of its bucket, or the largest bound for the overflow bucket. */
  const findPercentile = (fraction: number): number | null => {
    if (total === 0) return null;
    return (
      buckets.find(({ count }) => count >= total * fraction)?.upperBoundMs ??
      buckets.at(-2)?.upperBoundMs ??
      null
    );
  };
  return {
    reads: reads / seconds,
    writes: writes / seconds,
    medianMs: findPercentile(0.5),
    p99Ms: findPercentile(0.99),
  };
}
