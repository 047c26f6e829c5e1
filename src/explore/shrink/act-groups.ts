/** Shrinking passes that remove faults and requests. A fault is only removed together with the act that ends it. */
import type { Act } from '../../scenario/act.ts';
import { isEndOf } from '../../scenario/faults/end-acts.ts';
import { isTopology } from '../../scenario/maelstrom/topology.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { changeHosts, listHosts } from './act-hosts.ts';
import { ddmin } from './ddmin.ts';
import type { ShrinkSearch } from './search.ts';

/** Acts that are removed together: a fault and its end, or a single act. */
export type ActGroup = readonly Act[];

/** The acts of a scenario by groups, in the order of their beginnings. */
export function groupActs({ acts }: Pick<Scenario, 'acts'>): readonly ActGroup[] {
  const ends = new Set<Act>();
  const groups: ActGroup[] = [];
  acts.forEach((act, index) => {
    if (ends.has(act)) return;
    if (act.kind === 'call') {
      groups.push([act]);
      return;
    }
    const end = acts.slice(index + 1).find((later) => !ends.has(later) && isEndOf(later, act));
    if (end !== undefined) ends.add(end);
    groups.push(end === undefined ? [act] : [act, end]);
  });
  return groups;
}

/** The same scenario with only these groups. */
function keepGroups(scenario: Scenario, groups: readonly ActGroup[]): Scenario {
  const remainingActs = new Set(groups.flat());
  return { ...scenario, acts: scenario.acts.filter((act) => remainingActs.has(act)) };
}

/** The same scenario with some acts changed. Acts of one tick keep their order. */
export function changeActs(scenario: Scenario, change: (act: Act) => Act): Scenario {
  return { ...scenario, acts: sortActs(scenario.acts.map(change)) };
}

/** Orders acts by time. Those of one tick keep their order. */
export function sortActs(acts: readonly Act[]): readonly Act[] {
  return [...acts].sort((a, b) => a.at - b.at);
}

/**
 * Whether shrinking must keep the group. This applies to the final heal, and to the topology message of Maelstrom
 * programs.
 */
function isRequired(group: ActGroup): boolean {
  const [act] = group;
  return isHealing(group) || (act?.kind === 'call' && isTopology(act));
}

/** Whether the group is a heal, which ends all faults. */
export function isHealing(group: ActGroup): boolean {
  return group[0]?.kind === 'heal';
}

/** Removes faults with their ends, and requests, until all that remain are needed. */
export function removeActGroups(search: ShrinkSearch): void {
  const scenario = search.best;
  const groups = groupActs(scenario);
  const requiredGroups = groups.filter(isRequired);
  const optionalGroups = groups.filter((group) => !isRequired(group));
  ddmin(optionalGroups, (remaining) =>
    search.keepIfFails(keepGroups(scenario, [...remaining, ...requiredGroups])),
  );
}

/** Reduces the hosts and links of each remaining fault. */
export function removeHostsFromFaults(search: ShrinkSearch): void {
  for (const group of groupActs(search.best)) {
    let current = group;
    for (const host of group.slice(0, 1).flatMap(listHosts)) {
      const reduced = current.flatMap(
        (act) => changeHosts(act, (hosts) => hosts.filter((other) => other !== host)) ?? [],
      );
      if (reduced.length < current.length) continue;
      if (search.keepIfFails(replaceGroup(search.best, current, reduced))) current = reduced;
    }
  }
}

function replaceGroup(scenario: Scenario, previousGroup: ActGroup, newGroup: ActGroup): Scenario {
  return changeActs(scenario, (act) => newGroup[previousGroup.indexOf(act)] ?? act);
}
