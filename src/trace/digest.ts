import { absorb, finish } from '../lib/hash.ts';

/** Number of events between two checkpoints; a power of two. */
const CHECKPOINT_EVENTS = 4096;
/** The number of events that are buffered and then hashed together; a power of two, at most `CHECKPOINT_EVENTS`. */
const BATCH_EVENTS = 256;
/** The size of a buffered event in words: tick and kind, sender and receiver, a hash of the content, and the node. */
export const EVENT_WORDS = 4;
/** Index of the word with the node. */
export const NODE_WORD = 3;
const KIND_BITS = 5;

/** The kind of a buffered event, from its first word. */
export function unpackKind(tickAndKind: number): number {
  return tickAndKind & ((1 << KIND_BITS) - 1);
}

/** The tick of a buffered event, from its first word. */
export function unpackTick(tickAndKind: number): number {
  return tickAndKind >>> KIND_BITS;
}

/** Receives buffered events, from word `from` to before word `to`. */
export interface EventReader {
  read(words: Int32Array, from: number, to: number): void;
}

/** The digest after `events` events, the last of them at `tick`. */
export interface Checkpoint {
  readonly events: number;
  readonly tick: number;
  readonly digest: string;
}

/**
 * A running hash of all events of a run, in order, in two halves of 32 bits. Equal digests mean equal runs. If
 * digests differ, the first differing checkpoint is an upper bound for the first differing event.
 */
export class Digest {
  readonly checkpoints: Checkpoint[] = [];
  /** The buffered events. */
  readonly #buffer = new Int32Array(BATCH_EVENTS * EVENT_WORDS);
  readonly #reader: EventReader | undefined;
  #events = 0;
  #hashedEvents = 0;
  // The initial values are the first two of SHA-256. Any would do, but recorded digests depend on them.
  #high = 0x6a09e667;
  #low = 0xbb67ae85 | 0;

  /** @param reader receives all hashed events, in batches */
  constructor(reader?: EventReader) {
    this.#reader = reader;
  }

  /**
   * Adds an event.
   * @param kind a number below 32
   * @param tick only its lowest 27 bits are hashed
   * @param node the node to which the event happened
   * @param peerOrNumber the other node of a packet, or the number of a timer, entry or kind of rare event
   */
  add(kind: number, tick: number, node: number, peerOrNumber: number, contentHash: number): void {
    const events = this.#events;
    const offset = (events & (BATCH_EVENTS - 1)) * EVENT_WORDS;
    const buffer = this.#buffer;
    buffer[offset] = kind ^ (tick << KIND_BITS);
    // The 16-bit halves of the peer are swapped, so that a packet and its reply differ.
    buffer[offset | 1] = node ^ ((peerOrNumber << 16) | (peerOrNumber >>> 16));
    buffer[offset | 2] = contentHash | 0;
    buffer[offset | 3] = node | 0;
    this.#events = events + 1;
    if (offset === (BATCH_EVENTS - 1) * EVENT_WORDS) this.#hashFullBuffer(tick);
  }

  get events(): number {
    return this.#events;
  }

  /** Hashes the buffered events, and passes them to the reader. */
  flush(): void {
    if (this.#hashedEvents < this.#events) this.#hashBuffer();
  }

  /** Sixteen hexadecimal digits. */
  toString(): string {
    this.flush();
    return hex(finish(this.#high ^ this.#events)) + hex(finish(this.#low));
  }

  #hashFullBuffer(tick: number): void {
    this.#hashBuffer();
    if ((this.#events & (CHECKPOINT_EVENTS - 1)) === 0)
      this.checkpoints.push({ events: this.#events, tick, digest: this.toString() });
  }

  #hashBuffer(): void {
    const buffer = this.#buffer;
    const from = (this.#hashedEvents & (BATCH_EVENTS - 1)) * EVENT_WORDS;
    const to = from + (this.#events - this.#hashedEvents) * EVENT_WORDS;
    this.#reader?.read(buffer, from, to);
    let high = this.#high;
    let low = this.#low;
    for (let offset = from; offset < to; offset += EVENT_WORDS) {
      const tickAndKind = buffer[offset] as number;
      const nodes = buffer[offset | 1] as number;
      const content = buffer[offset | 2] as number;
      high = absorb(absorb(absorb(high, tickAndKind), nodes), content);
      low = absorb(low, high ^ 0x5bd1e995);
    }
    this.#high = high;
    this.#low = low;
    this.#hashedEvents = this.#events;
  }
}

function hex(word: number): string {
  return (word >>> 0).toString(16).padStart(8, '0');
}
