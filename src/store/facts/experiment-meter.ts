import type { RareEvent, TraceEvent } from '../../sim/trace/event.ts';
import type { AnyMessage } from '../../sim/trace/kinds.ts';
import { measureStaleness } from '../checks/staleness.ts';
import { StoreTrace } from '../checks/store-trace.ts';
import { measureMessage } from '../format/message-size.ts';
import type { RunFacts } from './run-facts.ts';
import { percentile, RunMeasurer } from './run-measurer.ts';
import { divide } from './store-observer.ts';

/** Measures the facts that cost time for each message or request, and that only an experiment shows. */
export class ExperimentMeter {
  readonly #trace = new StoreTrace();
  readonly #measurer = new RunMeasurer();
  #messageCount = 0;
  #bytes = 0;
  /** A round of gossip sends one message to several nodes. */
  #last: { readonly message: AnyMessage; readonly bytes: number } | undefined;

  addRare(event: RareEvent): void {
    this.#trace.add(event);
    this.#measurer.add(event);
  }

  add(event: TraceEvent): void {
    if (event.kind !== 'sent') return;
    const { message } = event;
    if (this.#last?.message !== message) this.#last = { message, bytes: measureMessage(message) };
    this.#messageCount += 1;
    this.#bytes += this.#last.bytes;
  }

  addTo(facts: RunFacts): RunFacts {
    const { reads, stale } = measureStaleness(this.#trace);
    const { readLatencies, writeLatencies } = this.#measurer.end();
    const bytes = ((facts.figures.messagesPerNodeTick ?? 0) * this.#bytes) / Math.max(1, this.#messageCount);
    const figures = {
      ...facts.figures,
      staleReadShare: divide(stale.length, reads),
      readTicksP50: percentile(readLatencies, 50) ?? null,
      readTicksP99: percentile(readLatencies, 99) ?? null,
      writeTicksP50: percentile(writeLatencies, 50) ?? null,
      writeTicksP99: percentile(writeLatencies, 99) ?? null,
      bytesPerNodeTick: Math.round(10 * bytes) / 10,
    };
    return { ...facts, figures };
  }
}
