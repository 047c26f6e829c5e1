/** Decides whether a scenario's faults leave a quorum of every key, for the `availability` checker. */

import { getLargerQuorum } from '../../base/model/quorums.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Act } from '../../sim/acts/act.ts';
import { END_ACTIONS } from '../../sim/acts/host-action.ts';
import { getLinks } from '../../sim/acts/link-fault.ts';
import type { Settings } from '../node/settings.ts';

/**
 * Whether so few hosts are hit by faults that every key keeps a healthy quorum, wherever it is stored.
 *
 * A fault on all links targets no particular host, so it is ignored. A fault that picks its hosts at run time
 * could hit any host, so the result is false.
 */
export function hasIntactMajority({ acts, hosts }: Scenario, settings: Settings): boolean {
  const affectedHosts = new Set<number>();
  for (const act of acts) {
    const actHosts = findAffectedHosts(act, hosts.length);
    if (actHosts === undefined) return false;
    for (const host of actHosts) affectedHosts.add(host);
  }
  return affectedHosts.size <= Math.min(settings.replicas, hosts.length) - getLargerQuorum(settings);
}

/** Returns the hosts that an act (a scheduled step) may affect; undefined if they are chosen at run time. */
function findAffectedHosts(act: Act, hostCount: number): readonly number[] | undefined {
  if (act.kind === 'install-fault') {
    if (act.linkFault.kind === 'partition') return listHostsOutsideLargest(act.linkFault.groups, hostCount);
    // A link fault is blamed on its senders, or else on its receivers.
    const { from, to } = getLinks(act.linkFault);
    return from ?? to ?? [];
  }
  if (!('hosts' in act) || act.kind === 'crash-at') return [];
  const isLastingFault = act.kind === 'isolate' || END_ACTIONS[act.kind] !== undefined;
  if (!isLastingFault) return [];
  return act.hosts.kind === 'numbers' ? act.hosts.numbers : undefined;
}

/** Returns the hosts in all but the largest group of a partition. Hosts in no group keep all their links. */
function listHostsOutsideLargest(
  groups: readonly (readonly number[])[],
  hostCount: number,
): readonly number[] {
  const largestSize = groups.reduce((max, group) => Math.max(max, group.length), 0);
  const largestIndex = groups.findIndex((group) => group.length === largestSize);
  const otherHosts = groups.flatMap((group, index) => (index === largestIndex ? [] : group));
  // If the other groups add up to all hosts, the groups overlap, and no host is cut off for certain.
  return otherHosts.length < hostCount ? otherHosts : [];
}
