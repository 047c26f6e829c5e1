import { Queue } from '../../../base/lib/queue.ts';
import { MAX_PACKET_BYTES, SEND_BUFFER_BYTES } from './segment.ts';

/** A part of the stream that has been sent and not yet acknowledged. */
export interface SentPart {
  readonly kind: 'open' | 'data' | 'end';
  readonly seq: number;
  readonly data?: string;
}

/** With more writes than this waiting, they share packets. Source: tcp(7), tcp_autocorking. */
const MAX_SEPARATE_WRITES = 16;

/** The sending half of a TCP connection: the bytes that a process has written and the peer has not confirmed. */
export class SendBuffer {
  /** The sequence number of the next byte to be sent. */
  nextSeq = 0;
  readonly #keepsWritesApart: boolean;
  readonly #unsent = new Queue<string>();
  /** How much of the first unsent write has been sent. */
  #sentOfFirst = 0;
  readonly #inFlight = new Queue<SentPart>();
  /** Unsent and unacknowledged bytes together. */
  #byteCount = 0;
  /** The first sequence number for which the peer has no room. */
  #windowEnd = 0;
  #end: 'none' | 'queued' | 'sent' = 'none';

  constructor(keepsWritesApart: boolean) {
    this.#keepsWritesApart = keepsWritesApart;
  }

  get freeBytes(): number {
    return SEND_BUFFER_BYTES - this.#byteCount;
  }

  get oldestInFlight(): SentPart | undefined {
    return this.#inFlight.first;
  }

  /** Whether all that was written has been acknowledged. */
  get isEmpty(): boolean {
    return this.#inFlight.length === 0 && this.#unsent.length === 0 && this.#end !== 'queued';
  }

  get hasEnded(): boolean {
    return this.#end !== 'none';
  }

  /** Whether `takeNext` would return data. */
  get canSendData(): boolean {
    return this.#unsent.length > 0 && this.nextSeq < this.#windowEnd;
  }

  /** @param bytes not empty, and at most `freeBytes` */
  add(bytes: string): void {
    this.#unsent.push(bytes);
    this.#byteCount += bytes.length;
  }

  addEnd(): void {
    if (this.#end === 'none') this.#end = 'queued';
  }

  takeOpen(): SentPart {
    return this.#markSent({ kind: 'open', seq: this.nextSeq });
  }

  /** Returns the next packet that the peer's window allows, and keeps it for retransmission. */
  takeNext(): SentPart | undefined {
    if (this.canSendData) return this.#markSent({ kind: 'data', seq: this.nextSeq, data: this.#takeData() });
    if (this.#unsent.length > 0 || this.#end !== 'queued') return undefined;
    this.#end = 'sent';
    return this.#markSent({ kind: 'end', seq: this.nextSeq });
  }

  /** Applies an acknowledgement with the peer's window. Returns whether it confirms anything new. */
  acknowledge(ack: number, windowBytes: number): boolean {
    // The end of the window never moves back, so an acknowledgement that was overtaken does no harm.
    this.#windowEnd = Math.max(this.#windowEnd, ack + windowBytes);
    const countBefore = this.#inFlight.length;
    for (let part = this.#inFlight.first; part !== undefined && part.seq < ack; part = this.#inFlight.first) {
      this.#byteCount -= part.data?.length ?? 0;
      this.#inFlight.shift();
    }
    return this.#inFlight.length < countBefore;
  }

  #takeData(): string {
    const maxBytes = Math.min(MAX_PACKET_BYTES, this.#windowEnd - this.nextSeq);
    const mergesWrites = !this.#keepsWritesApart && this.#unsent.length > MAX_SEPARATE_WRITES;
    let data = '';
    do {
      const write = this.#unsent.first ?? '';
      const part = write.slice(this.#sentOfFirst, this.#sentOfFirst + maxBytes - data.length);
      data += part;
      this.#sentOfFirst += part.length;
      if (this.#sentOfFirst < write.length) break;
      this.#sentOfFirst = 0;
      this.#unsent.shift();
    } while (mergesWrites && this.#unsent.length > 0 && data.length < maxBytes);
    return data;
  }

  #markSent(part: SentPart): SentPart {
    this.#inFlight.push(part);
    this.nextSeq += part.data?.length ?? 1;
    return part;
  }
}
