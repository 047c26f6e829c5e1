import { assert } from '../../../../base/lib/assert.ts';
import type { NodeId } from '../../../../base/model/ids.ts';
import type { Tick } from '../../../../base/model/time.ts';
import { UNKNOWN_INCARNATION } from '../../core/incarnation.ts';
import type { Heartbeat, MembershipListener, MembershipView } from '../../core/membership/detector.ts';
import { WordAllocator } from '../../core/membership/gossip-round.ts';
import { createDefaultSeats, DEFAULT_SEAT, type Seat } from '../../core/membership/seat.ts';
import type { RingMembers } from '../../core/ring/ring-members.ts';
import type { Settings } from '../../settings.ts';
import { bitMask, countBits, hasMember, listMembers, lowestMember, type Waves, wordIndex } from './waves.ts';

/** Node IDs are used as bit positions, so they must be below this. */
const NODE_ID_LIMIT = 0x10_0000;

/**
 * The number of spare wave slots at the end of the buffer. When they are used up, the live waves are moved to
 * the front. A larger buffer would cause CPU cache misses in large clusters.
 */
const SPARE_WAVES = 4;

/** Up to this many words, a loop copies faster than `set`, which needs a view of the source. */
const MAX_LOOP_WORDS = 128;
/** Shared by all nodes of a process, so that the payloads of one tick are close together in memory. */
const payloads = new WordAllocator(16_384);

/**
 * The member table of the `waves` failure detector, which assumes that all nodes share one clock and send a
 * heartbeat every tick.
 *
 * The wave of tick t is a bit set of the nodes known to have sent a heartbeat at t or later. The table keeps
 * a sliding window with one wave per recent tick.
 *
 * - `merge` ORs the waves from a peer into the local ones, 32 nodes at a time.
 * - `checkAndListMembers` suspects members that are in none of the last `suspectAfterTicks` waves, and removes
 *   members that are in none of the last `removeAfterTicks` waves.
 */
export class WaveTable implements MembershipView {
  readonly self: NodeId;
  readonly #listener: MembershipListener;
  /** The number of recent waves that are gossiped. A member that is in none of them is suspected. */
  readonly #gossipedWaveCount: number;
  /** The number of waves in the window. A member that is in none of them is removed. */
  readonly #keptWaveCount: number;
  /** The size of one wave in 32-bit words. Grows with the highest node ID. */
  #wordsPerWave = 1;
  /** The waves, back to back and oldest first, followed by spare room. */
  #words: Int32Array;
  /** The index in `#words` at which the current tick's wave starts. */
  #currentWaveStart: number;
  #lastTick: Tick;
  /** A bit set of the members, including suspected ones. */
  #members = new Int32Array(1);
  #suspected = new Int32Array(1);
  #memberCount = 1;
  /** The cached result of `others`. */
  #others: Int32Array | undefined;
  /** For each word of the member set, the number of other members in the words before it. A cache. */
  #othersBefore: number[] | undefined;

  constructor(self: NodeId, settings: Settings, now: Tick, listener: MembershipListener) {
    this.self = self;
    this.#listener = listener;
    this.#gossipedWaveCount = settings.suspectAfterTicks;
    this.#keptWaveCount = settings.removeAfterTicks;
    this.#lastTick = now;
    this.#words = new Int32Array(this.#keptWaveCount + SPARE_WAVES);
    this.#currentWaveStart = this.#keptWaveCount - 1;
    this.#widen(wordIndex(self) + 1);
    this.#members[wordIndex(self)] = bitMask(self);
    this.recordHeartbeat(self, now, now);
  }

  get size(): number {
    return this.#memberCount;
  }

  members(): Int32Array {
    return listMembers(this.#members, this.#memberCount);
  }

  others(): Int32Array {
    this.#others ??= this.members().filter((id) => id !== this.self);
    return this.#others;
  }

  /** Returns `others()[index]` without building that list. */
  otherAt(index: number): NodeId {
    assert(index >= 0 && index < this.#memberCount - 1, 'no other member number', index);
    this.#othersBefore ??= this.#countOthersBeforeEachWord();
    const othersBefore = this.#othersBefore;
    // A word has at most 32 members, so the search can start here. It ends at once if few are missing.
    let wordNumber = index >>> 5;
    while ((othersBefore[wordNumber + 1] as number) <= index) wordNumber += 1;
    let membersToSkip = index - (othersBefore[wordNumber] as number);
    let word = this.#othersIn(wordNumber);
    // Most words have all 32 bits set.
    if (word === -1) return (32 * wordNumber + membersToSkip) as NodeId;
    // `word & (word - 1)` clears the lowest set bit.
    for (; membersToSkip > 0; membersToSkip -= 1) word &= word - 1;
    return lowestMember(word, wordNumber) as NodeId;
  }

  #countOthersBeforeEachWord(): number[] {
    const counts = [0];
    for (let index = 0; index < this.#wordsPerWave; index += 1)
      counts.push((counts[index] as number) + countBits(this.#othersIn(index)));
    return counts;
  }

  membersWithSeats(): RingMembers {
    const ids = this.members();
    return { ids, seats: createDefaultSeats(ids.length) };
  }

  /** Always empty: nodes never restart under this detector, so removed members are forgotten. */
  removed(): Int32Array {
    return new Int32Array(0);
  }

  isMember(id: NodeId): boolean {
    return hasMember(this.#members, id);
  }

  isSuspected(id: NodeId): boolean {
    return hasMember(this.#suspected, id);
  }

  /** Nodes never restart under this detector, so every member is in its first incarnation. */
  getIncarnation(id: NodeId): number {
    return this.isMember(id) ? 1 : UNKNOWN_INCARNATION;
  }

  getLatestIncarnation(id: NodeId): number {
    return this.getIncarnation(id);
  }

  /** A heartbeat is the tick of the newest wave that has the member. */
  getHeartbeat(id: NodeId, now: Tick): Heartbeat | undefined {
    if (!this.isMember(id)) return undefined;
    for (let age = 0; age < this.#keptWaveCount; age += 1)
      if (((this.#words[this.#waveStart(age) + wordIndex(id)] as number) & bitMask(id)) !== 0)
        return { heartbeat: this.#lastTick - age, ageTicks: now - this.#lastTick + age };
    return undefined;
  }

  getSeat(): Seat {
    return DEFAULT_SEAT;
  }

  /** Records a heartbeat of this node or of a joining node. */
  recordHeartbeat(id: NodeId, sentAt: Tick, now: Tick): void {
    assert(id < NODE_ID_LIMIT, 'node ID too large for the waves detector:', id);
    this.#advance(now);
    this.#widen(wordIndex(id) + 1);
    // A heartbeat belongs in the wave of its own tick, and in all older waves.
    for (let age = now - sentAt; age < this.#keptWaveCount; age += 1) {
      const position = this.#waveStart(age) + wordIndex(id);
      this.#words[position] = (this.#words[position] as number) | bitMask(id);
    }
  }

  /** Merges in the waves of another node. Commutative, associative and idempotent. */
  merge({ newestTick, count: waveCount, wordsPerWave, words, start }: Waves, now: Tick): void {
    this.#advance(now);
    this.#widen(wordsPerWave);
    const age = now - newestTick;
    // Skip the waves that are already too old to clear a suspicion.
    const staleWaveCount = Math.max(0, waveCount + age - this.#gossipedWaveCount);
    const freshWaveCount = waveCount - staleWaveCount;
    const from = start + staleWaveCount * wordsPerWave;
    const to = this.#waveStart(age + freshWaveCount - 1);
    // Waves of equal width line up, so they can be merged as one run of words.
    if (wordsPerWave === this.#wordsPerWave)
      return mergeWords(this.#words, to, words, from, freshWaveCount * wordsPerWave);
    for (let wave = 0; wave < freshWaveCount; wave += 1)
      mergeWords(
        this.#words,
        to + wave * this.#wordsPerWave,
        words,
        from + wave * wordsPerWave,
        wordsPerWave,
      );
  }

  /** Suspects or removes the members that have been silent for too long, and returns the waves to gossip. */
  checkAndListMembers(now: Tick): Waves {
    this.#advance(now);
    this.#updateStates();
    const wordsPerWave = this.#wordsPerWave;
    const count = this.#gossipedWaveCount;
    const wordCount = count * wordsPerWave;
    const oldestWaveStart = this.#waveStart(count - 1);
    const start = payloads.reserve(wordCount);
    const { words } = payloads;
    if (wordCount > MAX_LOOP_WORDS)
      words.set(this.#words.subarray(oldestWaveStart, oldestWaveStart + wordCount), start);
    else
      for (let index = 0; index < wordCount; index += 1)
        words[start + index] = this.#words[oldestWaveStart + index] as number;
    return { newestTick: now, count, wordsPerWave, words, start };
  }

  /** Returns the index in `#words` at which the wave from `age` ticks ago starts. */
  #waveStart(age: number): number {
    return this.#currentWaveStart - age * this.#wordsPerWave;
  }

  /** Returns word `index` of the member set, with this node's bit cleared. */
  #othersIn(index: number): number {
    const word = this.#members[index] as number;
    return index === wordIndex(this.self) ? word & ~bitMask(this.self) : word;
  }

  /** Recomputes the member and suspect sets from the waves, and notifies the listener of the changes. */
  #updateStates(): void {
    const wordsPerWave = this.#wordsPerWave;
    const words = this.#words;
    // Older waves include newer ones, so the oldest gossiped wave has every node with a recent heartbeat.
    const oldestGossipedStart = this.#waveStart(this.#gossipedWaveCount - 1);
    for (let index = 0; index < wordsPerWave; index += 1) {
      const recentMembers = words[oldestGossipedStart + index] as number;
      const members = this.#members[index] as number;
      const suspected = this.#suspected[index] as number;
      if (recentMembers === members && suspected === 0) continue;
      let inAnyWave = recentMembers;
      const oldestWaveStart = this.#waveStart(this.#keptWaveCount - 1);
      for (let position = oldestWaveStart + index; position < oldestGossipedStart; position += wordsPerWave)
        inAnyWave |= words[position] as number;
      // Existing members stay while they are in any wave, but a new member needs a recent heartbeat.
      const nextMembers = recentMembers | (inAnyWave & members);
      this.#members[index] = nextMembers;
      this.#suspected[index] = nextMembers & ~recentMembers;
      if (nextMembers !== members) this.#others = this.#othersBefore = undefined;
      this.#applyChange('joined', nextMembers & ~members, index);
      this.#applyChange('cleared', suspected & recentMembers, index);
      this.#applyChange('suspected', nextMembers & ~recentMembers & ~suspected, index);
      this.#applyChange('removed', members & ~nextMembers, index);
    }
  }

  /** Counts and reports `change` for each set bit of `members`, which is word `index` of a bit set. */
  #applyChange(change: Parameters<MembershipListener>[0], members: number, index: number): void {
    for (let remainingBits = members; remainingBits !== 0; remainingBits &= remainingBits - 1) {
      if (change === 'joined') this.#memberCount += 1;
      if (change === 'removed') this.#memberCount -= 1;
      this.#listener(change, lowestMember(remainingBits, index) as NodeId);
    }
  }

  /** Slides the window forward to `now`. Each new wave contains only this node. */
  #advance(now: Tick): void {
    const wordsPerWave = this.#wordsPerWave;
    for (let newWaves = Math.min(this.#keptWaveCount, now - this.#lastTick); newWaves > 0; newWaves -= 1) {
      // Make sure that there is room for another wave after the current one.
      if (this.#currentWaveStart + 2 * wordsPerWave > this.#words.length) this.#moveToFront();
      this.#currentWaveStart += wordsPerWave;
      for (let index = 0; index < wordsPerWave; index += 1) this.#words[this.#currentWaveStart + index] = 0;
      this.#words[this.#currentWaveStart + wordIndex(this.self)] = bitMask(this.self);
    }
    this.#lastTick = now;
  }

  /** Moves the kept waves to the start of the buffer, which frees the spare room behind them. */
  #moveToFront(): void {
    const keptWords = this.#keptWaveCount * this.#wordsPerWave;
    const end = this.#currentWaveStart + this.#wordsPerWave;
    this.#words.copyWithin(0, end - keptWords, end);
    this.#currentWaveStart = keptWords - this.#wordsPerWave;
  }

  /** Grows every wave and bit set to at least `wordsPerWave` words. */
  #widen(wordsPerWave: number): void {
    const oldWordsPerWave = this.#wordsPerWave;
    if (wordsPerWave <= oldWordsPerWave) return;
    const words = new Int32Array((this.#keptWaveCount + SPARE_WAVES) * wordsPerWave);
    for (let wave = 0; wave < this.#keptWaveCount; wave += 1) {
      const start = this.#waveStart(this.#keptWaveCount - 1 - wave);
      words.set(this.#words.subarray(start, start + oldWordsPerWave), wave * wordsPerWave);
    }
    this.#words = words;
    this.#currentWaveStart = (this.#keptWaveCount - 1) * wordsPerWave;
    this.#members = widenSet(this.#members, wordsPerWave);
    this.#suspected = widenSet(this.#suspected, wordsPerWave);
    this.#wordsPerWave = wordsPerWave;
  }
}

function widenSet(set: Int32Array, wordsPerWave: number): Int32Array<ArrayBuffer> {
  const widerSet = new Int32Array(wordsPerWave);
  widerSet.set(set);
  return widerSet;
}

/** ORs `wordCount` words of `source` into `target`. The hottest loop in large clusters, so it is unrolled. */
function mergeWords(
  target: Int32Array,
  targetStart: number,
  source: Int32Array,
  sourceStart: number,
  wordCount: number,
): void {
  let index = 0;
  for (; index + 4 <= wordCount; index += 4) {
    const to = targetStart + index;
    const from = sourceStart + index;
    target[to] = (target[to] as number) | (source[from] as number);
    target[to + 1] = (target[to + 1] as number) | (source[from + 1] as number);
    target[to + 2] = (target[to + 2] as number) | (source[from + 2] as number);
    target[to + 3] = (target[to + 3] as number) | (source[from + 3] as number);
  }
  for (; index < wordCount; index += 1)
    target[targetStart + index] =
      (target[targetStart + index] as number) | (source[sourceStart + index] as number);
}
