import type { EventLog } from '../../explore/recorded/event-log.ts';
import { getKindCode, NONE } from '../../explore/recorded/event-log.ts';

const BLOCK_PACKETS = 512;
const SENT = getKindCode('sent');
const DROPPED = getKindCode('dropped');

/** An index of the packets in a log, to find those that were in transit in a time range. */
export class SpanIndex {
  /** The indexes of the events that sent them, ascending. */
  readonly sendEvents: Int32Array;
  /** The tick at which each packet arrived or was lost; without such an event, the tick in which it was sent. */
  readonly ends: Int32Array;
  /** The number of lost packets before each one. */
  readonly #lost: Int32Array;
  readonly #log: EventLog;
  /** The latest end in each block of packets. */
  readonly #latest: Int32Array;

  /** @param isIncluded filters the packets by the index of the event that sent them */
  constructor(log: EventLog, isIncluded?: (at: number) => boolean) {
    this.#log = log;
    const rows = new Int32Array(log.length);
    let count = 0;
    for (let at = 0; at < log.length; at += 1) {
      if (log.kind[at] !== SENT || isIncluded?.(at) === false) continue;
      rows[count] = at;
      count += 1;
    }
    this.sendEvents = rows.slice(0, count);
    this.ends = new Int32Array(count);
    this.#latest = new Int32Array(Math.ceil(count / BLOCK_PACKETS));
    this.#lost = new Int32Array(count + 1);
    for (let nth = 0; nth < count; nth += 1) {
      const at = this.sendEvents[nth] as number;
      const partner = log.partner[at] as number;
      const end = log.tick[partner === NONE ? at : partner] as number;
      this.ends[nth] = end;
      const isLost = partner !== NONE && log.kind[partner] === DROPPED;
      this.#lost[nth + 1] = (this.#lost[nth] as number) + (isLost ? 1 : 0);
      const block = Math.floor(nth / BLOCK_PACKETS);
      if (end > (this.#latest[block] as number)) this.#latest[block] = end;
    }
  }

  /** Visits the packets that were in transit between two ticks, by their index in `sendEvents`. */
  visit(from: number, to: number, visitor: (nth: number) => void): void {
    const { tick } = this.#log;
    const until = this.#sentUpTo(to);
    for (let first = 0; first < until; first += BLOCK_PACKETS) {
      if ((this.#latest[first / BLOCK_PACKETS] as number) < from) continue;
      for (let nth = first; nth < Math.min(first + BLOCK_PACKETS, until); nth += 1)
        if ((this.ends[nth] as number) >= from && (tick[this.sendEvents[nth] as number] as number) <= to)
          visitor(nth);
    }
  }

  /** The packets that were sent between two ticks: their indexes in `sendEvents` are `first` … `end - 1`. */
  sentIn(from: number, to: number): readonly [first: number, end: number] {
    return [this.#sentUpTo(from - 1), this.#sentUpTo(to)];
  }

  /** The number of lost packets with the indexes `first` … `end - 1`. */
  lostIn(first: number, end: number): number {
    return (this.#lost[end] as number) - (this.#lost[first] as number);
  }

  /** The number of packets that were sent until the end of a tick. */
  #sentUpTo(lastTick: number): number {
    let low = 0;
    let high = this.sendEvents.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#log.tick[this.sendEvents[middle] as number] as number) <= lastTick) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
