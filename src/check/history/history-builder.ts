import type { HistoryEvent } from './event.ts';
import { EventTable } from './event-table.ts';
import type { History } from './history.ts';
import { pairEvents } from './pair-events.ts';
import { toHistory } from './to-history.ts';

/** Builds a `History` from in-memory events, such as those of a simulated run. Errors count events from 1. */
export class HistoryBuilder {
  readonly #events = new EventTable();

  add({ type, process, operation, key, value, time }: HistoryEvent): void {
    const events = this.#events;
    const line = events.size + 1;
    events.add(type, events.findOrAddProcess(process), operation, key, value, time ?? Number.NaN, line);
  }

  /** Pairs the events added so far. Throws a `HistoryError` if they are not a valid history. */
  build(): History {
    return toHistory(this.#events, pairEvents(this.#events));
  }
}
