import type { BatchSource } from './backlog.ts';
import type { Batch, BatchResult } from './batch.ts';
import { BatchTally, crashedOutcome } from './batch.ts';

/** Number of workers that a seed must crash in isolation to count as crashed. */
const MAX_CRASHES = 2;

/**
 * Finds the seed that crashes workers: the unreported seeds of a crashed worker are run again one at a time, until one
 * of them crashes its worker repeatedly.
 */
export class CrashIsolation {
  readonly #source: BatchSource;
  readonly #crashes = new Map<string, number>();

  constructor(source: BatchSource) {
    this.#source = source;
  }

  /**
   * Records that a worker crashed.
   * @param unreported the seeds that it had not reported
   * @param isolated whether this is a single seed, see `Assignment`
   * @returns the result of that seed once it counts as crashed
   */
  recordCrash(unreported: Batch, isolated: boolean, reason: string): BatchResult | undefined {
    const seed = `${unreported.testcase}/${unreported.from}`;
    const crashes = (this.#crashes.get(seed) ?? 0) + 1;
    if (isolated) this.#crashes.set(seed, crashes);
    if (!isolated || crashes < MAX_CRASHES) {
      this.#source.requeue(unreported);
      return undefined;
    }
    const tally = new BatchTally(unreported.testcase, unreported.from);
    tally.add(crashedOutcome(reason));
    return tally.result();
  }
}
