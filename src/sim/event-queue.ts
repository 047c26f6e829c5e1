import { assert } from '../lib/assert.ts';
import { EventHeap } from './event-heap.ts';
import { ReferenceTable } from './reference-table.ts';

/** Number of ticks that have a bucket each; a power of two. Later events wait in a heap. */
const HORIZON = 1024;
const BUCKET_MASK = HORIZON - 1;
const NONE = -1;
/** Size of an event in words: host, two integers, and one word for kind and reference. */
const EVENT_WORDS = 4;
/**
 * Size of a chunk in words: the position of the next chunk, and 15 events. A power of two, as `EVENT_WORDS`, so
 * `position & -CHUNK_WORDS` is the start of the chunk, and `position & (CHUNK_WORDS - 1)` is 0 after its last
 * event.
 */
const CHUNK_WORDS = 16 * EVENT_WORDS;
/** Bits of the kind, beside the number of the reference. */
const KIND_BITS = 5;
const KIND_MASK = (1 << KIND_BITS) - 1;

/**
 * The queue of future events, ordered by tick and insertion.
 *
 * An event has a small integer `kind`, three integers and one reference. `pop` stores them in fields, where they stay
 * until the next `pop`. Events are flat records in chunks, with a linked list of chunks for each tick, so that the
 * events of a tick are read from consecutive memory (bench: kernel, 10 000 and 100 000 nodes).
 *
 * Events beyond the horizon wait in a heap. They move to their bucket as soon as their tick is within the horizon,
 * before any other event can be added there, so the order of insertion is kept.
 *
 * Values that are read for each event are fields, not getters: a short run ends before V8 has optimized calls of
 * getters.
 */
export class EventQueue {
  /** The current tick. Only `advance` changes it. */
  now = 0;
  /** Kind of the last event; only `pop` changes it. */
  kind = 0;
  host = 0;
  /** Two integers of the last event. Its kind decides what they mean. */
  a = 0;
  b = 0;
  #referenceNumber = NONE;
  /** The first words hold, for each bucket, the position after its last event, or 0. The chunks follow. */
  #words = new Int32Array(4 * HORIZON);
  /** The first chunk of each bucket. */
  readonly #firstChunks = new Int32Array(HORIZON);
  readonly #references = new ReferenceTable();
  /** The first of the free chunks, which are linked like those of a bucket; 0 if there is none. */
  #firstFreeChunk = 0;
  #usedWords = HORIZON;
  /** The position after the last event that was read in this tick, or 0. */
  #readPosition = 0;
  readonly #heap = new EventHeap();
  #size = 0;

  /** Number of events in the queue. */
  get size(): number {
    return this.#size;
  }

  /** Number of events that fit before more memory is allocated. */
  get capacity(): number {
    return (this.#words.length - HORIZON) / EVENT_WORDS;
  }

  /** Adds an event for this tick or a later one. `kind` must be below 32. */
  push(tick: number, kind: number, host: number, a: number, b: number, reference: unknown): void {
    if (tick < this.now) assert(false, 'an event in the past, at', tick);
    this.#size += 1;
    if (tick - this.now < HORIZON) this.#insert(tick, kind, host, a, b, reference);
    else this.#heap.push(tick, { kind, host, a, b, reference });
  }

  /** Reads the next event of this tick. @returns false if there is none */
  pop(): boolean {
    const words = this.#words;
    let slot = this.#readPosition;
    if (slot === words[this.now & BUCKET_MASK]) return false;
    if ((slot & (CHUNK_WORDS - 1)) === 0) slot = this.#nextChunk(slot) | 0;
    this.#readPosition = slot + EVENT_WORDS;
    this.#size -= 1;
    // Events begin at multiples of `EVENT_WORDS`, so `slot | 3` is `slot + 3`.
    const kindAndReference = words[slot | 3] as number;
    this.host = words[slot] as number;
    this.a = words[slot | 1] as number;
    this.b = words[slot | 2] as number;
    this.kind = kindAndReference & KIND_MASK;
    this.#referenceNumber = kindAndReference >> KIND_BITS;
    return true;
  }

  /** The reference of the last event. */
  reference(): unknown {
    return this.#referenceNumber === NONE ? undefined : this.#references.get(this.#referenceNumber);
  }

  /** Moves to the next tick. All events of this one must have been read. */
  advance(): void {
    const bucket = this.now & BUCKET_MASK;
    assert(this.#readPosition === this.#words[bucket], 'events are still due at', this.now);
    if (this.#readPosition > 0) this.#freeChunk((this.#readPosition - 1) & -CHUNK_WORDS);
    this.#words[bucket] = 0;
    this.#readPosition = 0;
    this.now += 1;
    const horizon = this.now + HORIZON - 1;
    for (let due = this.#heap.takeUpTo(horizon); due !== undefined; due = this.#heap.takeUpTo(horizon))
      this.#insert(horizon, due.kind, due.host, due.a, due.b, due.reference);
  }

  // Values are converted to integers first (`| 0`), since V8 would otherwise pass them as floating-point numbers
  // (bench: kernel).
  #insert(tick: number, kind: number, host: number, a: number, b: number, reference: unknown): void {
    const referenceNumber = reference === undefined ? NONE : this.#references.hold(reference, this.now, tick);
    const bucket = tick & BUCKET_MASK;
    let slot = this.#words[bucket] as number;
    if ((slot & (CHUNK_WORDS - 1)) === 0) slot = this.#extend(bucket, slot) | 0;
    const words = this.#words;
    words[slot] = host | 0;
    words[slot | 1] = a | 0;
    words[slot | 2] = b | 0;
    words[slot | 3] = (referenceNumber << KIND_BITS) | kind;
    words[bucket] = slot + EVENT_WORDS;
  }

  /** The first slot of a new chunk, linked after the one that is full. */
  #extend(bucket: number, end: number): number {
    const chunk = this.#allocateChunk();
    if (end === 0) this.#firstChunks[bucket] = chunk;
    else this.#words[(end - 1) & -CHUNK_WORDS] = chunk;
    return chunk + EVENT_WORDS;
  }

  /** The first slot of the next chunk to read. */
  #nextChunk(readPosition: number): number {
    if (readPosition === 0) return (this.#firstChunks[this.now & BUCKET_MASK] as number) + EVENT_WORDS;
    const chunk = (readPosition - 1) & -CHUNK_WORDS;
    const next = this.#words[chunk] as number;
    this.#freeChunk(chunk);
    return next + EVENT_WORDS;
  }

  #allocateChunk(): number {
    const chunk = this.#firstFreeChunk;
    if (chunk !== 0) {
      this.#firstFreeChunk = this.#words[chunk] as number;
      return chunk;
    }
    if (this.#usedWords === this.#words.length) this.#grow();
    this.#usedWords += CHUNK_WORDS;
    return this.#usedWords - CHUNK_WORDS;
  }

  #freeChunk(chunk: number): void {
    this.#words[chunk] = this.#firstFreeChunk;
    this.#firstFreeChunk = chunk;
  }

  #grow(): void {
    const larger = new Int32Array(2 * this.#words.length);
    larger.set(this.#words);
    this.#words = larger;
  }
}
