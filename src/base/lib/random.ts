import alea from 'seedrandom/lib/alea.js';
import { assert, must } from './assert.ts';
import { finishHash, mixHash } from './hash.ts';

/**
 * The key of a named stream of deterministic random numbers.
 *
 * Streams are stateless (counter-based): a number depends only on the key and on "coordinates" that the
 * caller picks to identify the decision, such as a link and a tick. Adding a draw, packet or fault to a
 * simulation therefore does not change any other random decision.
 */
export interface RandomStream {
  readonly high: number;
  readonly low: number;
}

/** The largest bound of `Dice.below`, which keeps the product in `scale` below 2^53 and thus exact. */
const MAX_DICE_BOUND = 0x20_0000;
/** The largest seed: 2^53 − 1. */
export const MAX_SEED = Number.MAX_SAFE_INTEGER;

/**
 * Derives a stream from a run's seed and a name.
 * @param name a path that says what the stream is for, such as `node/n3/gossip` or `network/loss`
 */
export function openStream(seed: number, name: string): RandomStream {
  assert(Number.isSafeInteger(seed) && seed >= 0, 'not a safe integer as a seed:', seed);
  const generator = alea(`${seed}/${name}`);
  return { high: generator.int32(), low: generator.int32() };
}

/**
 * Returns the uniformly distributed uint32 at the coordinates (a, b, c, d) of a stream. The caller decides
 * what each coordinate means, and passes 0 for those that it does not need.
 */
export function draw(stream: RandomStream, a: number, b: number, c: number, d: number): number {
  const hash = mixHash(mixHash(mixHash(mixHash(stream.high, a), b), c), d);
  return finishHash(hash ^ stream.low) >>> 0;
}

/** Maps a random uint32 to an integer in [0, bound). The bias is below bound / 2^32. */
export function scale(randomValue: number, bound: number): number {
  return Math.floor((randomValue * bound) / 0x1_0000_0000);
}

/**
 * Returns a random integer in [0, bound), for a decision that needs only one number.
 * @param purpose separates the kinds of decisions that share a stream
 * @param round separates the repetitions of one kind of decision
 */
export function drawBelow(
  bound: number,
  stream: RandomStream,
  { purpose = 0, round = 0 }: { readonly purpose?: number; readonly round?: number },
): number {
  return scale(draw(stream, round, 0, purpose, 0), bound);
}

/**
 * A conventional sequential generator on top of a stream, for decisions that need many numbers, such as
 * shuffles. Two instances with the same stream and the same coordinates `a` and `b` produce the same
 * sequence.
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

  /** Returns a uniformly distributed integer in [0, bound), where 1 ≤ bound ≤ 2^21. */
  below(bound: number): number {
    assert(bound >= 1 && bound <= MAX_DICE_BOUND, 'cannot draw below', bound);
    const randomValue = draw(this.#stream, this.#a, this.#b, this.#drawnCount, 0);
    this.#drawnCount += 1;
    return scale(randomValue, bound);
  }

  /** Returns a random element of a non-empty array. */
  pick<T>(items: readonly T[]): T {
    return must(items[this.below(items.length)], 'item to pick');
  }
}

/**
 * Returns a uniform sample of `count` distinct integers from [0, bound), or all of them if there are fewer.
 * `a` and `b` are coordinates for `draw`. Uses Floyd's algorithm, which needs one draw per result.
 * Source: Bentley and Floyd, "A sample of brilliance", CACM 1987.
 */
export function sampleBelow(bound: number, count: number, stream: RandomStream, a: number, b = 0): number[] {
  const firstLimit = Math.max(0, bound - count);
  // Preallocate, to avoid copying as the array grows.
  const sample: number[] = new Array(Math.max(0, bound - firstLimit));
  for (let limit = firstLimit; limit < bound; limit += 1) {
    const candidate = scale(draw(stream, a, limit, b, 0), limit + 1);
    // Each step picks from [0, limit]. No earlier step could pick `limit`, so it can stand in for a repeat.
    sample[limit - firstLimit] = sample.includes(candidate) ? limit : candidate;
  }
  return sample;
}
