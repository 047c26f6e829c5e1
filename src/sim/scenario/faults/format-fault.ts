/** Formatting functions shared by the human-readable descriptions of faults. */
import { formatCount } from '../../../base/lib/words.ts';
import type { HostSelector } from '../host-selector.ts';
import type { LinkSet } from './links/link-rule.ts';

/** Formats a list of host numbers, for example as `n1 and n2`. */
export type FormatHosts = (hosts: readonly number[]) => string;

/** Formats a duration: `1 tick`, `5 ticks`. */
export function formatTicks(ticks: number): string {
  return formatCount(ticks, 'tick');
}

/** Formats a set of links: `from n1 to n2 and n3`, or `everywhere` for all links. */
export function formatLinks({ from, to }: LinkSet, formatHosts: FormatHosts): string {
  if (from === undefined && to === undefined) return 'everywhere';
  const parts: string[] = [];
  if (from !== undefined) parts.push(`from ${formatHosts(from)}`);
  if (to !== undefined) parts.push(`to ${formatHosts(to)}`);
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
    case 'chosen-by':
      return 'those chosen before';
  }
}
