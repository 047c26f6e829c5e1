import { EventReader } from '../../../src/check/formats/event-reader.ts';
import type { History } from '../../../src/check/history/history.ts';
import { pairEvents } from '../../../src/check/history/pair-events.ts';
import { toHistory } from '../../../src/check/history/to-history.ts';

/** Parses a history of registers or of a store. @throws HistoryError if it is invalid */
export function readHistory(text: string): History {
  const reader = new HistoryReader();
  reader.push(text);
  return reader.finish();
}

/** Parses such a history from text that arrives in chunks of any length. */
export class HistoryReader {
  readonly #events = new EventReader();

  push(chunk: string): void {
    this.#events.push(chunk);
  }

  finish(): History {
    this.#events.finish();
    const { table } = this.#events;
    return toHistory(table, pairEvents(table));
  }
}
