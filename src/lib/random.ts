import alea from 'seedrandom/lib/alea.js';
import { assert, must } from './assert.ts';
import { absorb, finish } from './hash.ts';

/**
 * The key of one named stream of random numbers.
 *
 * A random number depends on the key and on the coordinates of what it decides (link, tick, number …), not on how
 * many were drawn before. So another draw, packet or fault changes no other decision.
 */
export interface RandomStream {
  readonly high: number;
  readonly low: number;
}

/** The largest seed: 2^53 − 1. */
export const MAX_SEED = Number.MAX_SAFE_INTEGER;

/** @param name what the stream decides, as a path: `node/n3/gossip`, `network/loss` */
export function openStream(seed: number, name: string): RandomStream {
  assert(Number.isSafeInteger(seed) && seed >= 0, 'not a safe integer as a seed:', seed);
  const generator = alea(`${seed}/${name}`);
  return { high: generator.int32(), low: generator.int32() };
}

/** A uniform unsigned 32-bit integer at the coordinates (a, b, c, d) of a stream. */
export function draw(stream: RandomStream, a: number, b: number, c: number, d: number): number {
  const h = absorb(absorb(absorb(absorb(stream.high, a), b), c), d);
  return finish(h ^ stream.low) >>> 0;
}

/** Maps a 32-bit random number to an integer in [0, bound). Exact; the bias is below bound / 2^32. */
export function scale(drawn: number, bound: number): number {
  return Math.floor((drawn * bound) / 0x1_0000_0000);
}

/**
 * A sequential random number generator: successive numbers of one stream, for decisions that need several: shuffles,
 * choices, random texts. Two objects with the same stream and coordinates give the same numbers.
 */
export class Dice {
  readonly #stream: RandomStream;
  readonly #a: number;
  readonly #b: number;
  #drawnCount = 0;

  constructor(stream: RandomStream, a = 0, b = 0) {
    this.#stream = stream;
    this.#a = a;
    this.#b = b;
  }

  /** Uniform in [0, bound), 1 ≤ bound ≤ 2^21. */
  below(bound: number): number {
    assert(bound >= 1 && bound <= 0x20_0000, 'cannot draw below', bound);
    const drawn = draw(this.#stream, this.#a, this.#b, this.#drawnCount, 0);
    this.#drawnCount += 1;
    return scale(drawn, bound);
  }

  pick<T>(items: readonly T[]): T {
    return must(items[this.below(items.length)], 'item to pick');
  }
}

/**
 * Draws `count` distinct integers from 0 to `bound` - 1, or all of them if there are fewer. Every set is equally
 * likely, and each number takes one draw.
 * @param a, b the coordinates of the decision that the numbers are drawn for; see `draw`
 * Source: Bentley, Floyd, "A sample of brilliance", CACM 1987.
 */
export function sampleBelow(bound: number, count: number, stream: RandomStream, a: number, b = 0): number[] {
  const first = Math.max(0, bound - count);
  // Allocated at its full length, since an array that grows is copied.
  const taken: number[] = new Array(Math.max(0, bound - first));
  for (let last = first; last < bound; last += 1) {
    const drawn = scale(draw(stream, a, last, b, 0), last + 1);
    taken[last - first] = taken.includes(drawn) ? last : drawn;
  }
  return taken;
}
