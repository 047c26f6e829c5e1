import { assert } from '../../../lib/assert.ts';
import type { NodeId } from '../../ids.ts';
import type { RingMembers } from '../../ring/ring-members.ts';
import type { Settings } from '../../settings.ts';
import type { Tick } from '../../time.ts';
import type { MembershipListener, MembershipView } from '../detector.ts';
import { ListBuffer } from '../gossip-round.ts';
import type { Seat } from '../seat.ts';
import { PLAIN_SEAT, plainSeats } from '../seat.ts';
import type { Waves } from './waves.ts';
import { bitMask, countBits, has, listMembers, lowestMember, wordIndex } from './waves.ts';

/** Identities are positions of bits, so they must be small. */
const MAX_MEMBERS = 0x10_0000;

/**
 * The array has room for this many more waves than are kept. When it is full, the kept waves are moved to the front.
 * More room would fill the caches of the processor in large groups.
 */
const SPARE_WAVES = 4;

/**
 * Largest list in a shared array, in words. Larger ones are copied faster than a new shared array is cleared
 * for them.
 */
const MAX_SHARED_WORDS = 128;

/**
 * One node's view of which nodes are alive, if all share one clock and send a heartbeat in each tick.
 *
 * A wave is the set of all members that are known to have sent a heartbeat in a certain tick or later, as bits. Two
 * lists of waves are merged by bitwise or, 32 members at a time. A member that is missing in the wave of
 * `suspectAfterTicks` ago is suspected, and one that is missing in the wave of `removeAfterTicks` ago is removed.
 */
export class WaveTable implements MembershipView {
  readonly self: NodeId;
  readonly #listener: MembershipListener;
  /** The number of waves that are gossiped. A member that is in none of them is suspected. */
  readonly #gossipedWaves: number;
  /** The number of waves that are stored. A member that is in none of them is removed. */
  readonly #keptWaves: number;
  /** Size of a wave in words. */
  #wordsPerWave = 1;
  /** The waves, oldest first. After the present one there is room for more. */
  #words: Int32Array;
  /** The position of the present wave. */
  #presentWave: number;
  #lastTick: Tick;
  #members = new Int32Array(1);
  #suspected = new Int32Array(1);
  #size = 1;
  /** Created when first needed after a change. */
  #others: Int32Array | undefined;
  readonly #listBuffer = new ListBuffer();

  constructor(self: NodeId, settings: Settings, now: Tick, listener: MembershipListener) {
    this.self = self;
    this.#listener = listener;
    this.#gossipedWaves = settings.suspectAfterTicks;
    this.#keptWaves = settings.removeAfterTicks;
    this.#lastTick = now;
    this.#words = new Int32Array(this.#keptWaves + SPARE_WAVES);
    this.#presentWave = this.#keptWaves - 1;
    this.#widen(wordIndex(self) + 1);
    this.#members[wordIndex(self)] = bitMask(self);
    this.admit(self, now, now);
  }

  get size(): number {
    return this.#size;
  }

  members(): Int32Array {
    return listMembers(this.#members, this.#size);
  }

  others(): Int32Array {
    this.#others ??= this.members().filter((id) => id !== this.self);
    return this.#others;
  }

  /** The other member at this index, in order of identity; 0 ≤ index < size − 1. Found without a list of them. */
  other(index: number): NodeId {
    assert(index >= 0 && index < this.#size - 1, 'no other member number', index);
    let wordNumber = 0;
    /** Members to skip before the wanted one, from the current word on. */
    let membersToSkip = index;
    for (
      let size = countBits(this.#othersIn(0));
      membersToSkip >= size;
      size = countBits(this.#othersIn(wordNumber))
    ) {
      membersToSkip -= size;
      wordNumber += 1;
    }
    let word = this.#othersIn(wordNumber);
    // `word & (word - 1)` clears the lowest bit that is set.
    for (; membersToSkip > 0; membersToSkip -= 1) word &= word - 1;
    return lowestMember(word, wordNumber) as NodeId;
  }

  membersWithSeats(): RingMembers {
    const ids = this.members();
    return { ids, seats: plainSeats(ids.length) };
  }

  /** Nodes never restart here, so removed members are forgotten. */
  removed(): Int32Array {
    return new Int32Array(0);
  }

  isMember(id: NodeId): boolean {
    return has(this.#members, id);
  }

  isSuspected(id: NodeId): boolean {
    return has(this.#suspected, id);
  }

  /** Nodes never restart here, so each member is in its first incarnation. */
  getIncarnation(id: NodeId): number {
    return this.isMember(id) ? 1 : 0;
  }

  getLatestIncarnation(id: NodeId): number {
    return this.getIncarnation(id);
  }

  getSeat(): Seat {
    return PLAIN_SEAT;
  }

  /** Adds the heartbeat of this node, or of one that asks for admission. */
  admit(id: NodeId, sentAt: Tick, now: Tick): void {
    assert(id < MAX_MEMBERS, 'an identity too large for waves:', id);
    this.#advance(now);
    this.#widen(wordIndex(id) + 1);
    for (let age = now - sentAt; age < this.#keptWaves; age += 1) {
      const position = this.#presentWave - age * this.#wordsPerWave + wordIndex(id);
      this.#words[position] = (this.#words[position] as number) | bitMask(id);
    }
  }

  /** Takes over what is newer in the waves of another node. Commutative, associative and idempotent. */
  merge({ newestTick, count, wordsPerWave, words, start }: Waves, now: Tick): void {
    this.#advance(now);
    this.#widen(wordsPerWave);
    const age = now - newestTick;
    // Waves that are old enough for suspicion when they arrive are not news.
    const staleWaves = Math.max(0, count + age - this.#gossipedWaves);
    const from = start + staleWaves * wordsPerWave;
    const into = this.#presentWave - (age + count - 1 - staleWaves) * this.#wordsPerWave;
    if (wordsPerWave === this.#wordsPerWave)
      return mergeWords(this.#words, into, words, from, (count - staleWaves) * wordsPerWave);
    for (let wave = 0; wave < count - staleWaves; wave += 1)
      mergeWords(
        this.#words,
        into + wave * this.#wordsPerWave,
        words,
        from + wave * wordsPerWave,
        wordsPerWave,
      );
  }

  /** Marks members that were silent for too long, and returns the waves to gossip. */
  checkMembers(now: Tick): Waves {
    this.#advance(now);
    this.#updateStates();
    const wordsPerWave = this.#wordsPerWave;
    const count = this.#gossipedWaves;
    const size = count * wordsPerWave;
    const oldest = this.#presentWave - (count - 1) * wordsPerWave;
    if (size > MAX_SHARED_WORDS)
      return {
        newestTick: now,
        count,
        wordsPerWave,
        words: this.#words.slice(oldest, oldest + size),
        start: 0,
      };
    const start = this.#listBuffer.reserve(size);
    const { words } = this.#listBuffer;
    for (let word = 0; word < size; word += 1) words[start + word] = this.#words[oldest + word] as number;
    return { newestTick: now, count, wordsPerWave, words, start };
  }

  /** The members in one word, without this node. */
  #othersIn(wordNumber: number): number {
    const word = this.#members[wordNumber] as number;
    return wordNumber === wordIndex(this.self) ? word & ~bitMask(this.self) : word;
  }

  /** Updates which nodes are members and which are suspected, by the stored waves. */
  #updateStates(): void {
    const wordsPerWave = this.#wordsPerWave;
    const words = this.#words;
    // A wave contains all members of the later ones, so the oldest gossiped wave has every member with a recent heartbeat.
    const oldestGossipedWave = this.#presentWave - (this.#gossipedWaves - 1) * wordsPerWave;
    for (let index = 0; index < wordsPerWave; index += 1) {
      const recent = words[oldestGossipedWave + index] as number;
      const members = this.#members[index] as number;
      const suspected = this.#suspected[index] as number;
      if (recent === members && suspected === 0) continue;
      let inAnyWave = recent;
      const oldest = this.#presentWave - (this.#keptWaves - 1) * wordsPerWave;
      for (let position = oldest + index; position < oldestGossipedWave; position += wordsPerWave)
        inAnyWave |= words[position] as number;
      // An unknown node becomes a member only by a recent heartbeat.
      const present = recent | (inAnyWave & members);
      this.#members[index] = present;
      this.#suspected[index] = present & ~recent;
      if (present !== members) this.#others = undefined;
      this.#notifyListener('joined', present & ~members, index);
      this.#notifyListener('cleared', suspected & recent, index);
      this.#notifyListener('suspected', present & ~recent & ~suspected, index);
      this.#notifyListener('removed', members & ~present, index);
    }
  }

  #notifyListener(change: Parameters<MembershipListener>[0], members: number, index: number): void {
    for (let remaining = members; remaining !== 0; remaining &= remaining - 1) {
      if (change === 'joined') this.#size += 1;
      if (change === 'removed') this.#size -= 1;
      this.#listener(change, lowestMember(remaining, index) as NodeId);
    }
  }

  /** Adds a wave for each tick that has passed. The node itself is in all of them. */
  #advance(now: Tick): void {
    const wordsPerWave = this.#wordsPerWave;
    for (let newWaves = Math.min(this.#keptWaves, now - this.#lastTick); newWaves > 0; newWaves -= 1) {
      // Room for the present wave and the next one.
      if (this.#presentWave + 2 * wordsPerWave > this.#words.length) this.#moveToFront();
      this.#presentWave += wordsPerWave;
      for (let word = 0; word < wordsPerWave; word += 1) this.#words[this.#presentWave + word] = 0;
      this.#words[this.#presentWave + wordIndex(this.self)] = bitMask(this.self);
    }
    this.#lastTick = now;
  }

  #moveToFront(): void {
    const keptWords = this.#keptWaves * this.#wordsPerWave;
    const end = this.#presentWave + this.#wordsPerWave;
    this.#words.copyWithin(0, end - keptWords, end);
    this.#presentWave = keptWords - this.#wordsPerWave;
  }

  /** Makes room for waves of this many words. */
  #widen(wordsPerWave: number): void {
    const oldWordsPerWave = this.#wordsPerWave;
    if (wordsPerWave <= oldWordsPerWave) return;
    const words = new Int32Array((this.#keptWaves + SPARE_WAVES) * wordsPerWave);
    const oldest = this.#presentWave - (this.#keptWaves - 1) * oldWordsPerWave;
    for (let wave = 0; wave < this.#keptWaves; wave += 1)
      words.set(
        this.#words.subarray(oldest + wave * oldWordsPerWave, oldest + (wave + 1) * oldWordsPerWave),
        wave * wordsPerWave,
      );
    this.#words = words;
    this.#presentWave = (this.#keptWaves - 1) * wordsPerWave;
    this.#members = widenSet(this.#members, wordsPerWave);
    this.#suspected = widenSet(this.#suspected, wordsPerWave);
    this.#wordsPerWave = wordsPerWave;
  }
}

function widenSet(set: Int32Array, wordsPerWave: number): Int32Array<ArrayBuffer> {
  const wider = new Int32Array(wordsPerWave);
  wider.set(set);
  return wider;
}

/**
 * The hottest loop of large groups. It merges four words in each iteration, because an iteration itself costs
 * V8 as much as merging two words.
 */
function mergeWords(into: Int32Array, offset: number, from: Int32Array, start: number, words: number): void {
  let word = 0;
  for (; word + 4 <= words; word += 4) {
    const to = offset + word;
    const source = start + word;
    into[to] = (into[to] as number) | (from[source] as number);
    into[to + 1] = (into[to + 1] as number) | (from[source + 1] as number);
    into[to + 2] = (into[to + 2] as number) | (from[source + 2] as number);
    into[to + 3] = (into[to + 3] as number) | (from[source + 3] as number);
  }
  for (; word < words; word += 1)
    into[offset + word] = (into[offset + word] as number) | (from[start + word] as number);
}
