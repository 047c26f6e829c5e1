/** The side of `sweep --queue` that starts a sweep: it puts batches into Redis, and collects their results. */
import { randomBytes } from 'node:crypto';
import type { Executor } from '../../sweep/backlog.ts';
import type { Journal, JournalHeader, StoredJournal } from '../../sweep/journal.ts';
import type { Broker } from '../../sweep/queue/broker.ts';
import { QueueDispatcher } from '../../sweep/queue/dispatcher.ts';
import { deleteSweep, fetchStoredResults } from '../../sweep/queue/leftovers.ts';
import { identifyBuild } from './build.ts';
import type { ProgressPrinter } from './progress.ts';
import { readJournalIfValid } from './resume.ts';

/** Creates a unique name. Every start of a sweep gets a new queue, even when it is resumed. */
export function createQueueName(): string {
  return `sweep-${randomBytes(6).toString('hex')}`;
}

/** The name of the queue that the interrupted sweep in a folder used. */
export function readQueueName(folder: string): string | undefined {
  return readJournalIfValid(folder)?.header.queue;
}

/**
 * Moves results that workers finished after the interruption of a sweep from its queue into the journal, and deletes
 * that queue. Its remaining batches are queued again under another name.
 */
export async function fetchQueuedResults(
  broker: Broker,
  name: string,
  journal: Journal,
  previous: StoredJournal | undefined,
): Promise<StoredJournal | undefined> {
  const fetched = previous === undefined ? [] : await fetchStoredResults(broker, name);
  for (const result of fetched) journal.add(result);
  await deleteSweep(broker, name);
  return previous === undefined ? undefined : { ...previous, results: [...previous.results, ...fetched] };
}

/** Runs a sweep on the machines that take batches from its queue. */
export function createQueueExecutor(
  broker: Broker,
  { queue = '', testcases }: JournalHeader,
  { name, runTimeoutMs }: { readonly name: string; readonly runTimeoutMs: number },
  progress: ProgressPrinter,
): Executor {
  const sweep = { id: queue, name, build: identifyBuild(), testcases, runTimeoutMs, since: Date.now() };
  return (backlog, onResult) =>
    new QueueDispatcher(broker, sweep, backlog, onResult, (processes) => progress.updateWorkers(processes));
}
