import type { ChildProcess } from 'node:child_process';

const MIN_RESTART_DELAY_MS = 100;
const MAX_RESTART_DELAY_MS = 5_000;
/** If a node stays up for this long, its next exit does not count as a failed start. */
const STABLE_AFTER_MS = 10_000;
/**
 * After this many consecutive failed starts, `startFailure` reports the error. Earlier failures may be
 * transient, such as a port or folder that is still in use.
 */
const MAX_FAILURES = 6;
/** How long `stop` waits after SIGTERM before it sends SIGKILL. */
const STOP_TIMEOUT_MS = 8_000;

export type WorkerState = 'starting' | 'up' | 'paused' | 'down';

export interface WorkerOptions {
  /** The worker's number in its pool, starting at 1. */
  readonly number: number;
  readonly address: string;
  /**
   * Spawns the node process with an IPC channel. The child sends one of two messages:
   * - `{ node }` when it is ready
   * - `{ why, mayPass }` if it cannot start; `mayPass` means that the cause may be temporary
   */
  readonly launch: () => ChildProcess;
  /** Called on each state change, with a human-readable description such as `is up`. */
  readonly onChange: (worker: Worker, event: string) => void;
}

/**
 * Supervises one node's child process for the cluster controller, restarting it with backoff if it exits
 * unexpectedly.
 */
export class Worker {
  readonly number: number;
  readonly address: string;
  readonly #options: WorkerOptions;
  #child: ChildProcess | undefined;
  /** When the node came up, as `performance.now()`; undefined while it is starting. */
  #upSince: number | undefined;
  #failureCount = 0;
  #restartTimer: NodeJS.Timeout | undefined;
  #isStopping = false;
  /** Why the last start failed; cleared when the node comes up. */
  #startError: string | undefined;
  #isStartErrorTemporary = true;
  #leaveListener: (() => void) | undefined;
  state: WorkerState = 'down';
  /** The node's ID; undefined until the process first reports it. */
  node: number | undefined;
  /** How many times the process has been launched. */
  startCount = 0;

  constructor(options: WorkerOptions) {
    this.number = options.number;
    this.address = options.address;
    this.#options = options;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Why the node cannot start, once the error is known to be permanent or has repeated too often. */
  get startFailure(): string | undefined {
    return this.#isStartErrorTemporary && this.#failureCount < MAX_FAILURES ? undefined : this.#startError;
  }

  start(): void {
    this.#upSince = undefined;
    this.startCount += 1;
    this.state = 'starting';
    const child = this.#options.launch();
    this.#child = child;
    child.on('message', (message) => this.#handleMessage(message));
    child.once('error', (error) => this.#handleExit(child, error.message));
    child.once('exit', (code, signal) => {
      const hasLeft = code === 0 && !this.#isStopping && this.isLeaving;
      if (!hasLeft) return this.#handleExit(child, signal ?? `status ${code}`);
      this.#child = undefined;
      this.state = 'down';
      this.#leaveListener?.();
    });
  }

  /**
   * Marks the worker as leaving the cluster. The next clean exit of its process calls `listener` instead of
   * causing a restart.
   */
  onLeft(listener: () => void): void {
    this.#leaveListener = listener;
  }

  get isLeaving(): boolean {
    return this.#leaveListener !== undefined;
  }

  /** Stops the process gracefully and waits for it to exit. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    clearTimeout(this.#restartTimer);
    const child = this.#child;
    if (child === undefined) return;
    const exited = new Promise((resolve) => child.once('exit', resolve));
    child.kill('SIGTERM');
    // A paused process cannot handle SIGTERM until it is resumed.
    child.kill('SIGCONT');
    const killTimer = setTimeout(() => child.kill('SIGKILL'), STOP_TIMEOUT_MS);
    await exited;
    clearTimeout(killTimer);
  }

  /** Kills the process with SIGKILL, to simulate a crash. It is then restarted. */
  kill(): void {
    this.#child?.kill('SIGKILL');
  }

  /** Freezes the process with SIGSTOP. */
  pause(): void {
    this.#child?.kill('SIGSTOP');
    this.state = 'paused';
    this.#options.onChange(this, 'is paused');
  }

  continue(): void {
    this.#child?.kill('SIGCONT');
    this.state = 'up';
    this.#options.onChange(this, 'continues');
  }

  /** Handles an IPC message from the child; see `WorkerOptions.launch`. */
  #handleMessage(message: unknown): void {
    if (typeof message !== 'object' || message === null) return;
    if ('why' in message) {
      this.#startError = String(message.why);
      this.#isStartErrorTemporary = !('mayPass' in message) || message.mayPass === true;
      this.#options.onChange(this, `cannot start: ${this.#startError}`);
    }
    if (!('node' in message)) return;
    this.#startError = undefined;
    this.#isStartErrorTemporary = true;
    this.node = Number(message.node);
    this.state = 'up';
    this.#upSince = performance.now();
    this.#options.onChange(this, 'is up');
  }

  #handleExit(child: ChildProcess, cause: string): void {
    // A child can emit both `error` and `exit`; only the first counts.
    if (this.#child !== child) return;
    this.#child = undefined;
    if (this.state === 'starting') this.#startError ??= `its process exited with ${cause}`;
    this.state = 'down';
    if (this.#isStopping) return;
    const upMs = this.#upSince === undefined ? 0 : performance.now() - this.#upSince;
    this.#failureCount = upMs > STABLE_AFTER_MS ? 0 : this.#failureCount + 1;
    const restartDelayMs = Math.min(
      MAX_RESTART_DELAY_MS,
      MIN_RESTART_DELAY_MS * 2 ** Math.max(0, this.#failureCount - 1),
    );
    this.#options.onChange(this, `has exited (${cause}) and is being restarted`);
    this.#restartTimer = setTimeout(() => this.start(), restartDelayMs);
  }
}
