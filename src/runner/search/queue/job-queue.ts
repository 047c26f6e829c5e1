/**
 * The search's end of its queue. A result arrives as an event of BullMQ, without polling. A periodic refresh makes up
 * for what a restart of Redis may lose: the entry in the registry, jobs and events.
 *
 * The only lease is BullMQ's lock on a job. The search, not the workers, looks for locks that have expired, so an
 * active job means a live worker even if there is no second one.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Queue, QueueEvents, QueueEventsListener, Worker } from 'bullmq';
import type { Broker } from './broker.ts';
import { type QueuedSearch, SearchRegistry } from './registry.ts';
import { parseProcessCount } from './worker-name.ts';

export interface QueueListener {
  /** Gets a line for the user, about a worker that stays out or is lost. */
  readonly onNote: (text: string) => void;
  /** Called periodically with the number of connected worker processes. */
  readonly onProcessCount: (count: number) => void;
  /** Called when a worker is seen to hold a job. */
  readonly onActivity?: () => void;
}

/** What a worker publishes if it stays out of a search. */
export interface RefusalEvent {
  readonly eventName: 'refused';
  readonly worker: string;
  readonly reason: string;
}

interface PendingJob<Data, Result> extends PromiseWithResolvers<Result | undefined> {
  readonly data: Data;
  /** The worker that held it at the last refresh. */
  worker?: string | undefined;
}

const REFRESH_INTERVAL_MS = 500;
/** Time limit for cleanup, since Redis may be unreachable. */
const CLEANUP_TIMEOUT_MS = 2_000;
/** Events contain results, which may be large. */
const MAX_EVENTS = 1_000;

export class JobQueue<Data, Result> {
  readonly #search: QueuedSearch;
  readonly #listener: QueueListener;
  readonly #registry: SearchRegistry;
  readonly #queue: Queue;
  readonly #events: QueueEvents;
  /** Takes no jobs. */
  readonly #stallChecker: Worker;
  readonly #pending = new Map<string, PendingJob<Data, Result>>();
  readonly #aborter = new AbortController();
  readonly #refreshing: Promise<void>;
  #jobCount = 0;

  /** @param maxStalledCount how often a job goes to another worker before it fails */
  constructor(broker: Broker, search: QueuedSearch, maxStalledCount: number, listener: QueueListener) {
    this.#search = search;
    this.#listener = listener;
    this.#registry = new SearchRegistry(broker);
    this.#queue = broker.openQueue(search.id);
    this.#events = broker
      .openEvents(search.id)
      .on('active', () => listener.onActivity?.())
      .on('completed', ({ jobId, returnvalue }) => this.#settle(jobId, returnvalue as Result))
      .on('failed', ({ jobId, failedReason }) => {
        listener.onNote(`a job has failed: ${failedReason}`);
        this.#settle(jobId, undefined);
      })
      .on('stalled', ({ jobId }) =>
        listener.onNote(
          `${this.#pending.get(jobId)?.worker ?? 'a worker'} is silent, so its work goes to others`,
        ),
      )
      .on<QueueEventsListener & { refused: (event: RefusalEvent) => void }>(
        'refused',
        ({ worker, reason }: RefusalEvent) => listener.onNote(`${worker} takes no part: ${reason}`),
      );
    this.#stallChecker = broker.openWorker(search.id, null, {
      autorun: false,
      stalledInterval: REFRESH_INTERVAL_MS,
      maxStalledCount,
    });
    this.#refreshing = this.#keepRefreshing().catch(this.abort);
  }

  /** Aborts when `abort` or `close` is called, or when Redis refuses a command. */
  get signal(): AbortSignal {
    return this.#aborter.signal;
  }

  get pendingCount(): number {
    return this.#pending.size;
  }

  /** Resolves to the first result of the job, or to undefined if it has lost too many workers. */
  async run(data: Data): Promise<Result | undefined> {
    this.signal.throwIfAborted();
    // BullMQ does not allow an integer.
    const id = `job-${++this.#jobCount}`;
    const job = { data, ...Promise.withResolvers<Result | undefined>() };
    this.#pending.set(id, job);
    this.#add([[id, job]]).catch(this.abort);
    return job.promise;
  }

  /** Rejects all pending and later jobs. */
  readonly abort = (reason?: unknown): void => {
    this.#aborter.abort(reason);
    for (const { reject } of this.#pending.values()) reject(this.signal.reason);
    this.#pending.clear();
  };

  /** @param begunJobs whether the jobs that workers have begun, and their results, stay in Redis */
  async close(begunJobs: 'keep' | 'delete'): Promise<void> {
    this.abort();
    const cleanUp = async (): Promise<void> => {
      await Promise.all([this.#events.close(), this.#stallChecker.close(/* force */ true), this.#refreshing]);
      if (begunJobs === 'delete') await this.#registry.delete(this.#search.id);
      else await Promise.all([this.#queue.drain(), this.#registry.unregister(this.#search.id)]);
      await this.#queue.close();
    };
    // If this fails, the entry expires, and a worker deletes the queue.
    await Promise.race([cleanUp().catch(() => {}), sleep(CLEANUP_TIMEOUT_MS, undefined, { ref: false })]);
  }

  /** Idempotent, because BullMQ ignores job IDs that it already has. */
  async #add(jobs: readonly (readonly [string, PendingJob<Data, Result>])[]): Promise<void> {
    await this.#queue.addBulk(jobs.map(([jobId, { data }]) => ({ name: 'job', data, opts: { jobId } })));
  }

  #settle(id: string, result: Result | undefined): void {
    // Leave the job in Redis for a resumed sweep.
    if (this.signal.aborted) return;
    this.#pending.get(id)?.resolve(result);
    this.#pending.delete(id);
    this.#queue.remove(id).catch(this.abort);
  }

  async #keepRefreshing(): Promise<void> {
    await this.#stallChecker.startStalledCheckTimer();
    for (;;) {
      await this.#refresh();
      await sleep(REFRESH_INTERVAL_MS, undefined, { signal: this.signal });
    }
  }

  async #refresh(): Promise<void> {
    const queue = this.#queue;
    await this.#registry.register(this.#search);
    const [workers, begun, storedCount] = await Promise.all([
      queue.getWorkers(),
      queue.getJobs(['active', 'completed', 'failed']),
      queue.getJobCountByTypes('waiting', 'active', 'completed', 'failed'),
      queue.trimEvents(MAX_EVENTS),
    ]);
    // A job that was removed during the read is undefined.
    for (const { id = '', finishedOn, returnvalue, processedBy } of begun.filter(Boolean)) {
      const job = this.#pending.get(id);
      if (job !== undefined) job.worker = processedBy;
      if (finishedOn === undefined) this.#listener.onActivity?.();
      else this.#settle(id, returnvalue ?? undefined);
    }
    if (storedCount < this.#pending.size) await this.#add([...this.#pending]);
    this.#listener.onProcessCount(
      workers.reduce((sum, { rawname = '' }) => sum + parseProcessCount(rawname), 0),
    );
  }
}
