import type { NodeRuntime } from '../../scenario/protocol-program.ts';
import { CustomProtocolError } from '../protocol/custom-protocol-error.ts';
import { JobQueue } from './job-queue.ts';

/** Used while a protocol is loaded for the first time to read its exports. */
const NO_NODE: NodeRuntime = {
  hostKey: {},
  now: 0,
  isDiskFull: false,
  random: () => 0,
  startTimer: () => 0,
  stopTimer: () => {},
  note: () => {},
  recordPassedAssertion: () => {},
  recordFailedAssertion: () => {},
  expectEventually: () => {},
};

/** A rejected promise. */
export interface Rejection {
  readonly reason: unknown;
}

/** If a step has more jobs than this, they are assumed to create each other endlessly. */
const MAX_JOBS = 1_000_000;

/**
 * Executes what handlers leave behind when they return: jobs of promises, `process.nextTick` and
 * `setImmediate`, in the order of Node. All of them are executed in the step that created them, so jobs of
 * different nodes are never in the queue together. Source: Node's lib/internal/process/task_queues.js.
 */
export class EventLoop {
  node: NodeRuntime = NO_NODE;
  readonly #ticks = new JobQueue();
  readonly #jobs = new JobQueue();
  readonly #immediates = new JobQueue();
  readonly #unhandled = new Set<Rejection>();
  #isInJobs = false;

  addTick(callback: () => void): void {
    this.#ticks.push(callback);
  }

  addJob(callback: () => void): void {
    this.#jobs.push(callback);
  }

  addImmediate(callback: () => void): void {
    this.#immediates.push(callback);
  }

  /** Records a rejection that has no handler yet. */
  addRejection(rejection: Rejection): void {
    this.#unhandled.add(rejection);
  }

  removeRejection(rejection: Rejection): void {
    this.#unhandled.delete(rejection);
  }

  /** Executes all jobs. @throws the error of a job, or the reason of a rejection without a handler */
  run(): void {
    try {
      for (let remainingJobs = MAX_JOBS; remainingJobs > 0; remainingJobs -= 1) {
        const job = this.#next();
        if (job === undefined) return;
        job();
      }
      throw new CustomProtocolError('it runs without end and never waits for a timer or a message');
    } catch (error) {
      this.clear();
      throw error;
    }
  }

  /** Removes the remaining jobs of a step that failed. */
  clear(): void {
    for (const queue of [this.#ticks, this.#jobs, this.#immediates]) queue.clear();
    this.#unhandled.clear();
    this.#isInJobs = false;
  }

  /** All jobs of promises are executed before the next `nextTick`, and immediates come last. */
  #next(): (() => void) | undefined {
    const tick = this.#isInJobs ? undefined : this.#ticks.shift();
    if (tick !== undefined) return tick;
    const job = this.#jobs.shift();
    this.#isInJobs = job !== undefined;
    if (job !== undefined) return job;
    if (this.#ticks.isEmpty && this.#unhandled.size > 0)
      for (const { reason } of this.#unhandled) throw reason;
    return this.#ticks.shift() ?? this.#immediates.shift();
  }
}
