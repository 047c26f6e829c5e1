import { formatProgress } from '../../report/terminal/sweep.ts';
import type { SweepProgress } from '../../sweep/sweep.ts';
import { ERASE_LINE, err } from '../output.ts';

const TERMINAL_INTERVAL_MS = 200;
const LOG_INTERVAL_MS = 10_000;

/** Prints the progress of a sweep: one line that is updated on a terminal, a new line every ten seconds elsewhere. */
export class ProgressPrinter {
  readonly #isTerminal = err.isTerminal;
  readonly #timer: NodeJS.Timeout;
  readonly #startedAt = performance.now();
  readonly #timeMs: number | undefined;
  #firstProgress: SweepProgress | undefined;
  #lastProgress: SweepProgress | undefined;
  #workers: number | undefined;

  /** @param timeMs the time limit of the sweep, if it has one */
  constructor(timeMs: number | undefined) {
    this.#timeMs = timeMs;
    this.#timer = setInterval(() => this.#print(), this.#isTerminal ? TERMINAL_INTERVAL_MS : LOG_INTERVAL_MS);
    this.#timer.unref();
  }

  update(progress: SweepProgress): void {
    this.#firstProgress ??= progress;
    this.#lastProgress = progress;
  }

  /** @param processes the number that take batches from the queue at the moment */
  updateWorkers(processes: number): void {
    this.#workers = processes;
  }

  /** The number of runs since this process started, without those of a resumed journal, and the time since. */
  get throughput(): { readonly runs: number; readonly millis: number } {
    const runs = (this.#lastProgress?.done ?? 0) - (this.#firstProgress?.done ?? 0);
    return { runs, millis: performance.now() - this.#startedAt };
  }

  end(): void {
    clearInterval(this.#timer);
    if (this.#isTerminal) err.write(ERASE_LINE);
  }

  #print(): void {
    if (this.#lastProgress === undefined) return;
    const text = formatProgress(this.#lastProgress, this.throughput, {
      timeMs: this.#timeMs,
      workers: this.#workers,
    });
    if (this.#isTerminal) err.write(`${ERASE_LINE}${text}`);
    else err.line(text);
  }
}
