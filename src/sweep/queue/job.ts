/** What the machine of a sweep and its workers agree on about the jobs in Redis: results, and names of workers. */
import type { Batch, BatchResult } from '../batch.ts';
import { countSeeds } from '../seed-range.ts';

/** The result of a part of a batch, and the duration of its runs. */
export type PartialResult = readonly [result: BatchResult, millis: number];

/** Formats the name of a worker's connection, such as `host-7/4711/8`. It ends with the number of processes, for the sweep. */
export function formatWorkerName(host: string, pid: number, processes: number): string {
  return `${host.replaceAll(/[^\w.-]/g, '-')}/${pid}/${processes}`;
}

/** Parses the number of processes in a name of `formatWorkerName`. */
export function parseProcessCount(name: string): number {
  return Number(/\/(\d+)$/.exec(name)?.[1] ?? 0);
}

/** Whether the results hold every seed of the batch exactly once. */
export function isWholeBatch(results: readonly PartialResult[], { testcase, from, to }: Batch): boolean {
  let nextSeed = from;
  for (const [result] of [...results].sort(([a], [b]) => a.from - b.from)) {
    if (result.testcase !== testcase || result.from !== nextSeed || countSeeds(result) < 1) return false;
    nextSeed = result.to + 1;
  }
  return nextSeed === to + 1;
}
