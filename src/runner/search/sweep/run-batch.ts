import { runInMacrotask } from '../../../base/os/run-in-macrotask.ts';
import type { Executor } from '../pool/serve-tasks.ts';
import { type Batch, type BatchResult, BatchTally, type SeedOutcome } from './batch.ts';

/** A batch may be reported in several `ran` messages, in seed order, each with how long its runs took. */
export type BatchProgress =
  /** The second run of a seed has begun, and gets a timeout of its own. */
  | { readonly kind: 'repeating' }
  | { readonly kind: 'ran'; readonly result: BatchResult; readonly durationMs: number };

export type BatchWorker = Executor<Batch, void, BatchProgress>;

/** @param onRepeat called before a second run of the seed */
export type RunSeed = (testcaseIndex: number, seed: number, onRepeat?: () => void) => SeedOutcome;

/** How often a worker reports partial results, which bounds the work lost if it crashes. */
const REPORT_INTERVAL_MS = 250;

/** Returns a worker that runs its batches in this thread. */
export function createBatchRunner(runSeed: RunSeed): BatchWorker {
  return { run: (batch, onProgress = () => {}) => runBatch(batch, runSeed, onProgress), close: () => {} };
}

/**
 * Runs a batch seed by seed, from `from` through `to`, reporting periodically. Yields to the event loop after
 * each report, so that the process can notice a disconnect.
 */
async function runBatch(
  { testcase: testcaseIndex, from, to }: Batch,
  runSeed: RunSeed,
  onProgress: (progress: BatchProgress) => void,
): Promise<void> {
  /** Runs seeds until a report is due, sends it, and returns the next seed to run. */
  const runUntilReport = (firstSeed: number): number => {
    const tally = new BatchTally(testcaseIndex, firstSeed);
    const startedAt = performance.now();
    for (let seed = firstSeed; ; seed += 1) {
      tally.add(runSeed(testcaseIndex, seed, () => onProgress({ kind: 'repeating' })));
      const durationMs = performance.now() - startedAt;
      if (seed < to && durationMs < REPORT_INTERVAL_MS) continue;
      onProgress({ kind: 'ran', result: tally.result(), durationMs });
      return seed + 1;
    }
  };
  let nextSeed = from;
  while (nextSeed <= to) {
    const firstSeed = nextSeed;
    nextSeed = await runInMacrotask(() => runUntilReport(firstSeed));
  }
}
