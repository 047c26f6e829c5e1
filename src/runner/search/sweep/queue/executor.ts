/** The coordinating side of `sweep --queue`: submits batches of seeds to Redis, and collects results. */
import { randomBytes } from 'node:crypto';
import { must } from '../../../../base/lib/assert.ts';
import type { Executor } from '../backlog.ts';
import type { Journal, JournalHeader, StoredJournal } from '../journal.ts';
import { readJournalIfValid } from '../resume.ts';
import type { Broker } from './broker.ts';
import { QueueDispatcher } from './dispatcher.ts';
import { deleteSweep, fetchStoredResults } from './leftovers.ts';
import type { QueuedSweep } from './sweep-registry.ts';

/** Creates a unique queue name. A resumed sweep gets a new queue too. */
export function createQueueName(): string {
  return `sweep-${randomBytes(6).toString('hex')}`;
}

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
  await deleteSweep(broker, queueName);
  return resumedJournal && { ...resumedJournal, results: [...resumedJournal.results, ...recovered] };
}

/** Creates an executor, which hands out a sweep's backlog (its pending batches) through the Redis queue. */
export function createQueueExecutor(
  broker: Broker,
  { queue }: JournalHeader,
  { name, runTimeoutMs, build, testcases }: Omit<QueuedSweep, 'id' | 'since'>,
  onWorkerCount: (count: number) => void,
): Executor {
  // Workers identify a sweep by the name of its queue. `name` is only for display.
  const id = must(queue, 'the name of the queue');
  const sweep = { id, name, build, testcases, runTimeoutMs, since: Date.now() };
  return (backlog, onResult) => new QueueDispatcher(broker, sweep, backlog, onResult, onWorkerCount);
}
