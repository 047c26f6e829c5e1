import type { BatchSource } from './backlog.ts';
import { type Batch, type BatchResult, BatchTally, crashedOutcome } from './batch.ts';

/** A seed is reported as crashed once it has killed this many workers while running alone. */
const MAX_CRASHES = 2;

/**
 * Finds the seed that crashes a sweep's worker processes. The seeds that a crashed worker had not reported
 * are rerun one at a time, until one of them crashes its worker repeatedly.
 */
export class CrashIsolation {
  readonly #source: BatchSource;
  readonly #crashCounts = new Map<string, number>();

  constructor(source: BatchSource) {
    this.#source = source;
  }

  /**
   * Handles a worker crash, by requeueing its seeds or by giving up on the culprit.
   * @param unreported the seeds that the worker had not reported
   * @param isolated whether the worker was running a single suspect seed
   * @returns a crashed result for that seed, or `undefined` if the seeds were requeued
   */
  recordCrash(unreported: Batch, isolated: boolean, reason: string): BatchResult | undefined {
    const seedKey = `${unreported.testcase}/${unreported.from}`;
    const crashCount = (this.#crashCounts.get(seedKey) ?? 0) + 1;
    // A crash only counts against a seed that ran alone. In a larger batch, any seed could be the cause.
    if (isolated) this.#crashCounts.set(seedKey, crashCount);
    if (!isolated || crashCount < MAX_CRASHES) {
      this.#source.requeue(unreported);
      return undefined;
    }
    const tally = new BatchTally(unreported.testcase, unreported.from);
    tally.add(crashedOutcome(reason));
    return tally.result();
  }
}
