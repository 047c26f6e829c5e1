import { formatProgress } from '../../runner/report/terminal/sweep.ts';
import type { SweepProgress } from '../../runner/sweep/sweep.ts';
import { ERASE_LINE, err } from '../output.ts';

const TERMINAL_INTERVAL_MS = 200;
const LOG_INTERVAL_MS = 10_000;

/** Prints the progress of a sweep to stderr: one self-updating line on a terminal, or else periodic lines. */
export class ProgressPrinter {
  readonly #isTerminal = err.isTerminal;
  readonly #timer: NodeJS.Timeout;
  readonly #startedAt = performance.now();
  readonly #timeLimitMs: number | undefined;
  #firstProgress: SweepProgress | undefined;
  #lastProgress: SweepProgress | undefined;
  #workerCount: number | undefined;

  constructor(timeLimitMs: number | undefined) {
    this.#timeLimitMs = timeLimitMs;
    this.#timer = setInterval(() => this.#print(), this.#isTerminal ? TERMINAL_INTERVAL_MS : LOG_INTERVAL_MS);
    this.#timer.unref();
  }

  update(progress: SweepProgress): void {
    this.#firstProgress ??= progress;
    this.#lastProgress = progress;
  }

  /** Sets the number of worker processes currently connected to the queue. */
  updateWorkers(workerCount: number): void {
    this.#workerCount = workerCount;
  }

  /** The runs completed and time elapsed in this process, excluding results loaded from a resumed journal. */
  get throughput(): { readonly runs: number; readonly elapsedMs: number } {
    const runs = (this.#lastProgress?.done ?? 0) - (this.#firstProgress?.done ?? 0);
    return { runs, elapsedMs: performance.now() - this.#startedAt };
  }

  end(): void {
    clearInterval(this.#timer);
    if (this.#isTerminal) err.write(ERASE_LINE);
  }

  #print(): void {
    if (this.#lastProgress === undefined) return;
    const text = formatProgress(this.#lastProgress, this.throughput, {
      timeLimitMs: this.#timeLimitMs,
      workerCount: this.#workerCount,
    });
    if (this.#isTerminal) err.write(`${ERASE_LINE}${text}`);
    else err.line(text);
  }
}
