/** Measures the baselines of a sweep in the process that then becomes its first worker, with its compiled code and snapshots. */

import type { Baseline } from '../../../tester/plan/baseline.ts';
import type { BaselineJob } from '../../../tester/services/load/measured-testcase.ts';
import { createMeasurementError } from '../../../tester/services/load/measured-testcase.ts';
import type { Testcase, TestcaseText } from '../../open/testcase.ts';
import { LostWorkerError, type PoolOptions, PoolWorker } from './worker-pool.ts';

type BaselineOptions = Pick<PoolOptions, 'stderr' | 'signal'> & Pick<BaselineJob, 'outFolder'>;
type BaselineWorker<Task> = PoolWorker<TestcaseText | Task, unknown, never>;

/** For `grade`, it also plays the saved runs that come before a baseline. These are its other tasks. */
export function createBaselineWorker<Task = never>(options: BaselineOptions): BaselineWorker<Task> {
  const job: BaselineJob = { search: 'baseline', outFolder: options.outFolder };
  return new PoolWorker(job, { ...options, size: 1 }, new Set());
}

/** Returns the `predecessor` for a pool with the same options. It has no process if nothing had to be measured. */
export async function measureBaselines(
  testcases: readonly Testcase[],
  options: BaselineOptions = {},
  worker = createBaselineWorker(options),
): Promise<PoolOptions['predecessor']> {
  for (const { file, measureWith } of testcases)
    await measureWith?.((source) => worker.run(source) as Promise<Baseline>).catch((error: unknown) => {
      worker.close();
      options.signal?.throwIfAborted();
      throw error instanceof LostWorkerError ? createMeasurementError(file, error.message) : error;
    });
  return worker.retire();
}
