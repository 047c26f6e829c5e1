import { err, out } from '../../../cli/output.ts';
import { createActDetails } from '../../../cli/run/act-details.ts';
import { ActFormatter } from '../../../runner/report/terminal/act-formatter.ts';
import type { Paint } from '../../../runner/report/terminal/paint.ts';
import { ClientHistory, chooseHistoryModel } from '../../../runner/run/client-history.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';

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
  /** Requests are counted as in the run's result, where a read that finds no value is ok, for example. */
  readonly #history: ClientHistory;
  readonly #counts = { invoke: 0, ok: 0, fail: 0, info: 0 };
  #currentTick = 0;

  constructor(scenario: Scenario, paint: Paint) {
    this.#endTick = scenario.endTick;
    this.#history = new ClientHistory(chooseHistoryModel(scenario));
    this.#actFormatter = new ActFormatter(createActDetails(scenario), paint);
    this.#timer = setInterval(
      () => this.#printProgress(),
      this.#isTerminal ? TERMINAL_INTERVAL_MS : LOG_INTERVAL_MS,
    );
  }

  record(event: RareEvent): void {
    this.#currentTick = event.tick;
    const clientEvent = this.#history.add(event);
    // A workload of transactions or locks makes calls instead.
    if (event.kind === 'called') this.#counts.invoke += 1;
    if (event.kind === 'returned') this.#counts[classifyReply(event.text)] += 1;
    if (clientEvent !== undefined) this.#counts[clientEvent.sloppy ? 'ok' : clientEvent.type] += 1;
    this.#printLines(this.#actFormatter.add(event));
  }

  end(): void {
    clearInterval(this.#timer);
    err.clearProgress();
    this.#printLines(this.#actFormatter.end());
  }

  formatCounts(): string {
    const { invoke, ok, fail, info } = this.#counts;
    return `${invoke} requests so far, ${ok} ok, ${fail} failed, ${info} unknown`;
  }

  #printLines(lines: readonly string[]): void {
    if (lines.length > 0) err.clearProgress();
    out.lines(lines);
  }

  #printProgress(): void {
    // On real processes, a tick is one millisecond.
    const timeText =
      this.#currentTick === 0
        ? `starting, ${formatSeconds(performance.now() - this.#startedAt)}`
        : `${formatSeconds(this.#currentTick)} of ${formatSeconds(this.#endTick)}`;
    const text = `  ${timeText}: ${this.formatCounts()}`;
    if (this.#isTerminal) err.showProgress(text);
    else err.line(text);
  }
}

function formatSeconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)} s`;
}

function classifyReply(text: string | undefined): 'ok' | 'fail' | 'info' {
  if (text === undefined) return 'info';
  return (JSON.parse(text) as { readonly type: string }).type === 'error' ? 'fail' : 'ok';
}
