/** Recovers and deletes what a sweep left in Redis. A sweep's ID is also the name of its queue. */
import type { Batch, BatchResult } from '../batch.ts';
import type { Broker } from './broker.ts';
import { countJobs, isWholeBatch, type PartialResult } from './job.ts';
import { SweepRegistry } from './sweep-registry.ts';

/** Bookkeeping keys that BullMQ creates for a queue, apart from its jobs. */
const BULLMQ_KEYS = ['meta', 'stalled-check', 'events'];

/** Fetches the complete results that workers left in the queue of an interrupted sweep. */
export async function fetchStoredResults(broker: Broker, sweepId: string): Promise<readonly BatchResult[]> {
  const queue = broker.openQueue<Batch, readonly PartialResult[]>(sweepId);
  const completedJobs = await queue.getCompleted();
  await queue.close();
  return completedJobs
    .filter(({ returnvalue, data }) => isWholeBatch(returnvalue, data))
    .flatMap(({ returnvalue }) => returnvalue.map(([result, _durationMs]) => result));
}

/** Deletes a sweep's queue, including any results, and its registry entry. */
export async function deleteSweep(broker: Broker, sweepId: string): Promise<void> {
  const queue = broker.openQueue(sweepId);
  await queue.obliterate({ force: true });
  await queue.close();
  await new SweepRegistry(broker).remove(sweepId);
}

/**
 * Called by a worker as it leaves a sweep: deletes the keys that it recreated after the sweep removed its
 * queue. No-op if the sweep is still registered, or if the queue still has jobs.
 */
export async function deleteWorkerKeys(broker: Broker, sweepId: string): Promise<void> {
  if (await new SweepRegistry(broker).has(sweepId)) return;
  const queue = broker.openQueue(sweepId);
  if ((await countJobs(queue)) === 0) await broker.redis.del(BULLMQ_KEYS.map((name) => queue.toKey(name)));
  await queue.close();
}
