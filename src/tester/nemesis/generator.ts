/** A generator lists steps, which get their times before the run. A step with a script chooses the rest during the run. */

import { rotate } from '../../base/lib/order.ts';
import type { SwarmRandom } from '../../scenario/faults/draw/swarm-random.ts';
import type { Baseline } from '../plan/baseline.ts';
import type { RoundLimits } from '../plan/rounds/limits.ts';
import type { CrashPoint, Step, Target } from '../plan/rounds/scripts.ts';
import type { ExtraClient } from './client.ts';
import type { Context } from './context.ts';
import type { CrashPointWatch } from './crash-point-watch.ts';
import type { Nemesis } from './nemesis.ts';

/** A fault with this length, in failover times, ends before the others notice it, or after they have taken over. */
export const [BRIEF, LONG] = [0.2, 3];

/** What a script sees and does. */
export interface Stage {
  readonly context: Context;
  readonly nemesis: Nemesis;
  readonly client: ExtraClient;
  readonly crashPoints: CrashPointWatch;
}

/** The stage of one search for crash points, which ends these hosts until this tick. */
export interface CrashStage extends Stage {
  hosts: readonly number[];
  readonly lastTick: number;
  /** The hosts that wait at a point for the others. */
  readonly stopped: Set<number>;
  /** Set while the search needs no further writes, as when a host catches up. */
  holdsWrites: boolean;
}

/** What a generator knows before the run. */
export interface Plan {
  readonly limits: RoundLimits;
  readonly baseline: Baseline;
  readonly recoveryTicks: number;
  /** Counts the runs of a row from 0. In mixed rounds, it is a random number. */
  readonly attempt: number;
  readonly random: SwarmRandom;
  /** What earlier runs of the row have seen. */
  readonly crashPoints?: readonly CrashPoint[] | undefined;
}

export type FaultGenerator = (plan: Plan) => readonly Step[];

/** `leaders` is each host where the leader is not known, and `followers` is each host that this leaves. */
type Turns = 'each' | 'leaders' | 'followers';

/** In a larger cluster, only the leader and two other hosts get a fault. */
const MAX_TURNS = 5;

/** One fault in its plain form, or one after the other for several hosts. */
export function fault(
  kind: Step['kind'],
  whom: Target | Turns,
  failovers: number,
  more?: Partial<Step>,
): FaultGenerator {
  return (plan) =>
    listTargets(whom, plan).map((target) => ({
      kind,
      target,
      failovers,
      form: 'plain',
      loses: 'all',
      ...more,
    }));
}

export function phases(...generators: readonly FaultGenerator[]): FaultGenerator {
  return (plan) => generators.flatMap((generator) => generator(plan));
}

export function when(applies: (plan: Plan) => boolean, generator: FaultGenerator): FaultGenerator {
  return (plan) => (applies(plan) ? generator(plan) : []);
}

/** Takes another one of the steps in each run. */
export function oneOf(generator: FaultGenerator): FaultGenerator {
  return (plan) => {
    const lap = Math.floor(plan.attempt / Math.max(1, generator(plan).length));
    return rotate(generator({ ...plan, attempt: lap }), plan.attempt).slice(0, 1);
  };
}

/** From the third run on, the seed draws the forms and the lengths. */
export function thenVaried(generator: FaultGenerator): FaultGenerator {
  return (plan) =>
    generator(plan).map((step) => (plan.attempt < 2 ? step : { kind: step.kind, target: step.target }));
}

export function listTargets(whom: Target | Turns, { limits, attempt }: Plan): readonly Target[] {
  if (whom !== 'each' && whom !== 'leaders' && whom !== 'followers') return [whom];
  return limits.groups.flatMap((group, index): readonly Target[] => {
    const members = rotate(group.members, attempt);
    // Behind a proxy, nobody knows which host leads.
    if (index > 0 || !limits.canHitLeader) return whom === 'followers' ? [] : members;
    const each = members.length > MAX_TURNS ? (['leader', ...members.slice(-2)] as const) : members;
    if (whom === 'each') return each;
    return whom === 'leaders' ? ['leader'] : each.slice(1).map(() => 'one');
  });
}
