/** The fault `latency`, and how the shapes of latency are formatted and estimated. */
import { formatPercent } from '../../../lib/ratio.ts';
import { formatRatio } from '../../file/exact-ratio.ts';
import type { DrawFault } from '../../swarm/fault-slot.ts';
import { drawTicks } from '../../swarm/fault-slot.ts';
import { formatLinks, formatTicks } from '../format-fault.ts';
import type { LatencyShape, Span } from './latency-shape.ts';
import { linkFault } from './link-fault.ts';
import type { LinkSet } from './link-rule.ts';

/** If several such faults cover a link, the last one applies. */
export interface Latency {
  readonly kind: 'latency';
  readonly links: LinkSet;
  readonly shape: LatencyShape;
}

export const latency = linkFault({
  kind: 'latency',
  meaning: 'packets take longer, or shorter',
  fields: (kit) => ({ latency: kit.described(kit.latency, 'how long'), ...kit.links }),
  createFault: (entry, chooseLinks): Latency => ({
    kind: 'latency',
    links: chooseLinks(entry),
    shape: entry.latency,
  }),
  formatEntry: ({ shape }, links) => ({ latency: formatLatency(shape), ...links }),
  stage: () => 'latency',
  createRule: ({ shape }, draws) => {
    const drawLatencyOf = draws.latency(shape);
    return (packet) => {
      packet.latency = drawLatencyOf(packet);
      return 'pass';
    };
  },
  describe: ({ shape, links }, names) => `latency of ${describeLatency(shape)} ${formatLinks(links, names)}`,
  canDelayHeartbeats: ({ shape }, suspectAfterTicks) => estimateMaxLatency(shape, 8) >= suspectAfterTicks,
  streamFault: ({ shape }) => ({ latency: shape }),
});

/** Formats the latency as in a file. */
export function formatLatency(shape: LatencyShape): unknown {
  switch (shape.kind) {
    case 'uniform':
      return shape.min === shape.max ? shape.min : { min: shape.min, max: shape.max };
    case 'exponential':
      return { mean: shape.mean };
    case 'bimodal':
      return { fast: { ...shape.fast }, slow: { ...shape.slow }, tail: formatRatio(shape.tail) };
  }
}

export function describeLatency(shape: LatencyShape): string {
  switch (shape.kind) {
    case 'uniform':
      return describeSpan(shape);
    case 'exponential':
      return `${formatTicks(shape.mean)} on average`;
    case 'bimodal': {
      const { fast, slow, tail } = shape;
      return `${describeSpan(fast)}, and ${describeSpan(slow)} for ${formatPercent(tail)}`;
    }
  }
}

function describeSpan({ min, max }: Span): string {
  return min === max ? formatTicks(max) : `${min} to ${formatTicks(max)}`;
}

/**
 * @param tailFactor factor between the longest latency and the mean of an exponential one; below 8 in the simulator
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

/** For swarms: on all links, not only those of victims, since it loses no packet. */
export const drawLatency: DrawFault = (slot) => [
  { what: 'latency', ...slot.period, latency: { kind: 'uniform', min: 1, max: drawTicks(slot) } },
];
