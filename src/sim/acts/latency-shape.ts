import type { Ratio } from '../../base/lib/ratio.ts';

/**
 * A probability distribution of packet latency, in ticks (at least 1). Used for the network's base latency
 * and by the `latency` fault; sampled in `sim/world/network/latency-shape.ts`.
 */
export type LatencyShape =
  | { readonly kind: 'uniform'; readonly min: number; readonly max: number }
  /** Mostly short, with an approximately exponential tail. */
  | { readonly kind: 'exponential'; readonly mean: number }
  /** The fraction `tail` of packets is uniform in the `slow` range, and the rest in the `fast` range. */
  | { readonly kind: 'bimodal'; readonly fast: Span; readonly slow: Span; readonly tail: Ratio };

export const SHORTEST_LATENCY = { kind: 'uniform', min: 1, max: 1 } as const;

/** A range of ticks, including both ends. */
export interface Span {
  readonly min: number;
  readonly max: number;
}
