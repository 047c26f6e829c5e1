import type { Tick } from '../../time.ts';

/**
 * The heartbeats that a node gossips: for each of the latest ticks, the set of members that are known to have
 * sent a heartbeat then or later.
 */
export interface Waves {
  /** The tick of the newest wave. The clocks of all nodes show the same. */
  readonly newestTick: Tick;
  /** The number of waves. */
  readonly count: number;
  /** Size of a wave in words. */
  readonly width: number;
  /** The waves from `start` on, oldest first. Many lists share one array. */
  readonly words: Int32Array;
  readonly start: number;
}

// A wave is a bit set of members, 32 in a word: member 70 is bit 6 of word 2.

/** The index of the word that has the bit of a member. */
export function wordIndex(member: number): number {
  return member >>> 5;
}

export function bitMask(member: number): number {
  return 1 << (member & 31);
}

export function has(set: Int32Array, member: number): boolean {
  return ((set[wordIndex(member)] ?? 0) & bitMask(member)) !== 0;
}

/**
 * The lowest member in a word, which must not be 0.
 * @param index the position of the word in its set
 */
export function lowestMember(word: number, index: number): number {
  return 32 * index + 31 - Math.clz32(word & -word);
}

/**
 * All members, ascending.
 * @param size how many there are
 */
export function listMembers(set: Int32Array, size: number): Int32Array {
  const members = new Int32Array(size);
  let found = 0;
  for (let index = 0; index < set.length; index += 1)
    for (let left = set[index] as number; left !== 0; left &= left - 1) {
      members[found] = lowestMember(left, index);
      found += 1;
    }
  return members;
}

/**
 * How many members a word has.
 * Source: Warren, Hacker's Delight, §5-1.
 */
export function countBits(word: number): number {
  const pairs = word - ((word >>> 1) & 0x5555_5555);
  const fours = (pairs & 0x3333_3333) + ((pairs >>> 2) & 0x3333_3333);
  return Math.imul((fours + (fours >>> 4)) & 0x0f0f_0f0f, 0x0101_0101) >>> 24;
}
