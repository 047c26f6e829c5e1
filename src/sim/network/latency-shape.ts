import { assert, unreachable } from '../../lib/assert.ts';
import type { RandomStream } from '../../lib/random.ts';
import { draw, scale } from '../../lib/random.ts';
import type { LatencyShape } from '../../scenario/faults/links/latency-shape.ts';
import type { Packet } from '../../scenario/faults/links/link-rule.ts';
import type { RandomStreams } from '../random-streams.ts';
import { EXPONENTIAL_EDGES, EXPONENTIAL_UNIT } from './exponential-table.ts';
import { RandomShare } from './random-share.ts';

/** Returns the latency of a packet in ticks, at least 1. It depends only on the packet's identity. */
export type LatencySource = (packet: Packet) => number;

/** The longest latency, in ticks: small enough that its products with a 32-bit number or a table entry are exact. */
const MAX_LATENCY = 0x10_0000;

/**
 * Creates the latencies of one distribution.
 * @param name prefix of its random streams, as a path
 */
export function openLatency(shape: LatencyShape, random: RandomStreams, name: string): LatencySource {
  switch (shape.kind) {
    case 'uniform':
      return uniform(shape.min, shape.max, random.openStream(name));
    case 'exponential':
      return exponential(shape.mean, random.openStream(name));
    case 'bimodal': {
      const tail = new RandomShare(random.openStream(`${name}/tail`), shape.tail);
      const fast = uniform(shape.fast.min, shape.fast.max, random.openStream(`${name}/fast`));
      const slow = uniform(shape.slow.min, shape.slow.max, random.openStream(`${name}/slow`));
      return (packet) => (tail.includes(packet) ? slow : fast)(packet);
    }
    default:
      return unreachable(shape);
  }
}

function uniform(min: number, max: number, stream: RandomStream): LatencySource {
  assert(
    Number.isInteger(min) && Number.isInteger(max) && min >= 1 && max >= min && max <= MAX_LATENCY,
    `latency must be 1 ≤ min ≤ max ≤ ${MAX_LATENCY}, not ${min} … ${max}`,
  );
  if (min === max) return () => min;
  const choices = max - min + 1;
  return ({ from, to, sentAt, indexInTick }) =>
    min + scale(draw(stream, from, to, sentAt, indexInTick), choices);
}

/** A point in a cell and the rounding have 12 random bits each. */
const STEPS = 4096;

/**
 * One tick plus an approximately exponential delay, with mean `mean` and below 7.5 · mean.
 * Of the 32 random bits, the first 8 choose a cell of the table, the next 12 a point in the cell, and the last
 * 12 whether to round up, so that rounding does not change the mean.
 */
function exponential(mean: number, stream: RandomStream): LatencySource {
  assert(
    Number.isInteger(mean) && mean >= 1 && mean <= MAX_LATENCY,
    `mean latency must be an integer from 1 to ${MAX_LATENCY}, not ${mean}`,
  );
  const beyondFirst = mean - 1;
  return ({ from, to, sentAt, indexInTick }) => {
    const drawn = draw(stream, from, to, sentAt, indexInTick);
    const cell = drawn >>> 24;
    const point = (drawn >>> 12) & (STEPS - 1);
    const rounding = drawn & (STEPS - 1);
    const edge = EXPONENTIAL_EDGES[cell] as number;
    const width = (EXPONENTIAL_EDGES[cell + 1] as number) - edge;
    // In units of 1 / (2 · STEPS · EXPONENTIAL_UNIT), each point in the middle of its slice of the cell.
    const value = beyondFirst * (2 * STEPS * edge + width * (2 * point + 1));
    return 1 + Math.floor((value + (2 * rounding + 1) * EXPONENTIAL_UNIT) / (2 * STEPS * EXPONENTIAL_UNIT));
  };
}
