import type { RandomStream } from '../../lib/random.ts';
import { sampleBelow } from '../../lib/random.ts';
import type { NodeId } from '../ids.ts';

// What the detectors `heartbeat` and `waves` both need in a round of gossip: peers, and memory for the list.

/**
 * Draws the nodes that get gossip in one round: `fanout` of the others, or all if there are fewer. Every combination
 * is equally likely.
 */
export function drawPeers(
  group: { readonly size: number; readonly other: (index: number) => NodeId },
  fanout: number,
  random: RandomStream,
  round: number,
): readonly NodeId[] {
  const peers = sampleBelow(group.size - 1, fanout, random, round);
  for (let index = 0; index < peers.length; index += 1) peers[index] = group.other(peers[index] as number);
  return peers as readonly number[] as readonly NodeId[];
}

/** Size of an array that several lists share, in words of 32 bits. */
const BLOCK_WORDS = 4096;

/**
 * Memory for the lists that a node sends. Many lists share one array, because small arrays cost more to
 * allocate than to fill. What was reserved for one list is never written by another.
 */
export class ListBuffer {
  /** The array in which words were reserved last. */
  words = new Int32Array(0);
  #used = 0;

  /**
   * Reserves this many words.
   * @returns their position in the array, which may be a new one
   */
  reserve(words: number): number {
    if (this.#used + words > this.words.length) {
      this.words = new Int32Array(Math.max(BLOCK_WORDS, words));
      this.#used = 0;
    }
    const start = this.#used;
    this.#used += words;
    return start;
  }
}
