/** Measures the baselines of a sweep in the process that then becomes its first worker, with its compiled code and snapshots. */

import type { Baseline } from '../../sim/scenario/baseline.ts';
import { createMeasurementError } from '../open/measured-testcase.ts';
import type { Testcase, TestcaseText } from '../open/testcase.ts';
import { LostWorkerError, type PoolOptions, PoolWorker } from '../search/pool/worker-pool.ts';

export interface BaselineJob {
  readonly search: 'baseline';
}

/** Returns the `predecessor` for a pool with the same options. It has no process if nothing had to be measured. */
export async function measureBaselines(
  testcases: readonly Testcase[],
  options: Pick<PoolOptions, 'stderr' | 'signal'> = {},
): Promise<PoolOptions['predecessor']> {
  const job: BaselineJob = { search: 'baseline' };
  const worker = new PoolWorker<TestcaseText, Baseline, never>(job, { ...options, size: 1 }, new Set());
  for (const { file, measureWith } of testcases)
    await measureWith?.((source) => worker.run(source)).catch((error: unknown) => {
      worker.close();
      options.signal?.throwIfAborted();
      throw error instanceof LostWorkerError ? createMeasurementError(file, error.message) : error;
    });
  return worker.retire();
}
