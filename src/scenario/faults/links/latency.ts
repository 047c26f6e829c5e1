import { formatPercent } from '../../../base/lib/ratio.ts';
import type { LatencyShape, Span } from '../../../sim/acts/latency-shape.ts';
import type { Wording } from '../../../sim/trace/format/wording.ts';
import { formatRatio } from '../../fields/exact-ratio.ts';
import { drawDelayTicks, type FaultGenerator } from '../draw/fault-generator.ts';
import { defineLinkFault, formatLinks } from './link-fault.ts';

/** The simulator's exponential latencies stay below this multiple of their mean. */
const MAX_TAIL_FACTOR = 8;

/** Defines the `latency` fault of scenario files, which changes the latency distribution of some links. */
export const latency = defineLinkFault({
  kind: 'latency',
  helpText: 'the latency of links changes',
  fields: ({ latency: shape, links, required }) => ({ latency: required(shape, 'new latency'), ...links }),
  createFault: (entry, chooseLinks) => ({
    kind: 'latency',
    links: chooseLinks(entry),
    shape: entry.latency,
  }),
  formatEntry: ({ shape }, links) => ({ latency: toLatencyField(shape), ...links }),
  describe: ({ shape, links }, wording) =>
    `latency of ${describeLatency(shape, wording)} ${formatLinks(links, wording)}`,
  canDelayHeartbeats: ({ shape }, suspectAfterTicks) =>
    estimateMaxLatency(shape, MAX_TAIL_FACTOR) >= suspectAfterTicks,
  tcpEffect: ({ shape }) => ({ latency: shape }),
});

/** Converts a latency distribution back to its syntax in a scenario file. */
export function toLatencyField(shape: LatencyShape): unknown {
  switch (shape.kind) {
    case 'uniform':
      return shape.min === shape.max ? shape.min : { min: shape.min, max: shape.max };
    case 'exponential':
      return { mean: shape.mean };
    case 'bimodal':
      return { fast: { ...shape.fast }, slow: { ...shape.slow }, tail: formatRatio(shape.tail) };
  }
}

/** Describes a latency distribution for people, for example as `1 to 5 ticks`. */
export function describeLatency(shape: LatencyShape, wording: Wording): string {
  switch (shape.kind) {
    case 'uniform':
      return describeSpan(shape, wording);
    case 'exponential':
      return `${wording.duration(shape.mean)} on average`;
    case 'bimodal': {
      const { fast, slow, tail } = shape;
      return `${describeSpan(fast, wording)}, and ${describeSpan(slow, wording)} for ${formatPercent(tail)}`;
    }
  }
}

function describeSpan({ min, max }: Span, wording: Wording): string {
  return min === max ? wording.duration(max) : `${min} to ${wording.duration(max)}`;
}

/**
 * Estimates the longest latency of a distribution.
 * @param tailFactor the multiple of the mean to assume for an exponential distribution
 */
export function estimateMaxLatency(shape: LatencyShape, tailFactor: number): number {
  switch (shape.kind) {
    case 'uniform':
      return shape.max;
    case 'exponential':
      return shape.mean * tailFactor;
    case 'bimodal':
      return Math.max(shape.fast.max, shape.slow.max);
  }
}

/** Generator for swarms (random scenarios). Latency loses nothing, so it is applied to all links. */
export const drawLatency: FaultGenerator = (context) => {
  const shape: LatencyShape = { kind: 'uniform', min: 1, max: drawDelayTicks(context) };
  return [{ entryKind: 'latency', ...context.period, latency: shape }];
};
