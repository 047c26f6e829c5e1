import { median } from '../measure.ts';
import type { Contestant } from './contestant.ts';
import type { LoadProcess, Measurement } from './load-process.ts';

/** Medians of a closed loop over all rounds. `…OfBare` is the ratio to the bare server in the same round. */
export interface Rate {
  readonly name: string;
  readonly level: string;
  readonly verb: 'put' | 'get';
  readonly connections: number;
  readonly rate: number;
  readonly rateOfBare: number;
  readonly mean: number;
  readonly p50: number;
  readonly p99: number;
  readonly p99OfBare: number;
  readonly p999: number;
  /** Refused, failed or cut off. */
  readonly failures: number;
  /** Processor time of all its processes for one request. */
  readonly cpuMicros: number;
  readonly cpuOfBare: number;
  /** The same of the load generator. */
  readonly loadMicros: number;
}

export interface RatePlan {
  readonly connections: readonly number[];
  readonly rounds: number;
  readonly measuredMs: number;
}

const WARM_UP_MS = 300;

/**
 * Measures the bare server and all levels of a contestant in turn, each for a short while, so that other work of the machine
 * slows them alike. Yields a row for each verb, number of connections and level.
 */
export async function* measureRates(
  bare: Contestant,
  contestant: Contestant,
  load: LoadProcess,
  { connections: connectionCounts, rounds, measuredMs }: RatePlan,
): AsyncGenerator<Rate> {
  await load.fill(contestant);
  await load.warmUp(contestant);
  for (const connections of connectionCounts)
    for (const verb of ['put', 'get'] as const) {
      const plan = { verb, connections, warmUpMs: WARM_UP_MS, measuredMs };
      const bares: Measurement[] = [];
      const measurements = contestant.levels.map((): Measurement[] => []);
      for (let round = 0; round < rounds; round += 1) {
        bares.push(await load.measure(bare, { ...plan, protocol: 'orrery' }));
        for (const [index, [, protocol]] of contestant.levels.entries())
          measurements[index]?.push(await load.measure(contestant, { ...plan, protocol }));
      }
      for (const [index, [level]] of contestant.levels.entries())
        yield {
          name: contestant.name,
          level,
          verb,
          connections,
          ...summarize(measurements[index] ?? [], bares),
        };
    }
}

function summarize(measurements: readonly Measurement[], bares: readonly Measurement[]) {
  const getMedian = (figure: (measurement: Measurement) => number) => median(measurements.map(figure));
  const getMedianRatio = (figure: (measurement: Measurement) => number) =>
    median(
      measurements.map((measurement, round) => figure(measurement) / figure(bares[round] ?? measurement)),
    );
  return {
    rate: getMedian(({ rate }) => rate),
    rateOfBare: getMedianRatio(({ rate }) => rate),
    mean: getMedian(({ mean }) => mean),
    p50: getMedian(({ p50 }) => p50),
    p99: getMedian(({ p99 }) => p99),
    p99OfBare: getMedianRatio(({ p99 }) => p99),
    p999: getMedian(({ p999 }) => p999),
    failures: measurements.reduce((sum, { outcomes }) => sum + outcomes.failed + outcomes.refused, 0),
    cpuMicros: getMedian(({ cpuMicros }) => cpuMicros),
    cpuOfBare: getMedianRatio(({ cpuMicros }) => cpuMicros),
    loadMicros: getMedian(({ loadCpuMs, answered }) => (1_000 * loadCpuMs) / answered),
  };
}
