import type { Rates } from './request-rates.ts';

/** The load of the cluster at one time: the sum of the rates, and the latencies of the slowest node. */
export interface LoadSample extends Rates {
  /** Unix time in seconds. */
  readonly time: number;
}

/** Four minutes of history at one sample per second. */
const MAX_SAMPLES = 240;

/** Aggregates the rates of all nodes into a sample and appends it, unless there are no rates. */
export function appendSample(
  samples: readonly LoadSample[],
  time: number,
  rates: readonly Rates[],
): readonly LoadSample[] {
  if (rates.length === 0) return samples;
  const sum = (column: 'reads' | 'writes') => rates.reduce((total, node) => total + node[column], 0);
  const maxLatency = (column: 'medianMs' | 'p99Ms') => {
    const latencies = rates.flatMap((node) => node[column] ?? []);
    return latencies.length === 0 ? null : Math.max(...latencies);
  };
  const sample = {
    time,
    reads: sum('reads'),
    writes: sum('writes'),
    medianMs: maxLatency('medianMs'),
    p99Ms: maxLatency('p99Ms'),
  };
  return [...samples, sample].slice(-MAX_SAMPLES);
}
