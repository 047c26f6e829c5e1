import { STEADY_MS } from '../../../scenario/processes.ts';
import type { Kernel } from '../kernel/kernel.ts';

/** A supervised process is restarted after this delay, which doubles each time up to the maximum. */
const FIRST_RESTART_MS = 250;
const MAX_RESTART_MS = 8000;
/**
 * A start is futile if it fails like the one before, at once and without using the network. Little but time can help
 * such a process, so its delay grows faster and further.
 */
const FUTILE_DOUBLINGS = 2;
const MAX_FUTILE_MS = 24_000;

/** Decides when a process that has ended starts again, within one boot of its host. */
export class RestartTimer {
  readonly #kernel: Kernel;
  readonly #start: () => void;
  #stop: (() => void) | undefined;
  #delayMs = FIRST_RESTART_MS;
  #restartedAt = -Infinity;
  #startedAt = 0;
  #cause: string | undefined;
  #previousCause: string | undefined;
  #futileCount = 0;

  constructor(kernel: Kernel, start: () => void) {
    this.#kernel = kernel;
    this.#start = start;
  }

  get isSet(): boolean {
    return this.#stop !== undefined;
  }

  isSteady(now: number): boolean {
    return now - this.#restartedAt >= STEADY_MS;
  }

  /** Call this whenever the process starts. */
  clear(): void {
    this.#stop?.();
    this.#stop = undefined;
    this.#startedAt = this.#kernel.now;
    this.#previousCause = this.#cause;
    this.#cause = undefined;
    // A restart from outside may come long before the one that was planned.
    if (this.#futileCount > 0) this.#restartedAt = this.#kernel.now;
  }

  /** Call this when an error has ended the process. */
  recordFailure(cause: string): void {
    const kernel = this.#kernel;
    const isOwnFailure = !kernel.hasUsedNetworkSince(this.#startedAt) && !kernel.disk.isFull;
    if (kernel.hasBaseline && isOwnFailure && kernel.now - this.#startedAt < STEADY_MS) this.#cause = cause;
  }

  /** Ends the delay after a futile start. */
  retryNow(): void {
    if (this.isSet && this.#futileCount > 0) this.#restart();
  }

  set(delayMs: number): void {
    this.#stop = this.#kernel.startTimer(delayMs, this.#start);
  }

  /** Restarts a server as systemd or Kubernetes would, and reports that. */
  setForServer(lastLine: string | undefined, delayMs?: number): void {
    const text = `${this.#kernel.hostName} has ended by itself, and is restarted: it ${lastLine}`;
    this.#kernel.record({ kind: 'warned', cause: 'restart', text });
    this.setWithBackoff(delayMs);
  }

  setWithBackoff(delayMs = this.#chooseDelay()): void {
    this.#delayMs = Math.min(MAX_RESTART_MS, 2 * this.#delayMs);
    this.#restartedAt = this.#kernel.now + delayMs;
    this.#stop = this.#kernel.startTimer(delayMs, () => this.#restart());
  }

  /** An adapter starts again at once, since the store would seem silent meanwhile. */
  setForAdapter(lastLine: string | undefined): void {
    const text = `the adapter has crashed, and is started again; this is no failure of the store: it ${lastLine}`;
    this.#kernel.recordOnce({ kind: 'warned', text });
    this.set(1);
  }

  #chooseDelay(): number {
    const isFutile = this.#cause !== undefined && this.#cause === this.#previousCause;
    this.#futileCount = isFutile ? this.#futileCount + 1 : 0;
    return Math.max(
      this.#delayMs,
      Math.min(MAX_FUTILE_MS, FIRST_RESTART_MS << Math.min(16, FUTILE_DOUBLINGS * this.#futileCount)),
    );
  }

  #restart(): void {
    this.#kernel.record({ kind: 'process-restarted' });
    this.#start();
  }
}
