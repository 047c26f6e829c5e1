import { Queue } from '../../../base/lib/queue.ts';

/** With a lower limit, a machine that is merely busy with other programs would queue requests. */
const MIN_LIMIT = 64;
const MAX_LIMIT = 4_096;
/** Factor by which the limit shrinks after a slow reply. */
const SHRINK_FACTOR = 7 / 8;

interface WaitingOperation {
  readonly tryStart: () => boolean;
  readonly queuedAt: number;
}

/**
 * An adaptive limit on how many operations a node runs at once, used by `RequestQueue`. Excess operations
 * wait in FIFO order, so that overload causes queueing instead of timeouts.
 *
 * The limit follows AIMD (Chiu and Jain, "Analysis of the increase and decrease algorithms", 1989). It grows
 * by one per `limit` fast replies, and shrinks by an eighth after a slow reply, at most once per `limit`
 * replies.
 */
export class ConcurrencyLimit {
  readonly #slowMs: number;
  readonly #now: () => number;
  readonly #schedule: (callback: () => void) => void;
  readonly #queue = new Queue<WaitingOperation>();
  /** Fractional, because each fast reply adds `1 / #limit`. */
  #limit = MIN_LIMIT;
  #runningCount = 0;
  /** How many more replies must arrive before the limit may shrink again. */
  #repliesUntilShrink = 0;

  /**
   * @param slowMs a reply that takes at least this long counts as slow; should be well below the timeout
   * @param now returns the time in milliseconds
   * @param schedule runs the callback that starts queued operations, either immediately or deferred
   */
  constructor(
    slowMs: number,
    now: () => number,
    schedule: (callback: () => void) => void = (callback) => callback(),
  ) {
    this.#slowMs = slowMs;
    this.#now = now;
    this.#schedule = schedule;
  }

  /**
   * Starts an operation now, or queues it if the limit is reached.
   * @param tryStart returns whether the operation started. If it did, the caller must call `finish` later.
   */
  run(tryStart: () => boolean): void {
    if (this.#runningCount >= this.#limit) this.#queue.push({ tryStart, queuedAt: this.#now() });
    else this.#start(tryStart);
  }

  /** How long the oldest queued operation has waited, as an estimate of the wait for a new one. */
  get waitMs(): number {
    const next = this.#queue.first;
    return next === undefined ? 0 : this.#now() - next.queuedAt;
  }

  /** Reports that an operation has finished. Adjusts the limit and starts queued operations. */
  finish(durationMs: number): void {
    this.#runningCount -= 1;
    this.#repliesUntilShrink -= 1;
    if (durationMs < this.#slowMs) this.#limit = Math.min(MAX_LIMIT, this.#limit + 1 / this.#limit);
    else if (this.#repliesUntilShrink <= 0) {
      this.#limit = Math.max(MIN_LIMIT, this.#limit * SHRINK_FACTOR);
      this.#repliesUntilShrink = this.#limit;
    }
    if (this.#queue.length > 0) this.#schedule(() => this.#startQueued());
  }

  #startQueued(): void {
    while (this.#runningCount < this.#limit) {
      const next = this.#queue.shift();
      if (next === undefined) return;
      this.#start(next.tryStart);
    }
  }

  #start(tryStart: () => boolean): void {
    // Counted first, because the operation may finish, and call `finish`, before `tryStart` returns.
    this.#runningCount += 1;
    if (!tryStart()) this.#runningCount -= 1;
  }
}
