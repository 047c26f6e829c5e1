/** Formatting functions shared by the human-readable descriptions of faults. */

import type { HostSelector } from '../../sim/acts/host-selector.ts';
import type { Wording } from '../../sim/trace/format/wording.ts';
import type { LinkSet } from '../../sim/world/network/link-rule.ts';

/** Formats a set of links: `from n1 to n2 and n3`, or `everywhere` for all links. */
export function formatLinks({ from, to }: LinkSet, wording: Wording): string {
  if (from === undefined && to === undefined) return 'everywhere';
  const parts: string[] = [];
  if (from !== undefined) parts.push(`from ${wording.names(from)}`);
  if (to !== undefined) parts.push(`to ${wording.names(to)}`);
  return parts.join(' ');
}

const RANK_NAMES = ['PRIMARY', 'SECONDARY', 'TERTIARY'];

/** Describes a selector whose hosts are only resolved during the run, such as `PRIMARY of k0`. */
export function formatSelector(hosts: Exclude<HostSelector, { readonly kind: 'numbers' }>): string {
  switch (hosts.kind) {
    case 'replicas': {
      const rankNames = hosts.ranks.map((rank) => RANK_NAMES[rank] ?? `replica ${rank + 1}`);
      return `${rankNames.join(' and ')} of ${hosts.key}`;
    }
    case 'bystander':
      return `a node that is no replica of ${hosts.key}`;
    case 'leader':
      return 'the leader';
    case 'chosen-by':
      return 'those chosen before';
  }
}
