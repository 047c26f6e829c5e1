/** Reads and rewrites the host lists of any kind of act (a scheduled fault or request), for the shrinker. */

import type { Act } from '../../sim/acts/act.ts';
import { changeAimedHosts } from '../../sim/acts/aimed-fault.ts';
import type { LinkFault } from '../../sim/acts/link-fault.ts';

/** Maps a list of hosts to its replacement. */
type ChangeHosts = (hosts: readonly number[]) => readonly number[];

/** Returns the distinct hosts that an act's fault names. */
export function listHosts(act: Act): readonly number[] {
  const hostNumbers = new Set<number>();
  // `changeHosts` visits every host list, so use it as a traversal and discard its result.
  changeHosts(act, (hosts) => {
    for (const host of hosts) hostNumbers.add(host);
    return hosts;
  });
  return [...hostNumbers];
}

/** Applies `change` to each host list of the act. Returns undefined if a list becomes empty. */
export function changeHosts(act: Act, change: ChangeHosts): Act | undefined {
  if (act.kind === 'install-fault') {
    const fault = changeHostsOfFault(act.linkFault, change);
    return fault === undefined ? undefined : { ...act, linkFault: fault };
  }
  if (act.kind === 'aim') {
    const aimed = changeAimedHosts(act.aimed, (host) => change([host])[0]);
    return aimed && { ...act, aimed };
  }
  if (!('hosts' in act) || act.hosts.kind !== 'numbers') return act;
  const numbers = change(act.hosts.numbers);
  return numbers.length === 0 ? undefined : { ...act, hosts: { kind: 'numbers', numbers } };
}

function changeHostsOfFault(fault: LinkFault, change: ChangeHosts): LinkFault | undefined {
  if (fault.kind === 'partition') {
    const groups = fault.groups.map(change);
    return groups.some((group) => group.length === 0) ? undefined : { ...fault, groups };
  }
  if (fault.kind === 'packet') {
    const [from] = change([fault.from]);
    const [to] = change([fault.to]);
    return from === undefined || to === undefined ? undefined : { ...fault, from, to };
  }
  // A missing `from` or `to` stands for all hosts, and stays missing.
  const links = {
    ...(fault.links.from === undefined ? {} : { from: change(fault.links.from) }),
    ...(fault.links.to === undefined ? {} : { to: change(fault.links.to) }),
  };
  return links.from?.length === 0 || links.to?.length === 0 ? undefined : { ...fault, links };
}
