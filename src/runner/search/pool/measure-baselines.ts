/** Measures the baselines of a sweep in the process that then becomes its first worker, with its compiled code and snapshots. */

import type { Testcase, TestcaseText } from '../../open/testcase.ts';
import { type PoolOptions, PoolWorker } from './worker-pool.ts';

export interface BaselineJob {
  readonly search: 'baseline';
  /** An interrupted baseline saves its logs below this folder. */
  readonly outFolder?: string | undefined;
  /** No later run can use its snapshots. */
  readonly isAlone?: true;
}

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
  for (const { measureWith } of testcases)
    await measureWith?.((source) => worker.run(source)).catch((error: unknown) => {
      worker.close();
      options.signal?.throwIfAborted();
      throw error;
    });
  return worker.retire();
}
