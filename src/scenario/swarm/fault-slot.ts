/** What a swarm gives a fault to draw its entry from: a period, the hosts that it may affect, and random choices. */
import type { SwarmRandom } from './swarm-random.ts';

/** The hosts that a swarm may affect, and until when. */
export interface SwarmTargets {
  /** Hosts that may fail, in random order. */
  readonly victims: readonly number[];
  /** Hosts that must not fail. */
  readonly untouched: readonly number[];
  /** Hosts that may start late and join. */
  readonly newcomers: readonly number[];
  readonly healAt: number;
}

/** A fault that a swarm still has to draw: the `nth` of its kind, from 0. `number` is that of the act. */
export interface FaultSlot extends SwarmTargets {
  readonly nth: number;
  readonly period: { readonly at: number; readonly until: number; readonly number: number };
  /** Time and act number for a second entry, which begins when the period ends. */
  readonly followUp: { readonly at: number; readonly number: number };
  /** Random choices, each by a name of its own. */
  readonly draws: SwarmRandom;
}

/** An entry of a file whose fields are not known yet, since each fault has its own type. */
export interface DrawnEntry {
  readonly what: string;
  readonly at: number;
  readonly [field: string]: unknown;
}

/**
 * Returns the faults that are drawn: one, two that belong together, or none if no host may be affected in this way.
 */
export type DrawFault = (slot: FaultSlot) => readonly DrawnEntry[];

/** Chooses one of the victims for `draw`. Nothing is drawn if no host may fail. */
export function withVictim(
  draw: (slot: FaultSlot & { readonly victim: number }) => readonly DrawnEntry[],
): DrawFault {
  return (slot) =>
    slot.victims.length === 0 ? [] : draw({ ...slot, victim: slot.draws.pick('host', slot.victims) });
}

/** Some of the victims. */
export function drawVictims({ victims, draws }: FaultSlot): readonly number[] {
  return victims.slice(0, 1 + draws.dice('count').below(victims.length));
}

/** A random delay in ticks. */
export function drawTicks({ draws }: FaultSlot): number {
  return 1 + draws.dice('by').below(40);
}

/** A random share of packets, from 1 % on. */
export function drawShare({ draws }: FaultSlot, { maxPercent }: { readonly maxPercent: number }) {
  return { numerator: 1 + draws.dice('share').below(maxPercent), denominator: 100 };
}
