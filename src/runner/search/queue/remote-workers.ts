import { setTimeout as sleep } from 'node:timers/promises';
import { must } from '../../../base/lib/assert.ts';
import type { Budget } from '../../../base/os/budget.ts';
import { EXIT } from '../../../base/os/exit-status.ts';
import { UserError } from '../../../base/os/user-error.ts';
import { mergeCodeFacts } from '../pool/code-facts.ts';
import type { Executor } from '../pool/serve-tasks.ts';
import type { Broker } from './broker.ts';
import { JobQueue } from './job-queue.ts';
import type { QueuedTaskSearch } from './registry.ts';
import type { TaskJob, TaskJobResult } from './task-runner.ts';

const CHECK_INTERVAL_MS = 100;
/** Idle workers look for a search three times in this time. */
const GATHER_MS = 1_500;
/** Once its time is up, a search waits this long for a worker to take a task, or for Redis to restart. */
const MAX_UNSERVED_MS = 10_000;

/** The processes on other machines that do the tasks of one search. */
export class RemoteWorkers {
  readonly #budget: Budget;
  readonly #jobs: JobQueue<TaskJob, TaskJobResult>;
  readonly #timer = setInterval(() => this.#checkBudget(), CHECK_INTERVAL_MS);
  #processCount = 0;
  #hasHadWorker = false;
  /** Summed from timer intervals, so that time in which this process was blocked does not count. */
  #unservedMs = 0;

  constructor(broker: Broker, search: QueuedTaskSearch, budget: Budget, onNote: (text: string) => void) {
    this.#budget = budget;
    // A task is not to blame for the loss of a machine, since it runs in a process of its own.
    this.#jobs = new JobQueue(broker, search, /* maxStalledCount */ Number.MAX_SAFE_INTEGER, {
      onNote,
      onProcessCount: (count) => {
        this.#processCount = count;
        this.#hasHadWorker ||= count > 0;
      },
      onActivity: () => {
        this.#unservedMs = 0;
      },
    });
  }

  /** Returns as many executors as there are processes at the start. Later workers share their tasks. */
  async gather(): Promise<readonly Executor[]> {
    while (!this.#hasHadWorker) {
      await sleep(CHECK_INTERVAL_MS);
      this.#jobs.signal.throwIfAborted();
    }
    await sleep(GATHER_MS);
    return Array.from({ length: this.#processCount || 1 }, (_, executor) => ({
      run: (task) => this.#run({ executor, task }),
      close: () => {},
    }));
  }

  close(): Promise<void> {
    clearInterval(this.#timer);
    return this.#jobs.close('delete');
  }

  async #run(job: TaskJob): Promise<unknown> {
    const { result, error, code } = must(await this.#jobs.run(job), 'the reply to a task');
    mergeCodeFacts(code);
    if (error !== undefined) throw new UserError(error.status, error.message);
    return result;
  }

  #checkBudget(): void {
    this.#unservedMs = this.#jobs.pendingCount > 0 ? this.#unservedMs + CHECK_INTERVAL_MS : 0;
    if (this.#budget.isStopped && this.#hasHadWorker) this.#giveUp('the search was stopped');
    else if (this.#budget.isSpent && (!this.#hasHadWorker || this.#unservedMs > MAX_UNSERVED_MS))
      this.#giveUp('no worker serves the search; start one in a copy of the project');
  }

  #giveUp(reason: string): void {
    this.#jobs.abort(new UserError(EXIT.undecided, reason));
  }
}
