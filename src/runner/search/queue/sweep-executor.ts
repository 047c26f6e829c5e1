/** The coordinating side of `sweep --queue`: submits batches of seeds to Redis, and collects results. */
import { must } from '../../../base/lib/assert.ts';
import type { Executor } from '../sweep/backlog.ts';
import type { Batch, BatchResult } from '../sweep/batch.ts';
import type { Journal, JournalHeader, StoredJournal } from '../sweep/journal.ts';
import { readJournalIfValid } from '../sweep/resume.ts';
import { isWholeBatch, type PartialResult } from './batch-job.ts';
import type { Broker } from './broker.ts';
import { QueueDispatcher } from './dispatcher.ts';
import type { QueueListener } from './job-queue.ts';
import { type QueuedSweep, SearchRegistry } from './registry.ts';

/** Returns the queue name recorded in the folder's journal by a previous sweep, if any. */
export function readQueueName(folder: string): string | undefined {
  return readJournalIfValid(folder)?.header.queue;
}

/**
 * Cleans up after an interrupted sweep: copies the results that workers finished in the meantime from its
 * queue to the journal, then deletes the queue. Unfinished batches are requeued later, under the new name.
 * @param resumedJournal undefined if the sweep starts over, which discards the old results
 * @returns `resumedJournal` plus the recovered results
 */
export async function drainAndDeleteQueue(
  broker: Broker,
  queueName: string,
  journal: Journal,
  resumedJournal: StoredJournal | undefined,
): Promise<StoredJournal | undefined> {
  const recovered = resumedJournal === undefined ? [] : await fetchStoredResults(broker, queueName);
  for (const result of recovered) journal.add(result);
  await new SearchRegistry(broker).delete(queueName);
  return resumedJournal && { ...resumedJournal, results: [...resumedJournal.results, ...recovered] };
}

/** Fetches the complete results that workers left in the queue of an interrupted sweep. */
export async function fetchStoredResults(broker: Broker, queueName: string): Promise<readonly BatchResult[]> {
  const queue = broker.openQueue<Batch, readonly PartialResult[]>(queueName);
  const completedJobs = await queue.getCompleted();
  await queue.close();
  return completedJobs
    .filter(({ returnvalue, data }) => isWholeBatch(returnvalue, data))
    .flatMap(({ returnvalue }) => returnvalue.map(([result, _durationMs]) => result));
}

/** Creates an executor, which hands out a sweep's backlog (its pending batches) through the Redis queue. */
export function createQueueExecutor(
  broker: Broker,
  { queue }: JournalHeader,
  work: Omit<QueuedSweep, 'kind' | 'id' | 'since'>,
  listener: QueueListener,
): Executor {
  const id = must(queue, 'the name of the queue');
  const sweep: QueuedSweep = { ...work, kind: 'sweep', id, since: Date.now() };
  return (backlog, onResult) => new QueueDispatcher(broker, sweep, backlog, onResult, listener);
}
