import { err } from './output.ts';

const UPDATE_INTERVAL_MS = 100;

/** A single, self-overwriting progress line on stderr. Prints nothing if stderr is not a terminal. */
export class ProgressLine {
  readonly #total: number;
  #doneCount = 0;
  #lastPrintedAt = 0;

  constructor(total: number) {
    this.#total = total;
  }

  /**
   * Counts one completed step, and redraws the line at most every `UPDATE_INTERVAL_MS`.
   * @param label printed after the count
   * @param total overrides the total, for callers that only have an estimate
   */
  step(label: string, total = this.#total): void {
    this.#doneCount += 1;
    const now = performance.now();
    if (now - this.#lastPrintedAt < UPDATE_INTERVAL_MS) return;
    this.#lastPrintedAt = now;

    err.showProgress(`${this.#doneCount} of ${total}  ${label}`);
  }
}
