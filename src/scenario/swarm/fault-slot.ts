/** The interface between a swarm (a randomly generated scenario) and the generators of individual faults. */
import type { SwarmRandom } from './swarm-random.ts';

/** The hosts that a swarm's faults may hit, and the tick by which they must end. */
export interface SwarmTargets {
  /** The hosts that faults may hit, in random order. */
  readonly victims: readonly number[];
  /** The hosts that must stay healthy. */
  readonly untouched: readonly number[];
  /** The hosts that may start late and join the cluster. */
  readonly newcomers: readonly number[];
  /** The tick at which all faults must have ended. */
  readonly healAt: number;
}

/** The input for generating one fault. */
export interface FaultSlot extends SwarmTargets {
  /** The index of this fault among those of its kind, from 0. */
  readonly nth: number;
  /** The fault's start, end and act number, ready to be spread into an entry. */
  readonly period: { readonly at: number; readonly until: number; readonly number: number };
  /** The start and act number for an optional second entry, which begins when the period ends. */
  readonly followUp: { readonly at: number; readonly number: number };
  /** Random numbers reserved for this fault. */
  readonly draws: SwarmRandom;
}

/** A generated entry for a scenario's `faults` list. `entryKind` names the fault; the other fields depend on it. */
export interface DrawnEntry {
  readonly entryKind: string;
  readonly at: number;
  readonly [field: string]: unknown;
}

/** Generates one fault, as one or two entries. Returns none if the slot does not allow this fault. */
export type DrawFault = (slot: FaultSlot) => readonly DrawnEntry[];

/** Wraps a generator that needs a randomly picked victim. Generates nothing if there are no victims. */
export function withVictim(
  draw: (slot: FaultSlot & { readonly victim: number }) => readonly DrawnEntry[],
): DrawFault {
  return (slot) =>
    slot.victims.length === 0 ? [] : draw({ ...slot, victim: slot.draws.pick('host', slot.victims) });
}

/** Returns a random, nonempty subset of the victims. */
export function drawVictims({ victims, draws }: FaultSlot): readonly number[] {
  return victims.slice(0, draws.integer('count', { min: 1, max: victims.length }));
}

const MAX_DRAWN_TICKS = 40;

/** Returns a random delay, in ticks. */
export function drawTicks({ draws }: FaultSlot): number {
  return draws.integer('by', { min: 1, max: MAX_DRAWN_TICKS });
}

/** Returns a random fraction from 1% to `maxPercent`. */
export function drawShare({ draws }: FaultSlot, { maxPercent }: { readonly maxPercent: number }) {
  return { numerator: draws.integer('share', { min: 1, max: maxPercent }), denominator: 100 };
}
