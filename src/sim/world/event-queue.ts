import { assert } from '../../base/lib/assert.ts';
import { EventHeap } from './event-heap.ts';
import { ReferenceTable } from './reference-table.ts';

/** How many ticks ahead the ring of buckets reaches. Must be a power of two. */
const HORIZON = 1024;
const BUCKET_MASK = HORIZON - 1;
/** Room for the write positions and a few dozen chunks. The buffer grows on demand. */
const INITIAL_WORDS = 4 * HORIZON;
const NO_REFERENCE = -1;
/** Size of an event in 32-bit words: its target, two arguments, and a word for its reference and kind. */
const EVENT_WORDS = 4;
// Offsets within an event. Events are aligned, so `position | ARG1` is `position + ARG1`.
const ARG1 = 1;
const ARG2 = 2;
const KIND_AND_REFERENCE = 3;
/** Size of a chunk in words: a header with the position of the next chunk, then 15 events. */
const CHUNK_WORDS = 16 * EVENT_WORDS;
// Chunks are aligned too. These masks split a position into its chunk's start and the offset from there.
const CHUNK_START_MASK = -CHUNK_WORDS;
const CHUNK_OFFSET_MASK = CHUNK_WORDS - 1;
/** The low bits of an event's last word hold its kind; the rest is its handle in the `ReferenceTable`. */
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
  // The event that was last popped. Read-only for callers.
  kind = 0;
  target = 0;
  arg1 = 0;
  arg2 = 0;
  #referenceHandle = NO_REFERENCE;
  /** The first `HORIZON` words hold each bucket's write position (0 if it is empty). The chunks follow. */
  #buffer = new Int32Array(INITIAL_WORDS);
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

  /** Whether the current tick has an event left. */
  get hasDueEvent(): boolean {
    return this.#readPosition !== this.#buffer[this.now & BUCKET_MASK];
  }

  /** Adds an event for this tick or a later one. `kind` must be below 32. */
  push(tick: number, kind: number, target: number, arg1: number, arg2: number, reference: unknown): void {
    // Testing first spares the hot path a call, which V8 does not inline in short runs.
    if (tick < this.now) assert(false, 'an event in the past, at', tick);
    this.#size += 1;
    if (tick - this.now < HORIZON) this.#insert(tick, kind, target, arg1, arg2, reference);
    else this.#heap.push(tick, { kind, target, arg1, arg2, reference });
  }

  /** Loads the current tick's next event into this object's fields. Returns false if none is left. */
  pop(): boolean {
    const buffer = this.#buffer;
    let position = this.#readPosition;
    // The bucket is drained when reading has reached its write position.
    if (position === buffer[this.now & BUCKET_MASK]) return false;
    // At a chunk boundary, which includes position 0 before the first `pop`.
    if ((position & CHUNK_OFFSET_MASK) === 0) position = this.#enterNextChunk(position) | 0;
    this.#readPosition = position + EVENT_WORDS;
    this.#size -= 1;
    const kindAndReference = buffer[position | KIND_AND_REFERENCE] as number;
    this.target = buffer[position] as number;
    this.arg1 = buffer[position | ARG1] as number;
    this.arg2 = buffer[position | ARG2] as number;
    this.kind = kindAndReference & KIND_MASK;
    this.#referenceHandle = kindAndReference >> KIND_BITS;
    return true;
  }

  /** Returns the object reference of the event that was last popped. */
  reference(): unknown {
    return this.#referenceHandle === NO_REFERENCE ? undefined : this.#references.get(this.#referenceHandle);
  }

  /** Moves to the next tick. All events of the current tick must have been popped. */
  advance(): void {
    const bucket = this.now & BUCKET_MASK;
    assert(this.#readPosition === this.#buffer[bucket], 'events are still due at', this.now);
    // `pop` frees a chunk only when it enters the next, so the last one is still allocated.
    if (this.#readPosition > 0) this.#freeChunk((this.#readPosition - 1) & CHUNK_START_MASK);
    this.#buffer[bucket] = 0;
    this.#readPosition = 0;
    this.now += 1;
    // The bucket that was just emptied now stands for the last tick within the horizon.
    const lastBucketTick = this.now + HORIZON - 1;
    for (;;) {
      const event = this.#heap.popDue(lastBucketTick);
      if (event === undefined) return;
      this.#insert(lastBucketTick, event.kind, event.target, event.arg1, event.arg2, event.reference);
    }
  }

  // The `| 0` coercions keep V8 from passing these values as doubles (measured with the `kernel` benchmark).
  #insert(tick: number, kind: number, target: number, arg1: number, arg2: number, reference: unknown): void {
    const referenceHandle =
      reference === undefined ? NO_REFERENCE : this.#references.store(reference, this.now, tick);
    const bucket = tick & BUCKET_MASK;
    let position = this.#buffer[bucket] as number;
    if ((position & CHUNK_OFFSET_MASK) === 0) position = this.#appendChunk(bucket, position) | 0;
    const buffer = this.#buffer;
    buffer[position] = target | 0;
    buffer[position | ARG1] = arg1 | 0;
    buffer[position | ARG2] = arg2 | 0;
    buffer[position | KIND_AND_REFERENCE] = (referenceHandle << KIND_BITS) | kind;
    buffer[bucket] = position + EVENT_WORDS;
  }

  /** Adds a chunk to a bucket that is empty or whose last chunk is full. Returns its first event's position. */
  #appendChunk(bucket: number, writePosition: number): number {
    const chunk = this.#allocateChunk();
    if (writePosition === 0) this.#firstChunks[bucket] = chunk;
    else this.#buffer[(writePosition - 1) & CHUNK_START_MASK] = chunk;
    return chunk + EVENT_WORDS;
  }

  /** Frees the chunk that has just been read, if any. Returns the position of the next chunk's first event. */
  #enterNextChunk(readPosition: number): number {
    if (readPosition === 0) return (this.#firstChunks[this.now & BUCKET_MASK] as number) + EVENT_WORDS;
    const chunk = (readPosition - 1) & CHUNK_START_MASK;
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
