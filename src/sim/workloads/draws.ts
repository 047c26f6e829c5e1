/** The random choices that several workloads make. */
import type { Ratio } from '../../base/lib/ratio.ts';
import type { Turn } from './workload.ts';

function drawChance({ dice }: Turn, share: Ratio | undefined): boolean {
  return share !== undefined && dice.below(0x10_0000) * share.denominator < 0x10_0000 * share.numerator;
}

export const isReadTurn = (turn: Turn): boolean => drawChance(turn, turn.plan.reads);
export const isOnceTurn = (turn: Turn): boolean => drawChance(turn, turn.plan.once);

/** Returns a key that no other turn uses. */
export const nameNewKey = ({ plan, number }: Turn): string => `k${plan.keys + number}`;

/** Returns different keys, as many as the workload has at most. */
export function drawKeys({ dice, plan }: Turn, count: number): readonly string[] {
  const keys = new Set<string>();
  while (keys.size < Math.min(count, plan.keys)) keys.add(`k${dice.below(plan.keys)}`);
  return [...keys];
}
