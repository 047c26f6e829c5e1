/** The main loop of a sweep's worker process, and the messages it exchanges with `WorkerPool`. */

import { runInMacrotask } from '../../../base/os/run-in-macrotask.ts';
import type { TestcaseText } from '../../open/testcase.ts';
import { type Batch, type BatchResult, BatchTally, type SeedOutcome } from './batch.ts';

export type WorkerRequest =
  | { readonly kind: 'prepare'; readonly testcases: readonly TestcaseText[]; readonly checksSetUp: boolean }
  | ({ readonly kind: 'run' } & Batch);

/** A batch may be reported in several `ran` messages, in seed order, each with how long its runs took. */
export type WorkerReport =
  | { readonly kind: 'ready' }
  /** The second run of a seed has begun, and gets a timeout of its own. */
  | { readonly kind: 'repeating' }
  /** A line for the user, such as why a program has no snapshot. */
  | { readonly kind: 'noted'; readonly text: string }
  | { readonly kind: 'ran'; readonly result: BatchResult; readonly durationMs: number };

/** The worker's end of the IPC channel. */
export interface WorkerChannel {
  readonly send: (report: WorkerReport) => void;
  readonly onRequest: (handle: (request: WorkerRequest) => void) => void;
}

export type RunSeed = (testcaseIndex: number, seed: number) => SeedOutcome;

/** How often a worker reports partial results, which bounds the work lost if it crashes. */
const REPORT_INTERVAL_MS = 250;

/**
 * Serves requests from the pool: one `prepare`, then any number of `run` requests.
 * @param prepare loads the testcases, and returns the function that runs them
 */
export function serveRequests(
  channel: WorkerChannel,
  prepare: (testcases: readonly TestcaseText[], checksSetUp: boolean) => RunSeed,
): void {
  let runSeed: RunSeed | undefined;
  channel.onRequest((request) => {
    if (request.kind === 'prepare') {
      runSeed = prepare(request.testcases, request.checksSetUp);
      channel.send({ kind: 'ready' });
      return;
    }
    if (runSeed === undefined) throw new Error('a worker got a batch before its testcases');
    void runBatch(request, runSeed, channel);
  });
}

/**
 * Runs a batch seed by seed, from `from` through `to`, reporting periodically. Yields to the event loop after
 * each report, so that the process can notice a disconnect.
 */
export async function runBatch(
  { testcase: testcaseIndex, from, to }: Batch,
  runSeed: RunSeed,
  channel: Pick<WorkerChannel, 'send'>,
): Promise<void> {
  /** Runs seeds until a report is due, sends it, and returns the next seed to run. */
  const runUntilReport = (firstSeed: number): number => {
    const tally = new BatchTally(testcaseIndex, firstSeed);
    const startedAt = performance.now();
    for (let seed = firstSeed; ; seed += 1) {
      tally.add(runSeed(testcaseIndex, seed));
      const durationMs = performance.now() - startedAt;
      if (seed < to && durationMs < REPORT_INTERVAL_MS) continue;
      channel.send({ kind: 'ran', result: tally.result(), durationMs });
      return seed + 1;
    }
  };
  let nextSeed = from;
  while (nextSeed <= to) {
    const firstSeed = nextSeed;
    nextSeed = await runInMacrotask(() => runUntilReport(firstSeed));
  }
}
