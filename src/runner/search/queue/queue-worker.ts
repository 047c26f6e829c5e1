/** The loop of `orrery worker`: chooses a search, and runs its jobs in the processes of this machine. */

import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Job } from 'bullmq';
import type { TestcaseText } from '../../open/testcase.ts';
import type { Executor } from '../pool/serve-tasks.ts';
import type { PoolOptions } from '../pool/worker-pool.ts';
import { type Build, describeMismatch, needsOtherProcessor } from '../sweep/build.ts';
import { createBatchJobRunner } from './batch-runner.ts';
import type { Broker } from './broker.ts';
import type { RefusalEvent } from './job-queue.ts';
import { type QueuedSearch, type QueuedTestcase, SearchRegistry } from './registry.ts';
import { createTaskJobRunner } from './task-runner.ts';
import { formatWorkerName } from './worker-name.ts';

export interface QueueWorkerOptions extends Pick<PoolOptions, 'spawn'> {
  /** This machine's build. Only searches with a matching build are served. */
  readonly build: Build;
  /** Number of worker processes. */
  readonly processes: number;
  /** How long a job's lock may go unrenewed before the job is given to another machine. */
  readonly leaseMs: number;
  /** Aborting it stops the worker. It first finishes the current batches of a sweep. */
  readonly stop: AbortSignal;
  /** Returns the testcase with this machine's code, or why this machine must stay out. */
  readonly openTestcase: (testcase: QueuedTestcase) => TestcaseText | string;
  /** Gets a line for each search that the worker joins or refuses. */
  readonly log: (text: string) => void;
}

/** Thrown if only sweeps of other builds are open. The message describes one mismatch. */
export class OtherBuildError extends Error {
  override readonly name = 'OtherBuildError';
  readonly advice: string;

  constructor({ name, build }: QueuedSearch, localBuild: Build) {
    super(`cannot work for sweep ${name} of another build: ${describeMismatch(build, localBuild)}`);
    this.advice = needsOtherProcessor(build, localBuild)
      ? `start the worker on ${build.processor}`
      : 'install the same build here';
  }
}

/** Runs the jobs of one search in the processes of this machine. It rejects only if it cannot run any job. */
type JobRunner = Executor<{ readonly id: string; readonly data: Job['data'] }>;

const POLL_INTERVAL_MS = 500;

export class QueueWorker {
  readonly #broker: Broker;
  readonly #options: QueueWorkerOptions;
  readonly #registry: SearchRegistry;
  readonly #name: string;
  readonly #refusedIds = new Set<string>();
  #runningCount = 0;

  constructor(broker: Broker, options: QueueWorkerOptions) {
    this.#broker = broker;
    this.#options = options;
    this.#registry = new SearchRegistry(broker);
    this.#name = formatWorkerName(hostname(), process.pid, options.processes);
  }

  /**
   * Serves searches until stopped, the oldest first.
   * @throws OtherBuildError if only sweeps of other builds are open
   */
  async run(): Promise<void> {
    while (!this.#options.stop.aborted) {
      const search = await this.#findSearch();
      if (search === undefined) {
        await this.#pause();
        continue;
      }
      const runner = this.#createRunner(search);
      const label = `${search.kind === 'tasks' ? search.job.search : 'sweep'} ${search.name} (${search.id})`;
      this.#options.log(typeof runner === 'string' ? `${label}: ${runner}` : label);
      await (typeof runner === 'string' ? this.#refuse(search, runner) : this.#serve(search, runner));
    }
  }

  /** Finds the oldest search that needs workers, and that this one has not refused. */
  async #findSearch(exceptId?: string): Promise<QueuedSearch | undefined> {
    const searches = await this.#registry.list();
    for (const search of searches) {
      if (search.id === exceptId || this.#refusedIds.has(search.id)) continue;
      // Tasks come only after their search has counted its workers.
      if (search.kind === 'tasks' || this.#isOtherBuild(search) || (await this.#hasWaitingJobs(search)))
        return search;
    }
    const [oldest] = searches;
    if (oldest && searches.every((search) => search.kind !== 'tasks' && this.#isOtherBuild(search)))
      throw new OtherBuildError(oldest, this.#options.build);
    return undefined;
  }

  #isOtherBuild({ build }: QueuedSearch): boolean {
    return describeMismatch(build, this.#options.build) !== undefined;
  }

  async #hasWaitingJobs({ id }: QueuedSearch): Promise<boolean> {
    const queue = this.#broker.openQueue(id);
    return (await queue.getWaitingCount().finally(() => queue.close())) > 0;
  }

  /** Returns the reason if this machine must stay out. */
  #createRunner(search: QueuedSearch): JobRunner | string {
    const { build, processes: size, spawn, openTestcase } = this.#options;
    const mismatch = describeMismatch(search.build, build);
    if (mismatch !== undefined) return mismatch;
    if (search.kind === 'tasks') {
      const opened = openTestcase({ file: search.job.file, hashes: search.hashes });
      return typeof opened === 'string' ? opened : createTaskJobRunner(search, this.#name, { size, spawn });
    }
    const opened = search.testcases.map(openTestcase);
    const testcases = opened.filter((one) => typeof one !== 'string');
    return (
      opened.find((one) => typeof one === 'string') ??
      createBatchJobRunner(testcases, { size, spawn, timeoutMs: search.runTimeoutMs })
    );
  }

  async #refuse({ id }: QueuedSearch, reason: string): Promise<void> {
    this.#refusedIds.add(id);
    const event: RefusalEvent = { eventName: 'refused', worker: this.#name, reason };
    await this.#broker.publishEvent(id, event);
    // If the search has ended meanwhile, the event has created a key again.
    if (!(await this.#registry.has(id))) await this.#registry.delete(id);
  }

  async #serve(search: QueuedSearch, runner: JobRunner): Promise<void> {
    const { processes, leaseMs, stop } = this.#options;
    const failure = Promise.withResolvers<never>();
    const runJob = ({ id = '', data }: Job): Promise<unknown> => {
      this.#runningCount += 1;
      // The job is not to blame for an error, so it stays unfinished, and goes to another worker.
      return new Promise((resolve) =>
        runner
          .run({ id, data })
          .finally(() => (this.#runningCount -= 1))
          .then(resolve, failure.reject),
      );
    };
    const worker = this.#broker.openWorker(search.id, runJob, {
      name: this.#name,
      // Prefetch one batch, so that no process waits for Redis. A prefetched task would delay its search.
      concurrency: search.kind === 'sweep' ? processes + 1 : processes,
      lockDuration: leaseMs,
      // The search looks for expired locks.
      skipStalledCheck: true,
    });
    try {
      await Promise.race([this.#waitUntilLeaving(search), failure.promise]);
      // Finish the current batches, unless the sweep no longer needs them. A task may take many minutes.
      if (search.kind === 'sweep' && (stop.aborted || (await this.#registry.has(search.id))))
        await Promise.race([worker.pause(), failure.promise]);
    } finally {
      // In this order, the death of a process does not become the result of its job.
      await worker.close(/* force */ true);
      runner.close();
    }
  }

  /** An idle worker leaves a sweep if another search needs it. It stays with tasks, whose snapshots are expensive. */
  async #waitUntilLeaving({ id, kind }: QueuedSearch): Promise<void> {
    do await this.#pause();
    while (
      !this.#options.stop.aborted &&
      (await this.#registry.has(id)) &&
      !(kind === 'sweep' && this.#runningCount === 0 && (await this.#findSearch(id)))
    );
  }

  #pause(): Promise<void> {
    return sleep(POLL_INTERVAL_MS, undefined, { signal: this.#options.stop }).catch(() => {});
  }
}
