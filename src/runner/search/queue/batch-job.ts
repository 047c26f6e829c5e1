/** What the job of a sweep returns for its batch of seeds. */
import type { Batch, BatchResult } from '../sweep/batch.ts';
import { countSeeds } from '../sweep/seed-range.ts';

/** The result for part of a batch of seeds, and how long it took. A job returns an array of these. */
export type PartialResult = readonly [result: BatchResult, durationMs: number];

/** Whether the results cover every seed of the batch exactly once. */
export function isWholeBatch(results: readonly PartialResult[], { testcase, from, to }: Batch): boolean {
  let nextSeed = from;
  for (const [result] of [...results].sort(([a], [b]) => a.from - b.from)) {
    if (result.testcase !== testcase || result.from !== nextSeed || countSeeds(result) < 1) return false;
    nextSeed = result.to + 1;
  }
  return nextSeed === to + 1;
}
