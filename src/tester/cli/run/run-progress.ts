import { err } from '../../../cli/output.ts';
import { type ObservedStep, observeSteps } from '../../services/native/step-observer.ts';

const UPDATE_INTERVAL_MS = 1000;

/** Shows on a terminal how far a long run with real programs is, and which host takes the most real time. */
export class RunProgress {
  readonly #endTick: number;
  /** The real time of each host since the last update. */
  readonly #waitedMs = new Map<string, number>();
  /** Unset before the first step, since `performance` loads modules that a run without real programs does not need. */
  #updatedAt: number | undefined;

  constructor(endTick: number) {
    this.#endTick = endTick;
  }

  showDuring<T>(run: () => T): T {
    if (!err.isTerminal) return run();
    try {
      return observeSteps((step) => this.#add(step), run);
    } finally {
      err.clearProgress();
    }
  }

  #add({ hostName, nowNs, waitedMs }: ObservedStep): void {
    this.#waitedMs.set(hostName, (this.#waitedMs.get(hostName) ?? 0) + waitedMs);
    this.#updatedAt ??= performance.now() - waitedMs;
    const elapsedMs = performance.now() - this.#updatedAt;
    if (elapsedMs < UPDATE_INTERVAL_MS) return;
    const [busiest, busyMs] = [...this.#waitedMs].reduce((most, host) => (host[1] > most[1] ? host : most));
    const time = `${(nowNs / 1e9).toFixed(1)} of ${(this.#endTick / 1000).toFixed(1)} s simulated`;
    err.showProgress(`${time}; ${busiest} takes ${Math.round((100 * busyMs) / elapsedMs)}% of the real time`);
    this.#waitedMs.clear();
    this.#updatedAt = performance.now();
  }
}
