import { assert } from '../lib/assert.ts';
import { EventHeap } from './event-heap.ts';
import { ReferenceTable } from './reference-table.ts';

/** How many ticks ahead the ring of buckets reaches. Must be a power of two. */
const HORIZON = 1024;
const BUCKET_MASK = HORIZON - 1;
const NO_REFERENCE = -1;
/** Size of an event in 32-bit words: `host`, `a`, `b`, and a word that packs its reference number and kind. */
const EVENT_WORDS = 4;
/**
 * Size of a chunk in words: a header with the position of the next chunk, then 15 events. Chunks are aligned,
 * so `position & -CHUNK_WORDS` is a chunk's start, and `position & (CHUNK_WORDS - 1)` is 0 just past its last
 * event.
 */
const CHUNK_WORDS = 16 * EVENT_WORDS;
/** The low bits of an event's last word hold its kind; the rest is its number in the `ReferenceTable`. */
const KIND_BITS = 5;
const KIND_MASK = (1 << KIND_BITS) - 1;

/**
 * The simulator's event queue: a calendar queue with one FIFO bucket per tick.
 *
 * An event consists of a `kind`, three integers and an optional object reference (see `EVENT_KIND`). To avoid
 * allocation, events are stored as flat records in one `Int32Array`, and `pop` copies the next event into
 * this object's fields. A bucket is a linked list of fixed-size chunks, so a tick's events are mostly
 * contiguous in memory (measured with the `kernel` benchmark at 10,000 and 100,000 nodes).
 *
 * Events beyond `HORIZON` wait in a heap. They move to their bucket as soon as it comes into range, before
 * anything else can be pushed there, which preserves insertion order.
 *
 * Hot values are public fields rather than getters, because short runs end before V8 inlines getters.
 */
export class EventQueue {
  /** The current tick. Only `advance` changes it. */
  now = 0;
  /** With `host`, `a` and `b`: the event that was last popped. Read-only for callers. */
  kind = 0;
  host = 0;
  /** Two integer arguments, whose meaning depends on `kind`. */
  a = 0;
  b = 0;
  #referenceNumber = NO_REFERENCE;
  /** The first `HORIZON` words hold each bucket's write position (0 if it is empty). The chunks follow. */
  #buffer = new Int32Array(4 * HORIZON);
  /** The first chunk of each bucket. */
  readonly #firstChunks = new Int32Array(HORIZON);
  readonly #references = new ReferenceTable();
  /** Head of the linked list of free chunks, or 0 if there are none. */
  #firstFreeChunk = 0;
  #usedWords = HORIZON;
  /** The read position in the current tick's bucket, or 0 before its first `pop`. */
  #readPosition = 0;
  readonly #heap = new EventHeap();
  #size = 0;

  /** Number of events in the queue. */
  get size(): number {
    return this.#size;
  }

  /** Number of events that fit before more memory is allocated. */
  get capacity(): number {
    return (this.#buffer.length - HORIZON) / EVENT_WORDS;
  }

  /** Adds an event for this tick or a later one. `kind` must be below 32. */
  push(tick: number, kind: number, host: number, a: number, b: number, reference: unknown): void {
    if (tick < this.now) assert(false, 'an event in the past, at', tick);
    this.#size += 1;
    if (tick - this.now < HORIZON) this.#insert(tick, kind, host, a, b, reference);
    else this.#heap.push(tick, { kind, host, a, b, reference });
  }

  /** Loads the current tick's next event into `kind`, `host`, `a` and `b`. Returns false if none is left. */
  pop(): boolean {
    const buffer = this.#buffer;
    let slot = this.#readPosition;
    // The bucket is drained when reading has reached its write position.
    if (slot === buffer[this.now & BUCKET_MASK]) return false;
    // At a chunk boundary, which includes position 0 before the first `pop`.
    if ((slot & (CHUNK_WORDS - 1)) === 0) slot = this.#enterNextChunk(slot) | 0;
    this.#readPosition = slot + EVENT_WORDS;
    this.#size -= 1;
    // Events begin at multiples of `EVENT_WORDS`, so `slot | 3` is `slot + 3`.
    const kindAndReference = buffer[slot | 3] as number;
    this.host = buffer[slot] as number;
    this.a = buffer[slot | 1] as number;
    this.b = buffer[slot | 2] as number;
    this.kind = kindAndReference & KIND_MASK;
    this.#referenceNumber = kindAndReference >> KIND_BITS;
    return true;
  }

  /** Returns the object reference of the event that was last popped. */
  reference(): unknown {
    return this.#referenceNumber === NO_REFERENCE ? undefined : this.#references.get(this.#referenceNumber);
  }

  /** Moves to the next tick. All events of the current tick must have been popped. */
  advance(): void {
    const bucket = this.now & BUCKET_MASK;
    assert(this.#readPosition === this.#buffer[bucket], 'events are still due at', this.now);
    // `pop` frees a chunk only when it enters the next, so the last one is still allocated.
    if (this.#readPosition > 0) this.#freeChunk((this.#readPosition - 1) & -CHUNK_WORDS);
    this.#buffer[bucket] = 0;
    this.#readPosition = 0;
    this.now += 1;
    // The bucket that was just emptied now stands for the last tick within the horizon.
    const lastBucketTick = this.now + HORIZON - 1;
    for (
      let event = this.#heap.popDue(lastBucketTick);
      event !== undefined;
      event = this.#heap.popDue(lastBucketTick)
    )
      this.#insert(lastBucketTick, event.kind, event.host, event.a, event.b, event.reference);
  }

  // The `| 0` coercions keep V8 from passing these values as doubles (measured with the `kernel` benchmark).
  #insert(tick: number, kind: number, host: number, a: number, b: number, reference: unknown): void {
    const referenceNumber =
      reference === undefined ? NO_REFERENCE : this.#references.hold(reference, this.now, tick);
    const bucket = tick & BUCKET_MASK;
    let slot = this.#buffer[bucket] as number;
    if ((slot & (CHUNK_WORDS - 1)) === 0) slot = this.#appendChunk(bucket, slot) | 0;
    const buffer = this.#buffer;
    buffer[slot] = host | 0;
    buffer[slot | 1] = a | 0;
    buffer[slot | 2] = b | 0;
    buffer[slot | 3] = (referenceNumber << KIND_BITS) | kind;
    buffer[bucket] = slot + EVENT_WORDS;
  }

  /** Adds a chunk to a bucket that is empty or whose last chunk is full, and returns the chunk's first slot. */
  #appendChunk(bucket: number, writePosition: number): number {
    const chunk = this.#allocateChunk();
    if (writePosition === 0) this.#firstChunks[bucket] = chunk;
    else this.#buffer[(writePosition - 1) & -CHUNK_WORDS] = chunk;
    return chunk + EVENT_WORDS;
  }

  /** Frees the chunk that has just been read, if any, and returns the first slot of the bucket's next chunk. */
  #enterNextChunk(readPosition: number): number {
    if (readPosition === 0) return (this.#firstChunks[this.now & BUCKET_MASK] as number) + EVENT_WORDS;
    const chunk = (readPosition - 1) & -CHUNK_WORDS;
    const nextChunk = this.#buffer[chunk] as number;
    this.#freeChunk(chunk);
    return nextChunk + EVENT_WORDS;
  }

  #allocateChunk(): number {
    const chunk = this.#firstFreeChunk;
    if (chunk !== 0) {
      this.#firstFreeChunk = this.#buffer[chunk] as number;
      return chunk;
    }
    if (this.#usedWords === this.#buffer.length) this.#grow();
    this.#usedWords += CHUNK_WORDS;
    return this.#usedWords - CHUNK_WORDS;
  }

  #freeChunk(chunk: number): void {
    this.#buffer[chunk] = this.#firstFreeChunk;
    this.#firstFreeChunk = chunk;
  }

  /** Doubles the buffer. Positions stay valid. */
  #grow(): void {
    const larger = new Int32Array(2 * this.#buffer.length);
    larger.set(this.#buffer);
    this.#buffer = larger;
  }
}
