import { Queue } from '../../../base/lib/queue.ts';
import type { ProcessPoints } from './crash-points.ts';
import type { Machine } from './machine.ts';

/**
 * The kernel's view of a process: its queue of tasks, its timers, and what it has open. The kernel never calls
 * into a program directly. It posts a task, which waits while the process is paused or blocked, and is dropped
 * once the process has ended.
 */
export class KernelProcess {
  /** Runs one task. A program replaces this to set up its context, and to run what the task queues. */
  runTask: (task: () => void) => void = (task) => task();
  /** Called with an error that a task has thrown. */
  readonly onError: (error: unknown) => void;
  /** Whether the process is stopped, as by SIGSTOP. */
  isPaused = false;
  /** Set if it is the process of a service. */
  crashPoints: ProcessPoints | undefined;
  /** Whether it waits for its end at a crash point. Code that still unwinds must have no effect. */
  isHalted = false;
  /** Set if the process has exited by itself. */
  exitStatus: number | undefined;
  readonly #machine: Machine;
  readonly #flushSockets: () => void;
  #tasks = new Queue<() => void>();
  /** Each releases a socket, a timer or something else that the process holds. */
  readonly #releases = new Set<() => void>();
  /** For each blocking call that has not returned, what the process has done after it. */
  readonly #blockingCalls: (() => void)[][] = [];
  #isStalled = false;
  #hasEnded = false;

  constructor(machine: Machine, flushSockets: () => void, onError: (error: unknown) => void) {
    this.#machine = machine;
    this.#flushSockets = flushSockets;
    this.onError = onError;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  get isBlocked(): boolean {
    return this.#blockingCalls.length > 0;
  }

  get hasTasks(): boolean {
    return this.#tasks.length > 0;
  }

  post(task: () => void): void {
    if (!this.#hasEnded) this.#tasks.push(task);
  }

  /** Returns the next task, if the process may run now. */
  takeTask(): (() => void) | undefined {
    return this.isPaused || this.isHalted || this.#isStalled || this.isBlocked
      ? undefined
      : this.#tasks.shift();
  }

  /** Gives the process no task for `ms`. */
  stall(ms: number): void {
    this.#isStalled = true;
    this.#machine.startTimer(ms, () => {
      this.#isStalled = false;
    });
  }

  /** Posts `task` after `ms`. Returns a function that cancels it, even if it has been posted already. */
  startTimer(ms: number, task: () => void): () => void {
    if (this.#hasEnded) return () => {};
    this.#machine.monitor?.onTimer(this.#machine.host, ms);
    const stopTimer = this.#machine.startTimer(ms, () =>
      this.post(() => {
        if (this.#releases.delete(cancel)) task();
      }),
    );
    const cancel = (): void => {
      if (this.#releases.delete(cancel)) stopTimer();
    };
    this.#releases.add(cancel);
    return cancel;
  }

  /**
   * Puts the process into a blocking call that takes time, such as `fsync`, until the returned function is
   * called. Code that cannot wait may go on, but it gets no further task, and what it does to sockets from
   * now on is held back. Calls return in the order in which they were made.
   */
  block(): () => void {
    this.#flushSockets();
    this.#blockingCalls.push([]);
    return () => {
      for (const action of this.#blockingCalls.shift() ?? []) action();
    };
  }

  /** Runs `action` once the blocking calls made so far have returned, even if the process has ended by then. */
  inTurn(action: () => void): void {
    const heldBack = this.#blockingCalls.at(-1);
    if (heldBack === undefined) action();
    else heldBack.push(action);
  }

  /** Has `release` called when the process ends. Returns a function that undoes this. */
  hold(release: () => void): () => void {
    this.#releases.add(release);
    return () => void this.#releases.delete(release);
  }

  /** Ends the process: drops its tasks and timers, and closes its sockets. Idempotent. */
  end(): void {
    this.#hasEnded = true;
    this.isHalted = false;
    this.#tasks = new Queue();
    for (const release of this.#releases) release();
    this.#releases.clear();
  }
}
