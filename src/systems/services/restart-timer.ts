import type { Kernel } from '../../sim/kernel/kernel.ts';

/** A supervised process is restarted after this delay, which doubles each time up to the maximum. */
const FIRST_RESTART_MS = 250;
const MAX_RESTART_MS = 8000;
/** A process that had to be restarted counts as up once it has run for this long. */
export const STEADY_MS = 5000;

/** Decides when a process that has ended starts again, within one boot of its host. */
export class RestartTimer {
  readonly #kernel: Kernel;
  readonly #start: () => void;
  #stop: (() => void) | undefined;
  #delayMs = FIRST_RESTART_MS;
  #restartedAt = -Infinity;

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
  }

  set(delayMs: number): void {
    this.#stop = this.#kernel.startTimer(delayMs, this.#start);
  }

  /** Restarts a server as systemd or Kubernetes would, and reports that. */
  setForServer(lastLine: string | undefined, delayMs = this.#delayMs): void {
    const text = `${this.#kernel.hostName} has ended by itself, and is restarted: it ${lastLine}`;
    this.#kernel.record({ kind: 'warned', cause: 'restart', text });
    this.#delayMs = Math.min(MAX_RESTART_MS, 2 * this.#delayMs);
    this.#restartedAt = this.#kernel.now + delayMs;
    this.#stop = this.#kernel.startTimer(delayMs, () => {
      this.#kernel.record({ kind: 'process-restarted' });
      this.#start();
    });
  }

  /** An adapter starts again at once, since the store would seem silent meanwhile. */
  setForAdapter(lastLine: string | undefined): void {
    const text = `the adapter has crashed, and is started again; this is no failure of the store: it ${lastLine}`;
    this.#kernel.recordOnce({ kind: 'warned', text });
    this.set(1);
  }
}
