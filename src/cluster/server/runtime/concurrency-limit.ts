import { Queue } from '../../../base/lib/queue.ts';

/** With a lower limit, a machine that is merely busy with other programs would queue requests. */
const MIN_LIMIT = 64;
const MAX_LIMIT = 4_096;
/** Factor by which the limit shrinks after a slow reply. */
const SHRINK_FACTOR = 7 / 8;

interface WaitingOperation {
  readonly tryStart: () => boolean;
  readonly weight: number;
  readonly queuedAt: number;
}

/**
 * An adaptive limit on how many operations a node runs at once, used by `RequestQueue`. Excess operations
 * wait in FIFO order, so that overload causes queueing instead of timeouts.
 *
 * The limit follows AIMD (Chiu and Jain, "Analysis of the increase and decrease algorithms", 1989). It grows
 * by one per `limit` fast replies, and shrinks by an eighth after a slow reply, at most once per `limit`
 * replies.
 *
 * An operation also has a weight: the memory that it holds while it runs. Their sum has a fixed limit.
 */
export class ConcurrencyLimit {
  readonly #slowMs: number;
  readonly #maxWeight: number;
  readonly #now: () => number;
  readonly #schedule: (callback: () => void) => void;
  readonly #queue = new Queue<WaitingOperation>();
  /** Fractional, because each fast reply adds `1 / #limit`. */
  #limit = MIN_LIMIT;
  #runningCount = 0;
  #runningWeight = 0;
  /** How many more replies must arrive before the limit may shrink again. */
  #repliesUntilShrink = 0;

  /**
   * @param limits a reply that takes `slowMs` counts as slow, so that should be well below the timeout
   * @param now returns the time in milliseconds
   * @param schedule runs the callback that starts queued operations, either immediately or deferred
   */
  constructor(
    { slowMs, maxWeight }: { readonly slowMs: number; readonly maxWeight: number },
    now: () => number,
    schedule: (callback: () => void) => void = (callback) => callback(),
  ) {
    this.#slowMs = slowMs;
    this.#maxWeight = maxWeight;
    this.#now = now;
    this.#schedule = schedule;
  }

  /**
   * Starts an operation now, or queues it if the limit is reached.
   * @param tryStart returns whether the operation started. If it did, the caller must call `finish` later, with the same weight.
   */
  run(tryStart: () => boolean, weight = 0): void {
    if (this.#hasRoom(weight)) this.#start(tryStart, weight);
    else this.#queue.push({ tryStart, weight, queuedAt: this.#now() });
  }

  /** How long the oldest queued operation has waited, as an estimate of the wait for a new one. */
  get waitMs(): number {
    const next = this.#queue.first;
    return next === undefined ? 0 : this.#now() - next.queuedAt;
  }

  /** Reports that an operation has finished. Adjusts the limit and starts queued operations. */
  finish(durationMs: number, weight = 0): void {
    this.#runningCount -= 1;
    this.#runningWeight -= weight;
    this.#repliesUntilShrink -= 1;
    if (durationMs < this.#slowMs) this.#limit = Math.min(MAX_LIMIT, this.#limit + 1 / this.#limit);
    else if (this.#repliesUntilShrink <= 0) {
      this.#limit = Math.max(MIN_LIMIT, this.#limit * SHRINK_FACTOR);
      this.#repliesUntilShrink = this.#limit;
    }
    if (this.#queue.length > 0) this.#schedule(() => this.#startQueued());
  }

  /** The last operation may pass the limit of weight, so that each can start, and none waits for lighter ones. */
  #hasRoom(weight: number): boolean {
    return this.#runningCount < this.#limit && (weight === 0 || this.#runningWeight < this.#maxWeight);
  }

  #startQueued(): void {
    for (let next = this.#queue.first; next && this.#hasRoom(next.weight); next = this.#queue.first) {
      this.#queue.shift();
      this.#start(next.tryStart, next.weight);
    }
  }

  #start(tryStart: () => boolean, weight: number): void {
    // Counted first, because the operation may finish, and call `finish`, before `tryStart` returns.
    this.#runningCount += 1;
    this.#runningWeight += weight;
    if (tryStart()) return;
    this.#runningCount -= 1;
    this.#runningWeight -= weight;
  }
}
