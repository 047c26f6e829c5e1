import { finishHash, mixHash } from '../../base/lib/hash.ts';

/** The number of events between checkpoints. Must be a power of two. */
const CHECKPOINT_EVENTS = 4096;
/** Events are buffered and hashed in batches of this size. Must be a power of two, at most `CHECKPOINT_EVENTS`. */
const BATCH_EVENTS = 256;
/** The size of a packed event in 32-bit words: tick and kind, node mixed with peer, content hash, and node. */
export const EVENT_WORDS = 4;
/** The index of the word that holds just the node. It is for readers, and is not hashed. */
export const NODE_WORD = 3;
const KIND_BITS = 5;
/** MurmurHash2's multiplier, used here only to make the two halves of the hash differ. */
const LOW_HALF_SALT = 0x5bd1e995;

/** Extracts the kind from the first word of a packed event. */
export function unpackKind(tickAndKind: number): number {
  return tickAndKind & ((1 << KIND_BITS) - 1);
}

/** Extracts the tick from the first word of a packed event. */
export function unpackTick(tickAndKind: number): number {
  return tickAndKind >>> KIND_BITS;
}

/** Observes batches of packed events without allocating. A batch is `words[from]` up to, but excluding, `words[to]`. */
export interface EventReader {
  read(words: Int32Array, from: number, to: number): void;
}

/** The digest after the first `events` events, the last of which happened at `tick`. */
export interface Checkpoint {
  readonly events: number;
  readonly tick: number;
  readonly digest: string;
}

/**
 * A running 64-bit hash of all events of a run, used to verify that a seed reproduces the same run. When two
 * runs differ, comparing their periodic checkpoints narrows down where they first diverged. Not
 * cryptographic.
 */
export class Digest {
  readonly checkpoints: Checkpoint[] = [];
  readonly #buffer = new Int32Array(BATCH_EVENTS * EVENT_WORDS);
  readonly #reader: EventReader | undefined;
  #eventCount = 0;
  #hashedCount = 0;
  // The first two initial values of SHA-256. They are arbitrary.
  #high = 0x6a09e667;
  #low = 0xbb67ae85 | 0;

  /** @param reader receives each batch of events before it is hashed */
  constructor(reader?: EventReader) {
    this.#reader = reader;
  }

  /**
   * Adds an event.
   * @param kind must be below 32
   * @param tick only the low 27 bits are hashed
   * @param node the node at which the event happened
   * @param peerOrNumber the other node of a packet, or else a timer, log index or event code
   */
  add(kind: number, tick: number, node: number, peerOrNumber: number, contentHash: number): void {
    const eventCount = this.#eventCount;
    const offset = (eventCount & (BATCH_EVENTS - 1)) * EVENT_WORDS;
    const buffer = this.#buffer;
    // `offset` is a multiple of `EVENT_WORDS`, so `offset | 1` is `offset + 1`.
    buffer[offset] = kind ^ (tick << KIND_BITS);
    // Swap the peer's 16-bit halves, so that the XOR differs between a packet and its reply.
    buffer[offset | 1] = node ^ ((peerOrNumber << 16) | (peerOrNumber >>> 16));
    buffer[offset | 2] = contentHash | 0;
    buffer[offset | 3] = node | 0;
    this.#eventCount = eventCount + 1;
    if (offset === (BATCH_EVENTS - 1) * EVENT_WORDS) this.#hashFullBuffer(tick);
  }

  /** The number of events added so far. */
  get events(): number {
    return this.#eventCount;
  }

  /** Hashes any buffered events and passes them to the reader. */
  flush(): void {
    if (this.#hashedCount < this.#eventCount) this.#hashBuffer();
  }

  /** Returns the digest of all events so far, as 16 hex digits. */
  toString(): string {
    this.flush();
    return toHex(finishHash(this.#high ^ this.#eventCount)) + toHex(finishHash(this.#low));
  }

  #hashFullBuffer(tick: number): void {
    this.#hashBuffer();
    if ((this.#eventCount & (CHECKPOINT_EVENTS - 1)) === 0)
      this.checkpoints.push({ events: this.#eventCount, tick, digest: this.toString() });
  }

  /** Hashes the buffered events that are not hashed yet. After a `flush`, these start mid-buffer. */
  #hashBuffer(): void {
    const buffer = this.#buffer;
    const from = (this.#hashedCount & (BATCH_EVENTS - 1)) * EVENT_WORDS;
    const to = from + (this.#eventCount - this.#hashedCount) * EVENT_WORDS;
    this.#reader?.read(buffer, from, to);
    let high = this.#high;
    let low = this.#low;
    for (let offset = from; offset < to; offset += EVENT_WORDS) {
      const tickAndKind = buffer[offset] as number;
      const nodes = buffer[offset | 1] as number;
      const content = buffer[offset | 2] as number;
      high = mixHash(mixHash(mixHash(high, tickAndKind), nodes), content);
      low = mixHash(low, high ^ LOW_HALF_SALT);
    }
    this.#high = high;
    this.#low = low;
    this.#hashedCount = this.#eventCount;
  }
}

export function toHex(word: number): string {
  return (word >>> 0).toString(16).padStart(8, '0');
}
