import { must } from '../../../base/lib/assert.ts';
import { EVENT_KINDS } from '../../run/event-kinds.ts';

/** The possible outcomes of an operation. `EventLog.peer` stores an index into this list. */
export const OUTCOMES = ['ok', 'failed', 'unknown'] as const;

/** Sentinel for the row of an event that does not exist. */
export const NO_EVENT = -1;

/**
 * A trace in columnar form, for the player in the browser. Row n of each column describes event n. Typed
 * arrays keep a million events small, and can be transferred from a worker without copying.
 */
export interface EventLog {
  readonly length: number;
  /** The kind of event, encoded by `getKindCode`. For a note, the kind of the note. */
  readonly kind: Uint8Array<ArrayBuffer>;
  readonly tick: Int32Array<ArrayBuffer>;
  /** The node on which the event happened, or 0. */
  readonly node: Int32Array<ArrayBuffer>;
  /**
   * For a packet, the node at the other end. For a note, the node that it is about. For the end of an
   * operation, the index of its outcome in `OUTCOMES`. Otherwise 0.
   */
  readonly peer: Int32Array<ArrayBuffer>;
  /** For a packet, the kind of its message, encoded by `getKindCode`. Otherwise `NO_MESSAGE`. */
  readonly message: Uint8Array<ArrayBuffer>;
  /** The partner's row, or `NO_EVENT`: a send pairs with its delivery or drop, a request with its reply. */
  readonly partner: Int32Array<ArrayBuffer>;
}

/**
 * Returns the first row of each tick from 0 to `lastTick + 1`.
 * Tick t has the rows from `starts[t]` up to, but excluding, `starts[t + 1]`.
 */
export function findTickStarts({ tick, length }: EventLog, lastTick: number): Int32Array {
  const starts = new Int32Array(lastTick + 2).fill(length);
  // Go backward, so that the first row of each tick is written last.
  for (let row = length - 1; row >= 0; row -= 1) starts[tick[row] as number] = row;
  // A tick without events starts where the next one does.
  for (let t = lastTick; t >= 0; t -= 1) starts[t] = Math.min(starts[t] as number, starts[t + 1] as number);
  return starts;
}

/** The value in `EventLog.message` for events that carry no message. */
export const NO_MESSAGE = 255;

/** The codes of an own node's messages lie above those of `getKindCode`. Any further kinds keep the code of `guest`. */
export const OWN_CODES = { first: 222, firstPeriodic: 238, count: 16 };

const CODE_BY_KIND: ReadonlyMap<string, number> = new Map(EVENT_KINDS.map((name, code) => [name, code]));

/** Encodes the kind of an event, note or message as its index in `EVENT_KINDS`, or throws. */
export function getKindCode(name: string): number {
  return must(CODE_BY_KIND.get(name), `code of ${name}`);
}
