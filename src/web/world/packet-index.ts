import { lowerBound } from '../../base/lib/lower-bound.ts';
import { type EventLog, getKindCode, NO_EVENT } from '../../runner/report/recording/event-log.ts';

const BLOCK_PACKETS = 512;
const SENT = getKindCode('sent');
const DROPPED = getKindCode('dropped');

/**
 * An interval index over the packets of a run. The message diagram and the ring use it to find the packets in
 * flight during a range of ticks.
 *
 * Packets are numbered in send order. Each block of `BLOCK_PACKETS` packets stores its latest end tick, so a
 * query can skip the blocks whose packets had all ended before the range.
 */
export class PacketIndex {
  /** The index in the event log of each packet's send event, ascending. */
  readonly sendEvents: Int32Array;
  /** The tick at which each packet was delivered or dropped, or its send tick if neither happened. */
  readonly endTicks: Int32Array;
  /** Prefix sums: entry i is the number of lost packets among the first i packets. */
  readonly #lostBefore: Int32Array;
  readonly #log: EventLog;
  /** The latest end tick in each block. */
  readonly #latestEndByBlock: Int32Array;

  /** @param isIncluded selects the packets to index, given the index of their send event */
  constructor(log: EventLog, isIncluded?: (eventIndex: number) => boolean) {
    this.#log = log;
    const sendEvents = new Int32Array(log.length);
    let count = 0;
    for (let eventIndex = 0; eventIndex < log.length; eventIndex += 1) {
      if (log.kind[eventIndex] !== SENT || isIncluded?.(eventIndex) === false) continue;
      sendEvents[count] = eventIndex;
      count += 1;
    }
    this.sendEvents = sendEvents.slice(0, count);
    this.endTicks = new Int32Array(count);
    this.#latestEndByBlock = new Int32Array(Math.ceil(count / BLOCK_PACKETS));
    this.#lostBefore = new Int32Array(count + 1);
    for (let packet = 0; packet < count; packet += 1) {
      const eventIndex = this.sendEvents[packet] as number;
      const endEvent = log.partner[eventIndex] as number;
      const endTick = log.tick[endEvent === NO_EVENT ? eventIndex : endEvent] as number;
      this.endTicks[packet] = endTick;
      const isLost = endEvent !== NO_EVENT && log.kind[endEvent] === DROPPED;
      this.#lostBefore[packet + 1] = (this.#lostBefore[packet] as number) + (isLost ? 1 : 0);
      const block = Math.floor(packet / BLOCK_PACKETS);
      if (endTick > (this.#latestEndByBlock[block] as number)) this.#latestEndByBlock[block] = endTick;
    }
  }

  /** Calls `visitor` with the number of each packet in flight in the ticks `from` to `to`, inclusive. */
  visit(from: number, to: number, visitor: (packet: number) => void): void {
    const sentCount = this.#countSentThrough(to);
    for (let blockStart = 0; blockStart < sentCount; blockStart += BLOCK_PACKETS) {
      if ((this.#latestEndByBlock[blockStart / BLOCK_PACKETS] as number) < from) continue;
      for (let packet = blockStart; packet < Math.min(blockStart + BLOCK_PACKETS, sentCount); packet += 1)
        if ((this.endTicks[packet] as number) >= from) visitor(packet);
    }
  }

  /** Returns the half-open range of packet numbers sent between the ticks `from` and `to`, inclusive. */
  findSentRange(from: number, to: number): readonly [first: number, end: number] {
    return [this.#countSentThrough(from - 1), this.#countSentThrough(to)];
  }

  /** Counts the lost packets in the half-open range of packet numbers. */
  countLost(first: number, end: number): number {
    return (this.#lostBefore[end] as number) - (this.#lostBefore[first] as number);
  }

  /** Counts the packets sent up to and including `lastTick`. */
  #countSentThrough(lastTick: number): number {
    return lowerBound(this.sendEvents, lowerBound(this.#log.tick, lastTick + 1));
  }
}
