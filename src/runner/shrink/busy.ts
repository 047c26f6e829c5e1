/** Shrinking passes for bursts, stalled threads and withheld values. */

import type { Scenario } from '../../scenario/scenario.ts';
import { type Act, isBusyAct } from '../../sim/acts/act.ts';
import { sortActs } from './act-groups.ts';
import type { ShrinkSearch } from './search.ts';

const SUSPECTED_PLACES = 4;
const TRIES_PER_PLACE = 8;
/** A stall needs its thread's previous call, and a burst needs to have written something. */
const LEAD_TICKS = 10;
const BURST_SIZE = 48;

/** Most failures need none of them. */
export function removeBusyActs(search: ShrinkSearch): void {
  const isStall = ({ kind }: Act): boolean => kind === 'preempt';
  for (const isRemoved of [isBusyAct, isStall]) {
    const { best } = search;
    if (best.acts.some(isRemoved))
      search.keepIfFails({ ...best, acts: best.acts.filter((act) => !isRemoved(act)) });
  }
}

/**
 * Replaces all stalls by one or two at one place. Each stall changes all that follows, so removing them one by one gets
 * nowhere. But a stall at the right place fails often, so this tries the places near the failure at several times.
 */
export function isolateStall(search: ShrinkSearch): void {
  const { best, failure } = search;
  const { number } = best.acts.find((act) => act.kind === 'preempt' && act.ticks > 0 && !act.times) ?? {};
  if (number === undefined || search.isOutOfBudget) return;
  const stalls = best.system?.code?.explainer?.rankStalls(best, failure?.row?.witness?.events) ?? [];
  const suspects = stalls
    .filter(({ place }, index, all) => all.findIndex((other) => other.place === place) === index)
    .slice(0, SUSPECTED_PLACES);
  const others = best.acts.filter(({ kind }) => kind !== 'preempt');
  for (let attempt = 0; attempt < TRIES_PER_PLACE; attempt += 1)
    for (const { tick, host, ms: ticks, place } of suspects) {
      const hosts = { kind: 'numbers', numbers: [host] } as const;
      const at = Math.max(0, tick - LEAD_TICKS * (1 + attempt));
      const until = Math.min(tick + 100 * LEAD_TICKS, (best.heal?.at ?? best.endTick) - 1);
      const acts = sortActs([
        ...(attempt % 2 === 0 ? moveBurst(others, at) : others),
        { kind: 'preempt', at, number, hosts, ticks, times: 2, place },
        { kind: 'preempt', at: until, number: number + 1, hosts, ticks: 0 },
      ]);
      if (!search.keepIfFails({ ...best, acts })) continue;
      search.keepIfFails(withOneStall(search.best));
      return;
    }
}

/** Without the other stalls, the last burst would be over before this tick. So it begins just before, as the only one. */
function moveBurst(acts: readonly Act[], tick: number): readonly Act[] {
  const bursts = acts.filter((act) => act.kind === 'burst').filter(({ waves }) => !waves);
  const moved = bursts.filter(({ at }) => at <= tick + LEAD_TICKS).slice(-1);
  return [
    ...acts.filter((act) => !bursts.some((burst) => burst === act)),
    ...moved.map((burst) => ({ ...burst, at: Math.max(0, tick - LEAD_TICKS), operations: BURST_SIZE })),
  ];
}

function withOneStall(scenario: Scenario): Scenario {
  return {
    ...scenario,
    acts: scenario.acts.map((act) => (act.kind === 'preempt' && act.times ? { ...act, times: 1 } : act)),
  };
}
