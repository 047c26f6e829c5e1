/** Conventions shared by the two sides of a distributed sweep: jobs, their results, and worker names. */
import type { Queue } from 'bullmq';
import type { Batch, BatchResult } from '../batch.ts';
import { countSeeds } from '../seed-range.ts';

/** The result for part of a batch of seeds, and how long it took. A job returns an array of these. */
export type PartialResult = readonly [result: BatchResult, durationMs: number];

/** Formats a worker's Redis connection name, such as `host-7/4711/8`, which ends in its process count. */
export function formatWorkerName(host: string, pid: number, processCount: number): string {
  return `${host.replaceAll(/[^\w.-]/g, '-')}/${pid}/${processCount}`;
}

/** Extracts the process count from a name made by `formatWorkerName`. */
export function parseProcessCount(name: string): number {
  return Number(/\/(\d+)$/.exec(name)?.[1] ?? 0);
}

/** Counts all jobs of a queue. Sweeps never delay or prioritize jobs, so no other states occur. */
export function countJobs(queue: Pick<Queue, 'getJobCountByTypes'>): Promise<number> {
  return queue.getJobCountByTypes('waiting', 'active', 'completed', 'failed');
}

/** Whether the results cover every seed of the batch exactly once. */
export function isWholeBatch(results: readonly PartialResult[], { testcase, from, to }: Batch): boolean {
  let nextSeed = from;
  for (const [result] of [...results].sort(([a], [b]) => a.from - b.from)) {
    if (result.testcase !== testcase || result.from !== nextSeed || countSeeds(result) < 1) return false;
    nextSeed = result.to + 1;
  }
  return nextSeed === to + 1;
}
