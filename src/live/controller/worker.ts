import type { ChildProcess } from 'node:child_process';

const MIN_RESTART_DELAY_MS = 100;
const MAX_RESTART_DELAY_MS = 5_000;
/** Time after which a node that is up counts as started, so that a later exit is not a failed start. */
const STABLE_AFTER_MS = 10_000;
/**
 * After this many failed starts in a row, the worker is considered unable to start. A port or folder may be in
 * use for a moment only.
 */
const MAX_FAILURES = 6;
/** Time that a process has to exit before it is killed. */
const STOP_TIMEOUT_MS = 8_000;

export type WorkerState = 'starting' | 'up' | 'paused' | 'down';

export interface WorkerOptions {
  /** Counted from 1. */
  readonly number: number;
  readonly address: string;
  /**
   * Spawns the process with an IPC channel. It sends `{ node }` when it is ready, or `{ why, mayPass }` if it
   * cannot start.
   */
  readonly launch: () => ChildProcess;
  /** @param event for people, such as `is up` */
  readonly onChange: (worker: Worker, event: string) => void;
}

/** One node in a process of its own, restarted whenever it exits unasked. */
export class Worker {
  readonly number: number;
  readonly address: string;
  readonly #options: WorkerOptions;
  #child: ChildProcess | undefined;
  /** Undefined until the node is up. */
  #upSince: number | undefined;
  #failures = 0;
  #timer: NodeJS.Timeout | undefined;
  #isStopping = false;
  /** The last reason why the node could not start; undefined when it is ready. */
  #startError: string | undefined;
  /** Whether the next start may succeed, since the reason may pass by itself. */
  #isRetryUseful = true;
  #leaveListener: (() => void) | undefined;
  state: WorkerState = 'down';
  node: number | undefined;
  starts = 0;

  constructor(options: WorkerOptions) {
    this.number = options.number;
    this.address = options.address;
    this.#options = options;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Why the node cannot start, once retries have become pointless. */
  get startFailure(): string | undefined {
    return this.#isRetryUseful && this.#failures < MAX_FAILURES ? undefined : this.#startError;
  }

  start(): void {
    this.#upSince = undefined;
    this.starts += 1;
    this.state = 'starting';
    const child = this.#options.launch();
    this.#child = child;
    child.on('message', (message) => this.#handleMessage(message));
    child.once('error', (error) => this.#handleExit(child, error.message));
    child.once('exit', (code, signal) => {
      const listener = code === 0 && !this.#isStopping ? this.#leaveListener : undefined;
      if (listener === undefined) return this.#handleExit(child, signal ?? `status ${code}`);
      this.#child = undefined;
      this.state = 'down';
      listener();
    });
  }

  /**
   * Marks the worker as leaving: when its process exits by itself, the node has left the cluster.
   * @param listener called once, then
   */
  onLeft(listener: () => void): void {
    this.#leaveListener = listener;
  }

  get isLeaving(): boolean {
    return this.#leaveListener !== undefined;
  }

  /** Ends the process gracefully, and waits for its exit. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    clearTimeout(this.#timer);
    const child = this.#child;
    if (child === undefined) return;
    const exited = new Promise((resolve) => child.once('exit', resolve));
    child.kill('SIGTERM');
    // A paused process handles no signal before it continues.
    child.kill('SIGCONT');
    const timer = setTimeout(() => child.kill('SIGKILL'), STOP_TIMEOUT_MS);
    await exited;
    clearTimeout(timer);
  }

  /** Kills the process, which loses everything that is not on the disk, as in a power failure. */
  kill(): void {
    this.#child?.kill('SIGKILL');
  }

  /** Pauses the process at once, in the middle of any work. */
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

  #handleMessage(message: unknown): void {
    if (typeof message !== 'object' || message === null) return;
    if ('why' in message) {
      this.#startError = String(message.why);
      this.#isRetryUseful = !('mayPass' in message) || message.mayPass === true;
      this.#options.onChange(this, `cannot start: ${this.#startError}`);
    }
    if (!('node' in message)) return;
    this.#startError = undefined;
    this.#isRetryUseful = true;
    this.node = Number(message.node);
    this.state = 'up';
    this.#upSince = performance.now();
    this.#options.onChange(this, 'is up');
  }

  #handleExit(child: ChildProcess, cause: string): void {
    if (this.#child !== child) return;
    this.#child = undefined;
    if (this.state === 'starting') this.#startError ??= `its process exited with ${cause}`;
    this.state = 'down';
    if (this.#isStopping) return;
    const upMs = this.#upSince === undefined ? 0 : performance.now() - this.#upSince;
    this.#failures = upMs > STABLE_AFTER_MS ? 0 : this.#failures + 1;
    const restartDelayMs = Math.min(
      MAX_RESTART_DELAY_MS,
      MIN_RESTART_DELAY_MS * 2 ** Math.max(0, this.#failures - 1),
    );
    this.#options.onChange(this, `has exited (${cause}) and is being restarted`);
    this.#timer = setTimeout(() => this.start(), restartDelayMs);
  }
}
