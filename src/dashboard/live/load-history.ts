import type { Rates } from './request-rates.ts';

/** The load of the whole cluster at one point in time, as plotted on the live cluster page. */
export interface LoadSample {
  /** Unix time in seconds. */
  readonly time: number;
  /** Reads and writes per second. */
  readonly reads: number;
  readonly writes: number;
  /** Latency percentiles of the slowest node in milliseconds; null if there were no requests. */
  readonly median: number | null;
  readonly p99: number | null;
}

/** Four minutes of history at one sample per second. */
const MAX_SAMPLES = 240;

/**
 * Aggregates the per-node rates into a sample and appends it, keeping the last `MAX_SAMPLES`. Without rates,
 * it returns `samples` unchanged.
 */
export function appendSample(
  samples: readonly LoadSample[],
  time: number,
  rates: readonly Rates[],
): readonly LoadSample[] {
  if (rates.length === 0) return samples;
  const sum = (column: 'reads' | 'writes') => rates.reduce((total, node) => total + node[column], 0);
  const maxLatency = (column: 'median' | 'p99') => {
    const latencies = rates.flatMap((node) => node[column] ?? []);
    return latencies.length === 0 ? null : Math.max(...latencies);
  };
  const sample = {
    time,
    reads: sum('reads'),
    writes: sum('writes'),
    median: maxLatency('median'),
    p99: maxLatency('p99'),
  };
  return [...samples, sample].slice(-MAX_SAMPLES);
}
