import { assert, unreachable } from '../../../base/lib/assert.ts';
import { draw, type RandomStream, scale } from '../../../base/lib/random.ts';
import type { LatencyShape } from '../../acts/latency-shape.ts';
import type { RandomStreams } from '../random-streams.ts';
import { EXPONENTIAL_EDGES, EXPONENTIAL_UNIT } from './exponential-table.ts';
import type { Packet } from './link-rule.ts';
import { RandomShare } from './random-share.ts';

/** Returns the latency of a packet in ticks, at least 1. It depends only on the packet's identity. */
export type LatencySource = (packet: Packet) => number;

/** Upper bound for a latency, in ticks. Keeps its products with 32-bit draws and table entries exact. */
const MAX_LATENCY = 0x10_0000;

/** Creates a sampler of packet latencies. `streamName` is the path prefix of its random streams. */
export function createLatencySource(
  shape: LatencyShape,
  random: RandomStreams,
  streamName: string,
): LatencySource {
  switch (shape.kind) {
    case 'uniform':
      return createUniformLatency(shape.min, shape.max, random.openStream(streamName));
    case 'exponential':
      return createExponentialLatency(shape.mean, random.openStream(streamName));
    case 'bimodal': {
      const tail = new RandomShare(random.openStream(`${streamName}/tail`), shape.tail);
      const fast = createUniformLatency(
        shape.fast.min,
        shape.fast.max,
        random.openStream(`${streamName}/fast`),
      );
      const slow = createUniformLatency(
        shape.slow.min,
        shape.slow.max,
        random.openStream(`${streamName}/slow`),
      );
      return (packet) => (tail.includes(packet) ? slow : fast)(packet);
    }
    default:
      return unreachable(shape);
  }
}

function createUniformLatency(min: number, max: number, stream: RandomStream): LatencySource {
  assert(
    Number.isInteger(min) && Number.isInteger(max) && min >= 1 && max >= min && max <= MAX_LATENCY,
    `latency must be 1 ≤ min ≤ max ≤ ${MAX_LATENCY}, not ${min} … ${max}`,
  );
  if (min === max) return () => min;
  const rangeSize = max - min + 1;
  return ({ from, to, sentAt, indexInTick }) =>
    min + scale(draw(stream, from, to, sentAt, indexInTick), rangeSize);
}

/** The resolution (12 bits) of both the position within a cell and the random rounding. */
const STEPS_PER_CELL = 4096;
/** The fixed-point scale of a sample. The factor 2 lets it address the middle of a step. */
const SAMPLE_UNIT = 2 * STEPS_PER_CELL * EXPONENTIAL_UNIT;

/**
 * Samples one tick plus an approximately exponential delay, with an overall mean of `mean` and a maximum
 * below 7.5 · `mean`, by interpolating in a table of the inverse CDF. Of the 32 random bits, the top 8 pick a
 * cell, the next 12 a point in it, and the low 12 whether to round up, so that rounding is unbiased.
 */
function createExponentialLatency(mean: number, stream: RandomStream): LatencySource {
  assert(
    Number.isInteger(mean) && mean >= 1 && mean <= MAX_LATENCY,
    `mean latency must be an integer from 1 to ${MAX_LATENCY}, not ${mean}`,
  );
  const meanExtraTicks = mean - 1;
  return ({ from, to, sentAt, indexInTick }) => {
    const randomBits = draw(stream, from, to, sentAt, indexInTick);
    const cell = randomBits >>> 24;
    const point = (randomBits >>> 12) & (STEPS_PER_CELL - 1);
    const rounding = randomBits & (STEPS_PER_CELL - 1);
    const edge = EXPONENTIAL_EDGES[cell] as number;
    const width = (EXPONENTIAL_EDGES[cell + 1] as number) - edge;
    const scaledDelay = meanExtraTicks * (2 * STEPS_PER_CELL * edge + width * (2 * point + 1));
    return 1 + Math.floor((scaledDelay + (2 * rounding + 1) * EXPONENTIAL_UNIT) / SAMPLE_UNIT);
  };
}
