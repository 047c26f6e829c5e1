import type { Tick } from '../../../../base/model/time.ts';

/**
 * The gossip payload of the `waves` failure detector: one "wave" per recent tick. A wave is the set of
 * members known to have sent a heartbeat in that tick or later.
 */
export interface Waves {
  /** The tick of the newest wave. This detector assumes that the clocks of all nodes are synchronized. */
  readonly newestTick: Tick;
  /** The number of waves. */
  readonly count: number;
  /** The size of one wave, in 32-bit words. */
  readonly wordsPerWave: number;
  /** A buffer shared by many `Waves` objects. This object's waves begin at `start`, oldest first. */
  readonly words: Int32Array;
  readonly start: number;
}

// A wave is a bit set with 32 members per word: member 70 is bit 6 of word 2.

/** Returns the index of the word that holds a member's bit. */
export function wordIndex(member: number): number {
  return member >>> 5;
}

export function bitMask(member: number): number {
  return 1 << (member & 31);
}

export function hasMember(set: Int32Array, member: number): boolean {
  return ((set[wordIndex(member)] ?? 0) & bitMask(member)) !== 0;
}

/**
 * Returns the member for the lowest set bit of `word`, which must not be 0.
 * @param index the index of the word in its bit set
 */
export function lowestMember(word: number, index: number): number {
  // `word & -word` isolates the lowest set bit, and `31 - clz32` gives its position.
  return 32 * index + 31 - Math.clz32(word & -word);
}

/**
 * Lists the members of a bit set in ascending order.
 * @param size the number of members in the set
 */
export function listMembers(set: Int32Array, size: number): Int32Array {
  const members = new Int32Array(size);
  let count = 0;
  // `bits & (bits - 1)` clears the lowest set bit.
  for (let index = 0; index < set.length; index += 1)
    for (let remainingBits = set[index] as number; remainingBits !== 0; remainingBits &= remainingBits - 1) {
      members[count] = lowestMember(remainingBits, index);
      count += 1;
    }
  return members;
}

/** Counts the set bits of a word (population count). Source: Warren, Hacker's Delight, §5-1. */
export function countBits(word: number): number {
  const bitsPerPair = word - ((word >>> 1) & 0x5555_5555);
  const bitsPerNibble = (bitsPerPair & 0x3333_3333) + ((bitsPerPair >>> 2) & 0x3333_3333);
  return Math.imul((bitsPerNibble + (bitsPerNibble >>> 4)) & 0x0f0f_0f0f, 0x0101_0101) >>> 24;
}
