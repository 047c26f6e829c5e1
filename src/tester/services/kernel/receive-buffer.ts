import { Queue } from '../../../base/lib/queue.ts';
import type { Dice } from '../../../base/lib/random.ts';
import { RECEIVE_BUFFER_BYTES, SEGMENT_BYTES, type Segment } from './segment.ts';

/** What Node and most other programs ask for in one read. */
const MAX_READ_BYTES = 65_536;

/** The receiving half of a TCP connection: it puts segments in order, and keeps their bytes until they are read. */
export class ReceiveBuffer {
  /** The next sequence number that is expected. The peer's `open` has number 0. */
  nextSeq = 0;
  /** Whether the peer's `end` has arrived, and all before it. */
  hasEnded = false;
  /** Segments that arrived before their predecessors, by sequence number. */
  readonly #outOfOrder = new Map<number, Segment>();
  /** The payloads of the packets that are in order. */
  readonly #unread = new Queue<string>();
  #readOfFirst = 0;
  #unreadBytes = 0;

  get unreadBytes(): number {
    return this.#unreadBytes;
  }

  get freeBytes(): number {
    return RECEIVE_BUFFER_BYTES - this.#unreadBytes;
  }

  /** Adds a segment. A sender repeats a packet unchanged, so segments never overlap in part. */
  add(segment: Segment, seq: number): void {
    if (seq > this.nextSeq) this.#outOfOrder.set(seq, segment);
    if (seq !== this.nextSeq) return;
    for (
      let next: Segment | undefined = segment;
      next !== undefined;
      next = this.#outOfOrder.get(this.nextSeq)
    ) {
      this.#outOfOrder.delete(this.nextSeq);
      const { kind, data } = next;
      this.nextSeq += data?.length ?? 1;
      if (kind === 'end') this.hasEnded = true;
      if (data === undefined) continue;
      this.#unread.push(data);
      this.#unreadBytes += data.length;
    }
  }

  /**
   * Removes and returns the bytes for one read. There must be some.
   * @param dice chooses where the read ends. Without it, a read is one packet
   */
  read(dice: Dice | undefined, limit = Infinity): string {
    const maxBytes = Math.min(limit, MAX_READ_BYTES);
    let bytes = this.#take(maxBytes, dice);
    if (dice === undefined || this.#readOfFirst > 0 || this.#unread.length === 0) return bytes;
    // Half of the reads get all that has arrived.
    let packetCount =
      dice.below(2) === 0 ? this.#unread.length : dice.below(Math.min(this.#unread.length, MAX_READ_BYTES));
    for (; packetCount > 0 && bytes.length < maxBytes; packetCount -= 1)
      bytes += this.#take(maxBytes - bytes.length, undefined);
    return bytes;
  }

  discard(): void {
    while (this.#unreadBytes > 0) this.#take(Infinity, undefined);
  }

  /** Takes the rest of the first packet. With `dice`, every other time only some of its segments. */
  #take(maxBytes: number, dice: Dice | undefined): string {
    const packet = this.#unread.first ?? '';
    const from = this.#readOfFirst;
    const firstSegment = Math.floor(from / SEGMENT_BYTES);
    const boundaryCount = Math.ceil(packet.length / SEGMENT_BYTES) - firstSegment - 1;
    const isSplit = dice !== undefined && boundaryCount > 0 && dice.below(2) === 0;
    const end = isSplit ? (firstSegment + 1 + dice.below(boundaryCount)) * SEGMENT_BYTES : packet.length;
    const bytes = packet.slice(from, Math.min(end, from + maxBytes));
    this.#unreadBytes -= bytes.length;
    this.#readOfFirst += bytes.length;
    if (this.#readOfFirst === packet.length) {
      this.#readOfFirst = 0;
      this.#unread.shift();
    }
    return bytes;
  }
}
