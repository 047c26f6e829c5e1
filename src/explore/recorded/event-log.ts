import { must } from '../../lib/assert.ts';
import { EVENT_KINDS } from '../event-kinds.ts';

/** The outcomes of operations; an event log contains positions in this list. */
export const OUTCOMES = ['ok', 'failed', 'unknown'] as const;

/** Sentinel for the row of an event that does not exist. */
export const NONE = -1;

/**
 * The events of a run as columns, so that a million of them need little memory, and move between threads without being
 * copied. The number of an event is its row.
 */
export interface EventLog {
  readonly length: number;
  /** Codes of the kinds of events, see `getKindCode`; for a note the code of its own kind. */
  readonly kind: Uint8Array<ArrayBuffer>;
  readonly tick: Int32Array<ArrayBuffer>;
  /** The node of the event; 0 if there is none. */
  readonly node: Int32Array<ArrayBuffer>;
  /**
   * For a packet the other node, for a note the node that it is about; 0 if there is none. For the end of an operation its
   * outcome, as a position in `OUTCOMES`.
   */
  readonly peer: Int32Array<ArrayBuffer>;
  /** For a packet, the code of its message; otherwise `NO_MESSAGE`. */
  readonly message: Uint8Array<ArrayBuffer>;
  /**
   * The row of the paired event: a send is paired with its delivery or drop, and a request with its reply. `NONE`
   * if there is no pair.
   */
  readonly partner: Int32Array<ArrayBuffer>;
}

/** Finds the first row of each tick from 0 to `lastTick + 1`. Tick t has the rows `starts[t]` ≤ n < `starts[t + 1]`. */
export function tickStarts({ tick, length }: EventLog, lastTick: number): Int32Array {
  const starts = new Int32Array(lastTick + 2).fill(length);
  for (let row = length - 1; row >= 0; row -= 1) starts[tick[row] as number] = row;
  // A tick without events starts where the next one does.
  for (let t = lastTick; t >= 0; t -= 1) starts[t] = Math.min(starts[t] as number, starts[t + 1] as number);
  return starts;
}

/** Sentinel for the code of a message, for events without a message. */
export const NO_MESSAGE = 255;

const CODES: ReadonlyMap<string, number> = new Map(EVENT_KINDS.map((name, code) => [name, code]));

/** The code of a kind of events, notes or messages: its position in `EVENT_KINDS`. */
export function getKindCode(name: string): number {
  return must(CODES.get(name), `code of ${name}`);
}
