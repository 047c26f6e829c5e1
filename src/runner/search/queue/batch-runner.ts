import type { TestcaseText } from '../../open/testcase.ts';
import type { Executor } from '../pool/serve-tasks.ts';
import { shareWorkers } from '../pool/share-workers.ts';
import type { PoolOptions } from '../pool/worker-pool.ts';
import type { Assignment, BatchSource } from '../sweep/backlog.ts';
import type { Batch } from '../sweep/batch.ts';
import { BatchFeeder, createBatchWorkers } from '../sweep/batch-feeder.ts';
import type { BatchWorker } from '../sweep/run-batch.ts';
import type { PartialResult } from './batch-job.ts';

/** Runs each job of a sweep in the next free process. */
export function createBatchJobRunner(
  testcases: readonly TestcaseText[],
  options: PoolOptions,
): Executor<{ readonly data: Batch }, readonly PartialResult[]> {
  const pool = createBatchWorkers(testcases, options);
  const withWorker = shareWorkers(pool);
  return {
    run: ({ data }) => withWorker((worker) => runWholeBatch(worker, data)),
    close: () => {
      for (const worker of pool) worker.close();
    },
  };
}

/** If the process crashes, the rest of the batch runs seed by seed. */
async function runWholeBatch(worker: BatchWorker, batch: Batch): Promise<readonly PartialResult[]> {
  const assignments: Assignment[] = [{ batch, isolated: false }];
  const source: BatchSource = {
    take: () => assignments.shift(),
    requeue: ({ testcase, from, to }) => {
      for (let seed = from; seed <= to; seed += 1)
        assignments.push({ batch: { testcase, from: seed, to: seed }, isolated: true });
    },
  };
  const results: PartialResult[] = [];
  // The process stays for the next batch.
  const borrowed: BatchWorker = { run: worker.run.bind(worker), close: () => {} };
  await new BatchFeeder(source, [borrowed], (...result) => results.push(result)).ended;
  return results;
}
