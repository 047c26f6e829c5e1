import type { Rates } from './request-rates.ts';

/**
 * The load of the cluster at one time: the sum of the rates, and the latencies of the slowest node. A figure is null
 * if no node has reported it.
 */
export interface LoadSample extends Readonly<Record<keyof Rates, number | null>> {
  /** Unix time in seconds. */
  readonly time: number;
}

/** Four minutes of history at one sample per second. */
const MAX_SAMPLES = 240;

/** Aggregates the rates of all nodes into a sample, and appends it. */
export function appendSample(
  samples: readonly LoadSample[],
  time: number,
  rates: readonly Rates[],
): readonly LoadSample[] {
  const aggregate = (column: keyof Rates, combine: (a: number, b: number) => number): number | null => {
    const figures = rates.flatMap((node) => node[column] ?? []);
    return figures.length === 0 ? null : figures.reduce(combine);
  };
  const sample = {
    time,
    reads: aggregate('reads', (a, b) => a + b),
    writes: aggregate('writes', (a, b) => a + b),
    medianMs: aggregate('medianMs', (a, b) => Math.max(a, b)),
    p99Ms: aggregate('p99Ms', (a, b) => Math.max(a, b)),
  };
  return [...samples, sample].slice(-MAX_SAMPLES);
}
