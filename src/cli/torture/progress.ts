import { ActFormatter } from '../../report/terminal/act-formatter.ts';
import type { Paint } from '../../report/terminal/paint.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { RareEvent } from '../../trace/event.ts';
import { ERASE_LINE, err, out } from '../output.ts';
import { createActDetails } from '../run/act-details.ts';

const TERMINAL_INTERVAL_MS = 200;
const LOG_INTERVAL_MS = 10_000;

/**
 * Live output for a torture run (a scenario on real processes): prints faults as they happen, and a periodic
 * line of request counts.
 */
export class TortureProgress {
  readonly #endTick: number;
  readonly #actFormatter: ActFormatter;
  readonly #isTerminal = err.isTerminal;
  readonly #startedAt = performance.now();
  readonly #timer: NodeJS.Timeout;
  readonly #counts = { requested: 0, ok: 0, failed: 0, unknown: 0 };
  #currentTick = 0;

  constructor(scenario: Scenario, paint: Paint) {
    this.#endTick = scenario.endTick;
    this.#actFormatter = new ActFormatter(createActDetails(scenario), paint);
    this.#timer = setInterval(
      () => this.#printProgress(),
      this.#isTerminal ? TERMINAL_INTERVAL_MS : LOG_INTERVAL_MS,
    );
  }

  record(event: RareEvent): void {
    this.#currentTick = event.tick;
    if (event.kind === 'requested') this.#counts.requested += 1;
    else if (event.kind === 'replied') this.#counts[event.outcome.kind] += 1;
    else if (event.kind === 'gave-up') this.#counts.unknown += 1;
    this.#printLines(this.#actFormatter.add(event));
  }

  end(): void {
    clearInterval(this.#timer);
    if (this.#isTerminal) err.write(ERASE_LINE);
    this.#printLines(this.#actFormatter.end());
  }

  #printLines(lines: readonly string[]): void {
    if (lines.length > 0 && this.#isTerminal) err.write(ERASE_LINE);
    out.lines(lines);
  }

  #printProgress(): void {
    const { requested, ok, failed, unknown } = this.#counts;
    // On real processes, a tick is one millisecond.
    const timeText =
      this.#currentTick === 0
        ? `starting, ${formatSeconds(performance.now() - this.#startedAt)}`
        : `${formatSeconds(this.#currentTick)} of ${formatSeconds(this.#endTick)}`;
    const text = `  ${timeText}: ${requested} asked, ${ok} ok, ${failed} failed, ${unknown} unknown`;
    if (this.#isTerminal) err.write(`${ERASE_LINE}${text}`);
    else err.line(text);
  }
}

function formatSeconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)} s`;
}
