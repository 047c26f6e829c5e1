/** Shared by the `heartbeat` and `waves` failure detectors: peer selection, and memory for messages. */
import { type RandomStream, sampleBelow } from '../../../../base/lib/random.ts';
import type { NodeId } from '../../../../base/model/ids.ts';

/**
 * Picks `fanout` distinct peers uniformly at random for one gossip round, or all peers if there are fewer.
 * @param group the members: `size` includes this node, and `otherAt` indexes the rest
 * @param round the number of the round, which selects its random numbers from the stream
 */
export function drawPeers(
  group: { readonly size: number; readonly otherAt: (index: number) => NodeId },
  fanout: number,
  random: RandomStream,
  round: number,
): readonly NodeId[] {
  const peers = sampleBelow(group.size - 1, fanout, random, round);
  // Replace the indexes with node IDs in place, to avoid a second array.
  for (let index = 0; index < peers.length; index += 1) peers[index] = group.otherAt(peers[index] as number);
  return peers as readonly number[] as readonly NodeId[];
}

/** The default size of a shared block, in 32-bit words. */
const BLOCK_WORDS = 4096;

/**
 * A bump allocator for the payloads of gossip messages, because small typed arrays cost more to allocate than
 * to fill. Reserved ranges are never reused; a block is garbage-collected once no message refers to it.
 */
export class WordAllocator {
  /** The block that holds the most recent reservation. */
  words = new Int32Array(0);
  #usedWords = 0;
  readonly #blockWords: number;

  constructor(blockWords = BLOCK_WORDS) {
    this.#blockWords = blockWords;
  }

  /**
   * Reserves `wordCount` words, and returns their start index in `words`. Read `words` after this call,
   * because it may be a new block.
   */
  reserve(wordCount: number): number {
    if (this.#usedWords + wordCount > this.words.length) {
      this.words = new Int32Array(Math.max(this.#blockWords, wordCount));
      this.#usedWords = 0;
    }
    const start = this.#usedWords;
    this.#usedWords += wordCount;
    return start;
  }
}
