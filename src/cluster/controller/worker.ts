import type { ChildProcess } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';

const MIN_RESTART_DELAY_MS = 100;
const MAX_RESTART_DELAY_MS = 5_000;
/** If a node stays up for this long, its next exit does not count as a failed start. */
const STABLE_AFTER_MS = 10_000;
/** After this many failed starts in a row, the error is fatal even if it looks temporary. */
const MAX_FAILURES = 6;
/** How long `stop` waits after SIGTERM before it sends SIGKILL. */
const STOP_TIMEOUT_MS = 8_000;
const PING_INTERVAL_MS = 1_000;
/** A node is silent once a ping has been unanswered for this long. */
const MAX_PING_MS = 2_000;

export type WorkerState = 'starting' | 'up' | 'paused' | 'down';

/** What a node process sends to its parent over IPC. */
type ChildMessage =
  | { readonly node: number }
  /** The node cannot start. `mayPass` means that the cause may be temporary, such as a port in use. */
  | { readonly why: string; readonly mayPass: boolean };

export interface WorkerOptions {
  /** The worker's number in its pool, starting at 1. */
  readonly number: number;
  readonly address: string;
  /** Spawns the node process with an IPC channel, on which it sends a `ChildMessage`. */
  readonly launch: (worker: Worker) => ChildProcess;
  /** Sends the node a request without a timeout, and resolves with its response, or undefined if it fails. */
  readonly ping: () => Promise<unknown>;
  /** Called on each state change, with a human-readable description such as `is up`. */
  readonly onChange: (worker: Worker, event: string) => void;
}

/** Supervises one node's process for the controller, and restarts it with backoff if it exits unasked. */
export class Worker {
  readonly number: number;
  readonly address: string;
  readonly #options: WorkerOptions;
  #child: ChildProcess | undefined;
  /** When the node came up, as `performance.now()`; undefined while it is starting. */
  #upSince: number | undefined;
  /** When the process was last paused or resumed, in Unix milliseconds. */
  #signaledAt = 0;
  #failureCount = 0;
  #restartTimer: NodeJS.Timeout | undefined;
  #isStopping = false;
  /** Why the last start failed; cleared when the node comes up. */
  #lastStartError: string | undefined;
  #isStartErrorTemporary = true;
  #onLeft: (() => void) | undefined;
  state: WorkerState = 'down';
  /** Since when the process is up but does not reply, in Unix milliseconds. It may be frozen, or only busy. */
  silentSince: number | undefined;
  /** The node's ID; undefined until the process first reports it. */
  nodeId: number | undefined;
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

  /** Why the last start failed, if the node has never been up under this controller. */
  get firstStartError(): string | undefined {
    return this.nodeId === undefined ? this.#lastStartError : undefined;
  }

  /** Why the node cannot start, once the error is known to be permanent or has repeated too often. */
  get fatalStartError(): string | undefined {
    return this.#isStartErrorTemporary && this.#failureCount < MAX_FAILURES
      ? undefined
      : this.#lastStartError;
  }

  start(): void {
    this.#upSince = undefined;
    this.startCount += 1;
    this.state = 'starting';
    const child = this.#options.launch(this);
    this.#child = child;
    child.on('message', (message: ChildMessage) => this.#handleMessage(child, message));
    child.once('error', (error) => this.#handleExit(child, error.message));
    child.once('exit', (code, signal) => {
      const hasLeft = code === 0 && !this.#isStopping && this.isLeaving;
      if (!hasLeft) return this.#handleExit(child, signal ?? `status ${code}`);
      this.#child = undefined;
      this.state = 'down';
      this.#onLeft?.();
    });
  }

  /** From now on, a clean exit of the process means that it has left the ring, and causes no restart. */
  markLeaving(onLeft: () => void): void {
    this.#onLeft = onLeft;
  }

  get isLeaving(): boolean {
    return this.#onLeft !== undefined;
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
    this.#signaledAt = Date.now();
    this.state = 'paused';
    this.silentSince = undefined;
    this.#options.onChange(this, 'is paused');
  }

  resume(): void {
    this.#child?.kill('SIGCONT');
    this.#signaledAt = Date.now();
    this.state = 'up';
    this.#options.onChange(this, 'continues');
  }

  #handleMessage(child: ChildProcess, message: ChildMessage): void {
    // Code that was preloaded into the process may send other messages.
    if (typeof message !== 'object' || message === null) return;
    if ('why' in message) {
      this.#lastStartError = message.why;
      this.#isStartErrorTemporary = message.mayPass;
      return this.#options.onChange(this, `cannot start: ${message.why}`);
    }
    if (!('node' in message)) return;
    this.#lastStartError = undefined;
    this.#isStartErrorTemporary = true;
    this.nodeId = message.node;
    this.state = 'up';
    this.#upSince = performance.now();
    this.#options.onChange(this, message.node === this.number ? 'is up' : `is up as node ${message.node}`);
    void this.#watchReplies(child);
  }

  /** Signals from outside freeze and continue a process without any event here, so only a ping shows them. */
  async #watchReplies(child: ChildProcess): Promise<void> {
    const isRunning = () => this.#child === child && !this.#isStopping;
    while (isRunning()) {
      const sentAt = Date.now();
      // A ping says nothing about the time after a later pause or resume.
      const isCurrent = () => isRunning() && sentAt > this.#signaledAt;
      const timer = setTimeout(() => {
        if (isCurrent() && this.state === 'up') this.#setSilence(sentAt);
      }, MAX_PING_MS);
      const isAnswered = (await this.#options.ping()) !== undefined;
      clearTimeout(timer);
      if (isAnswered && isCurrent()) {
        if (this.state === 'paused') this.resume();
        else if (this.silentSince !== undefined) this.#setSilence(undefined);
      }
      await sleep(PING_INTERVAL_MS, undefined, { ref: false });
    }
  }

  #setSilence(since: number | undefined): void {
    this.silentSince = since;
    this.#options.onChange(this, since === undefined ? 'replies again' : 'does not reply');
  }

  #handleExit(child: ChildProcess, cause: string): void {
    // A child can emit both `error` and `exit`; only the first counts.
    if (this.#child !== child) return;
    this.#child = undefined;
    this.silentSince = undefined;
    if (this.state === 'starting') this.#lastStartError ??= `its process exited with ${cause}`;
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
