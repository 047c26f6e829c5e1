/** Shrinking passes for crashes at points. Such a crash finds its point at any time, so it seldom needs the other faults. */

import { getLastTick } from '../../scenario/faults/hosts/crash-point.ts';
import { NO_END } from '../../scenario/faults/hosts/crash-point-fields.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Act } from '../../sim/acts/act.ts';
import { changeActs, groupActs, isHealing } from './act-groups.ts';
import { ddmin, minimizeNumber } from './ddmin.ts';
import { withFaults } from './rounds.ts';
import type { ShrinkSearch } from './search.ts';

export const CRASH_KINDS: readonly Act['kind'][] = ['crash-at', 'crash', 'kill', 'signal'];

/**
 * Returns the fault such that the run fails if it heals after that fault, and not if it heals before it. Returns undefined if
 * the run fails even before its first crash.
 * @param fails gets runs that are the very run of `scenario` until they leave out a fault
 * @param suspectTick when the harm was probably done; a right guess saves most of the runs
 */
export function findLastNeededFault(
  scenario: Scenario,
  fails: (candidate: Scenario) => boolean,
  suspectTick = 0,
  crashKinds = CRASH_KINDS,
): Act | undefined {
  const faults = listFaults(scenario);
  const firstCrash = faults.findIndex(([act]) => act && crashKinds.includes(act.kind));
  if (firstCrash < 0) return undefined;
  const failsAfter = (length: number): boolean => {
    const endTick = Math.max(
      faults[length]?.[0]?.at ?? 0,
      ...faults.slice(0, length).flat().map(getLastTick),
    );
    const later = new Set(faults.slice(length).flat());
    const acts = scenario.acts.filter((act) => act.kind !== 'heal' && act.at <= endTick && !later.has(act));
    return fails(withFaults(scenario, acts, endTick - (acts.at(-1)?.at ?? 0)));
  };
  let [min, failing] = [firstCrash, faults.length];
  const guess = Math.max(firstCrash + 1, faults.filter(([act]) => act && act.at <= suspectTick).length);
  for (const length of [guess, guess - 1]) {
    if (length < min || length >= failing) continue;
    if (failsAfter(length)) failing = length;
    else min = length + 1;
  }
  const count = minimizeNumber(failing, min, failsAfter);
  return count > firstCrash ? faults[count - 1]?.[0] : undefined;
}

/** A torn write often shows only after a second restart, so the two count as one fault. */
export function listFaults(scenario: Scenario): readonly (readonly Act[])[] {
  const faults: Act[][] = [];
  for (const group of groupActs(scenario)) {
    const [kind, previous] = [group[0]?.kind, faults.at(-1)?.at(-1)];
    if (isHealing(group) || kind === 'request' || kind === 'burst') continue;
    if (kind === 'crash' && previous?.kind === 'crash-at' && previous.unsynced === 'torn')
      faults.at(-1)?.push(...group);
    else faults.push([...group]);
  }
  return faults;
}

export function isolateCrashPoint(search: ShrinkSearch): void {
  const scenario = search.best;
  const act = findLastNeededFault(scenario, (candidate) => search.keepIfFails(candidate), 0, ['crash-at']);
  if (act?.kind !== 'crash-at') return;
  const fault = new Set(listFaults(scenario).find(([first]) => first === act));
  const keepAlone = (base: Scenario, kinds: readonly Act['kind'][]): boolean =>
    search.keepIfFails({
      ...base,
      acts: base.acts
        .filter((other) => fault.has(other) || kinds.includes(other.kind))
        .map((other) => (other === act ? { ...act, until: NO_END } : other)),
    });
  if (!keepAlone(search.best, ['heal'])) keepAlone(search.best, ['heal', 'request', 'burst']);
}

export function removeCrashPoints(search: ShrinkSearch): void {
  for (const { number } of search.best.acts) {
    const { best } = search;
    const act = best.acts.find((other) => other.number === number);
    if (act?.kind === 'crash-at' && act.points.length > 1)
      ddmin(
        act.points,
        (points) =>
          points.length > 0 &&
          search.keepIfFails(changeActs(best, (other) => (other === act ? { ...act, points } : other))),
      );
  }
}
