import { getEpochMs } from '../../../scenario/date.ts';
import type { NodeRuntime } from '../../../scenario/protocol-program.ts';
import { CustomProtocolError } from '../custom-protocol-error.ts';
import { JobQueue } from './job-queue.ts';

/** A placeholder node, used while a protocol is loaded only to read its exports. */
const NO_NODE: NodeRuntime = {
  now: 0,
  epochMs: getEpochMs(),
  random: () => 0,
  startTimer: () => 0,
  stopTimer: () => {},
  note: () => {},
  assertions: { recordPassed: () => {}, recordReached: () => {}, expectEventually: () => {} },
};

/** A rejected promise. */
export interface Rejection {
  readonly reason: unknown;
}

/** A step that runs more jobs than this is assumed to be in an infinite loop. */
const MAX_JOBS = 1_000_000;

/**
 * The event loop of a simulated program. A "job" is any queued callback. After a handler returns, `run`
 * executes the `process.nextTick` callbacks, microtasks and immediates in the same order as Node (see
 * lib/internal/process/task_queues.js).
 *
 * A "step" is the handling of one event by one node. It drains the queues, so several nodes can share a loop.
 */
export class EventLoop {
  /** The node that is executing the current step. The simulated globals act on this node. */
  node: NodeRuntime = NO_NODE;
  readonly #nextTickQueue = new JobQueue();
  readonly #microtaskQueue = new JobQueue();
  readonly #immediateQueue = new JobQueue();
  readonly #unhandledRejections = new Set<Rejection>();
  /** While true, `nextTick` callbacks wait until the microtask queue is empty. */
  #isDrainingMicrotasks = false;

  queueNextTick(callback: () => void): void {
    this.#nextTickQueue.push(callback);
  }

  queueMicrotask(callback: () => void): void {
    this.#microtaskQueue.push(callback);
  }

  addImmediate(callback: () => void): void {
    this.#immediateQueue.push(callback);
  }

  /** Records a rejection that has no handler yet. */
  addRejection(rejection: Rejection): void {
    this.#unhandledRejections.add(rejection);
  }

  removeRejection(rejection: Rejection): void {
    this.#unhandledRejections.delete(rejection);
  }

  /** Runs jobs until all queues are empty. Throws a job's error, or an unhandled rejection's reason. */
  run(): void {
    try {
      for (let remainingJobs = MAX_JOBS; remainingJobs > 0; remainingJobs -= 1) {
        const job = this.#takeNextJob();
        if (job === undefined) return;
        job();
      }
      throw new CustomProtocolError(
        'the protocol is in an endless loop of promises or callbacks, and never waits for a timer or a message',
      );
    } catch (error) {
      this.clear();
      throw error;
    }
  }

  /** Discards all pending jobs. Called when a step fails. */
  clear(): void {
    for (const queue of [this.#nextTickQueue, this.#microtaskQueue, this.#immediateQueue]) queue.clear();
    this.#unhandledRejections.clear();
    this.#isDrainingMicrotasks = false;
  }

  /** Microtasks are drained before further `nextTick` callbacks run. Immediates come last. */
  #takeNextJob(): (() => void) | undefined {
    const nextTick = this.#isDrainingMicrotasks ? undefined : this.#nextTickQueue.shift();
    if (nextTick !== undefined) return nextTick;
    const microtask = this.#microtaskQueue.shift();
    this.#isDrainingMicrotasks = microtask !== undefined;
    if (microtask !== undefined) return microtask;
    // A pending `nextTick` callback may still attach a handler. Otherwise, throw the oldest rejection.
    if (this.#nextTickQueue.isEmpty && this.#unhandledRejections.size > 0)
      throw [...this.#unhandledRejections][0]?.reason;
    return this.#nextTickQueue.shift() ?? this.#immediateQueue.shift();
  }
}
