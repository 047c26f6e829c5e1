import { performance } from 'node:perf_hooks';
import { ChurnMap } from '../../../base/lib/churn-map.ts';

/** When rearming, due times are rounded up to a multiple of this, so that nearby timers fire together. */
const RESOLUTION_MS = 4;

/**
 * Multiplexes many timers onto a single `setTimeout`. Nearly all timers are request timeouts that get
 * canceled, so `set` and `cancel` usually just update a map. The map is only scanned when the earliest timer
 * is due, and by then it is almost empty.
 */
export class Timers<Timer extends number> {
  /** The due time of each pending timer. */
  readonly #dueTimes = new ChurnMap<Timer, number>();
  readonly #onElapsed: (timer: Timer) => void;
  #handle: NodeJS.Timeout | undefined;
  /** When the underlying `setTimeout` is due; infinite if it is not armed. */
  #armedForTime = Number.POSITIVE_INFINITY;

  constructor(onElapsed: (timer: Timer) => void) {
    this.#onElapsed = onElapsed;
  }

  /** Sets or reschedules a timer. `dueAt` is a `performance.now()` time. */
  set(timer: Timer, dueAt: number): void {
    this.#dueTimes.set(timer, dueAt);
    if (dueAt < this.#armedForTime) this.#arm(dueAt);
  }

  cancel(timer: Timer): void {
    this.#dueTimes.delete(timer);
  }

  cancelAll(): void {
    clearTimeout(this.#handle);
    this.#dueTimes.clear();
    this.#armedForTime = Number.POSITIVE_INFINITY;
  }

  #arm(dueAt: number): void {
    clearTimeout(this.#handle);
    this.#armedForTime = dueAt;
    const waitMs = Math.max(1, Math.ceil(dueAt - performance.now()));
    // setImmediate lets I/O run first: after a process pause, replies that have arrived must not time out.
    this.#handle = setTimeout(() => setImmediate(() => this.#fireDueTimers()), waitMs);
  }

  #fireDueTimers(): void {
    this.#armedForTime = Number.POSITIVE_INFINITY;
    const now = performance.now();
    const dueTimers = [...this.#dueTimes.entries()]
      .filter(([, dueAt]) => dueAt <= now)
      .sort(([, a], [, b]) => a - b);
    // An earlier callback may have canceled or rescheduled a later timer.
    for (const [timer, dueAt] of dueTimers) if (this.#dueTimes.get(timer) === dueAt) this.#fire(timer);
    let nextDueAt = Number.POSITIVE_INFINITY;
    for (const dueAt of this.#dueTimes.values()) nextDueAt = Math.min(nextDueAt, dueAt);
    if (nextDueAt < this.#armedForTime) this.#arm(Math.ceil(nextDueAt / RESOLUTION_MS) * RESOLUTION_MS);
  }

  #fire(timer: Timer): void {
    this.#dueTimes.delete(timer);
    this.#onElapsed(timer);
  }
}
