import { performance } from 'node:perf_hooks';
import { ChurnMap } from '../../lib/churn-map.ts';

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
  #armedFor = Number.POSITIVE_INFINITY;

  constructor(onElapsed: (timer: Timer) => void) {
    this.#onElapsed = onElapsed;
  }

  /** Sets or reschedules a timer. `due` is a `performance.now()` time. */
  set(timer: Timer, due: number): void {
    this.#dueTimes.set(timer, due);
    if (due < this.#armedFor) this.#arm(due);
  }

  cancel(timer: Timer): void {
    this.#dueTimes.delete(timer);
  }

  cancelAll(): void {
    clearTimeout(this.#handle);
    this.#dueTimes.clear();
    this.#armedFor = Number.POSITIVE_INFINITY;
  }

  #arm(due: number): void {
    clearTimeout(this.#handle);
    this.#armedFor = due;
    const waitMs = Math.max(1, Math.ceil(due - performance.now()));
    // setImmediate lets pending I/O run first. After a process pause, replies that have arrived must not time
    // out.
    this.#handle = setTimeout(() => setImmediate(() => this.#fireDueTimers()), waitMs);
  }

  #fireDueTimers(): void {
    this.#armedFor = Number.POSITIVE_INFINITY;
    const now = performance.now();
    const dueTimers = [...this.#dueTimes.entries()]
      .filter(([, due]) => due <= now)
      .sort(([, a], [, b]) => a - b);
    // An earlier callback may have canceled or rescheduled a later timer.
    for (const [timer, due] of dueTimers) if (this.#dueTimes.get(timer) === due) this.#fire(timer);
    let nextDue = Number.POSITIVE_INFINITY;
    for (const due of this.#dueTimes.values()) nextDue = Math.min(nextDue, due);
    if (nextDue < this.#armedFor) this.#arm(Math.ceil(nextDue / RESOLUTION_MS) * RESOLUTION_MS);
  }

  #fire(timer: Timer): void {
    this.#dueTimes.delete(timer);
    this.#onElapsed(timer);
  }
}
