/** Collects and deletes what an interrupted or finished sweep has left in Redis. */
import type { Batch, BatchResult } from '../batch.ts';
import type { Broker } from './broker.ts';
import type { PartialResult } from './job.ts';
import { isWholeBatch } from './job.ts';
import { SweepRegistry } from './sweep-registry.ts';

const JOB_STATES = ['waiting', 'active', 'completed', 'failed'] as const;
/** Keys of a queue that BullMQ writes besides its jobs. */
const BULLMQ_KEYS = ['meta', 'stalled-check', 'events'];

/** Fetches the results that workers left in the queue of an interrupted sweep. @param id the name of the queue */
export async function fetchStoredResults(broker: Broker, id: string): Promise<readonly BatchResult[]> {
  const queue = broker.openQueue<Batch, readonly PartialResult[]>(id);
  const completedJobs = await queue.getCompleted();
  await queue.close();
  return completedJobs
    .filter(({ returnvalue, data }) => isWholeBatch(returnvalue, data))
    .flatMap(({ returnvalue }) => returnvalue.map(([result]) => result));
}

/** Deletes a sweep with its queue and all results in it. */
export async function deleteSweep(broker: Broker, id: string): Promise<void> {
  const queue = broker.openQueue(id);
  await queue.obliterate({ force: true });
  await queue.close();
  await new SweepRegistry(broker).remove(id);
}

/**
 * Deletes the keys that a worker wrote after its sweep had closed the queue. A queue that still holds results is left
 * alone.
 */
export async function deleteWorkerKeys(broker: Broker, id: string): Promise<void> {
  if (await new SweepRegistry(broker).has(id)) return;
  const queue = broker.openQueue(id);
  const jobs = await queue.getJobCountByTypes(...JOB_STATES);
  if (jobs === 0) await broker.redis.del(BULLMQ_KEYS.map((name) => queue.toKey(name)));
  await queue.close();
}
