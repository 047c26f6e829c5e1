/** The interface between a swarm (a randomly generated scenario) and the generators of individual faults. */
import type { SwarmRandom } from './swarm-random.ts';

/** The hosts of a swarm, by what its faults may do to them. */
export interface SwarmTargets {
  /** The hosts that faults may hit, in random order. */
  readonly victims: readonly number[];
  /** The hosts that must stay healthy. */
  readonly untouched: readonly number[];
  /** The hosts that may start late and join the cluster. */
  readonly newcomers: readonly number[];
  /** Whether the hosts run services. */
  readonly runsServices?: boolean;
}

/** The input for generating one fault. */
export interface GeneratorContext extends SwarmTargets {
  /** The index of this fault among those of its kind, from 0. */
  readonly indexInKind: number;
  /** The common fields of an entry that lasts for the fault's whole period. `number` is the ID of its act. */
  readonly period: { readonly at: number; readonly until: number; readonly number: number };
  /** The common fields of an instantaneous entry at the start of the period, and of a second one at its end. */
  readonly atStart: { readonly at: number; readonly number: number };
  readonly atEnd: { readonly at: number; readonly number: number };
  /** Random numbers reserved for this fault. Each choice has a name, which selects its random stream. */
  readonly random: SwarmRandom;
}

/** A generated entry for a scenario's `faults` list. `entryKind` names the fault; the other fields depend on it. */
export interface DrawnEntry {
  readonly entryKind: string;
  readonly at: number;
  readonly [field: string]: unknown;
}

/** Generates one fault, as one or two entries. Returns none if the context does not allow this fault. */
export type FaultGenerator = (context: GeneratorContext) => readonly DrawnEntry[];

/** Wraps a generator that needs a randomly picked victim. Generates nothing if there are no victims. */
export function withRandomVictim(
  draw: (context: GeneratorContext & { readonly victim: number }) => readonly DrawnEntry[],
): FaultGenerator {
  return (context) =>
    context.victims.length === 0
      ? []
      : draw({ ...context, victim: context.random.pick('host', context.victims) });
}

/** Returns a random, nonempty subset of the victims. */
export function drawVictims({ victims, random }: GeneratorContext): readonly number[] {
  return victims.slice(0, random.integer('count', { min: 1, max: victims.length }));
}

const MAX_DRAWN_TICKS = 40;

/** Returns a random delay, in ticks. */
export function drawDelayTicks({ random }: GeneratorContext): number {
  return random.integer('by', { min: 1, max: MAX_DRAWN_TICKS });
}

/** Returns a random fraction from 1% to `maxPercent`. */
export function drawShare({ random }: GeneratorContext, { maxPercent }: { readonly maxPercent: number }) {
  return { numerator: random.integer('share', { min: 1, max: maxPercent }), denominator: 100 };
}
