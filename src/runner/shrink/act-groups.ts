/**
 * Shrinking passes that remove acts, the scheduled faults and requests of a scenario. A fault is always
 * removed together with the act that ends it.
 */

import { isTopology } from '../../scenario/maelstrom/topology.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Act } from '../../sim/acts/act.ts';
import { endsFaultOf } from '../../sim/acts/end-acts.ts';
import { changeHosts, listHosts } from './act-hosts.ts';
import { ddmin, ddminInPasses } from './ddmin.ts';
import type { ShrinkSearch } from './search.ts';

/** Acts that are removed together: a fault and its end, or a single act. */
export type ActGroup = readonly Act[];

/** Pairs each fault with the act that ends it. The groups are ordered by their first act. */
export function groupActs({ acts }: Pick<Scenario, 'acts'>): readonly ActGroup[] {
  const pairedEnds = new Set<Act>();
  const groups: ActGroup[] = [];
  acts.forEach((act, index) => {
    if (pairedEnds.has(act)) return;
    // A call has no end. Skip the search for one, which scans all later acts.
    if (act.kind === 'call') {
      groups.push([act]);
      return;
    }
    const end = acts.slice(index + 1).find((later) => !pairedEnds.has(later) && endsFaultOf(later, act));
    if (end !== undefined) pairedEnds.add(end);
    groups.push(end === undefined ? [act] : [act, end]);
  });
  return groups;
}

/** Returns a copy of the scenario that has only the acts in `groups`. */
function keepGroups(scenario: Scenario, groups: readonly ActGroup[]): Scenario {
  const remainingActs = new Set(groups.flat());
  return { ...scenario, acts: scenario.acts.filter((act) => remainingActs.has(act)) };
}

/** Returns a copy of the scenario with `change` applied to every act, and the acts sorted again. */
export function changeActs(scenario: Scenario, change: (act: Act) => Act): Scenario {
  return { ...scenario, acts: sortActs(scenario.acts.map(change)) };
}

/** Sorts acts by tick. The sort is stable. */
export function sortActs(acts: readonly Act[]): readonly Act[] {
  return [...acts].sort((a, b) => a.at - b.at);
}

/** Shrinking must keep the final heal, and the topology message of Maelstrom programs. */
function isRequired(group: ActGroup): boolean {
  const [act] = group;
  return isHealing(group) || (act?.kind === 'call' && isTopology(act));
}

function isWork([act]: ActGroup): boolean {
  return act?.kind === 'call' || act?.kind === 'request';
}

/** Whether the group is a heal, which ends all faults. */
export function isHealing(group: ActGroup): boolean {
  return group[0]?.kind === 'heal';
}

/** Removes as many faults and requests as possible while the scenario still fails. */
export function removeActGroups(search: ShrinkSearch): void {
  const isKept = (group: ActGroup): boolean => isRequired(group) || (search.isLiveness && isWork(group));
  const scenario = search.best;
  const groups = groupActs(scenario);
  const requiredGroups = groups.filter(isKept);
  const optionalGroups = groups.filter((group) => !isKept(group));
  ddmin(optionalGroups, (remaining) =>
    search.keepIfFails(keepGroups(scenario, [...remaining, ...requiredGroups])),
  );
}

/**
 * Like `removeActGroups`, for runs so slow that the time may end first. Faults, actions and requests take turns, in this
 * order, so that each kind loses its large chunks early.
 */
export function removeActsByKind(search: ShrinkSearch): void {
  const groups = groupActs(search.best).filter((group) => !isRequired(group));
  const isAction = ([act]: ActGroup): boolean => act?.kind === 'action';
  const faults = groups.filter((group) => !isAction(group) && !isWork(group));
  let turns = [faults, groups.filter(isAction), groups.filter(isWork)].map((ofKind) =>
    ddminInPasses(ofKind, (remaining) => {
      const removed = new Set(ofKind.filter((group) => !remaining.includes(group)).flat());
      return search.keepIfFails({
        ...search.best,
        acts: search.best.acts.filter((act) => !removed.has(act)),
      });
    }),
  );
  while (turns.length > 0) turns = turns.filter((passes) => !passes.next().done);
}

/** Tries to remove each host from each fault that names it. */
export function removeHostsFromFaults(search: ShrinkSearch): void {
  for (const group of groupActs(search.best)) {
    let currentGroup = group;
    // The first act of a group is the fault, and names the hosts.
    for (const host of group.slice(0, 1).flatMap(listHosts)) {
      const reducedGroup = currentGroup.flatMap(
        (act) => changeHosts(act, (hosts) => hosts.filter((other) => other !== host)) ?? [],
      );
      // Skip if an act would be left without hosts.
      if (reducedGroup.length < currentGroup.length) continue;
      if (search.keepIfFails(replaceGroup(search.best, currentGroup, reducedGroup)))
        currentGroup = reducedGroup;
    }
  }
}

function replaceGroup(scenario: Scenario, previousGroup: ActGroup, newGroup: ActGroup): Scenario {
  return changeActs(scenario, (act) => newGroup[previousGroup.indexOf(act)] ?? act);
}
