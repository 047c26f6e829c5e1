/** A gap between two checks that is longer than this counts as a pause. */
const MIN_PAUSE_MS = 500;
/** How long after a pause the process is assumed to be working through delayed events. */
const CATCH_UP_MS = 1_000;

/**
 * Detects that this process was paused, for example by SIGSTOP or a long garbage collection. `RequestQueue` uses it
 * because the clients of requests that arrive right after a pause may have given up long ago.
 * It misses a suspension of the machine, during which the monotonic clock stands still.
 */
export class PauseDetector {
  #lastCheckAt: number;
  #catchingUpUntil = Number.NEGATIVE_INFINITY;

  /** All times are in milliseconds, from a monotonic clock. */
  constructor(now: number) {
    this.#lastCheckAt = now;
  }

  /** Returns whether the process recently resumed from a pause. Must be called several times per second. */
  check(now: number): boolean {
    if (now - this.#lastCheckAt > MIN_PAUSE_MS) this.#catchingUpUntil = now + CATCH_UP_MS;
    this.#lastCheckAt = now;
    return now < this.#catchingUpUntil;
  }
}
