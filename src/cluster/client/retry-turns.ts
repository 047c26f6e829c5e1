import { waitAtMost } from './retry.ts';

/** A function that is slow, or waits for another transaction on its key, holds up the next for this long. */
const MAX_TURN_MS = 1_000;

/**
 * Lets the transactions of one client that have conflicted on the same key repeat one after the other. Together,
 * only one could commit in each round, so n of them would take n²/2 attempts.
 */
export class RetryTurns {
  /** For each key, when the last turn that was asked for ends. */
  readonly #lastEnds = new Map<string, Promise<void>>();

  /** Runs `attempt` in its turn, or after `maxWaitMs`. */
  run<Result>(key: string, maxWaitMs: number, attempt: () => Promise<Result>): Promise<Result> {
    const start = waitAtMost(maxWaitMs, this.#lastEnds.get(key) ?? Promise.resolve());
    const result = start.then(attempt);
    const end = start.then(async () => {
      await waitAtMost(MAX_TURN_MS, Promise.allSettled([result]));
      if (this.#lastEnds.get(key) === end) this.#lastEnds.delete(key);
    });
    this.#lastEnds.set(key, end);
    return result;
  }
}
