/** Phrases that the descriptions of several faults share. */
import type { HostSelector } from '../host-selector.ts';
import type { LinkSet } from './links/link-rule.ts';

/** Formats hosts by their numbers, for example as `n1 and n2`. */
export type HostNames = (hosts: readonly number[]) => string;

/** `1 tick`, `5 ticks`. */
export function formatTicks(count: number): string {
  return `${count} tick${count === 1 ? '' : 's'}`;
}

/** `from n1 to n2 and n3`; `everywhere` for all links. */
export function formatLinks({ from, to }: LinkSet, names: HostNames): string {
  if (from === undefined && to === undefined) return 'everywhere';
  const ends = [from === undefined ? [] : ['from', names(from)], to === undefined ? [] : ['to', names(to)]];
  return ends.flat().join(' ');
}

const RANK_NAMES = ['PRIMARY', 'SECONDARY', 'TERTIARY'];

/** Describes hosts that are chosen during the run. */
export function formatSelector(hosts: Exclude<HostSelector, { readonly kind: 'numbers' }>): string {
  switch (hosts.kind) {
    case 'replicas':
      return `${hosts.ranks.map((rank) => RANK_NAMES[rank] ?? `replica ${rank + 1}`).join(' and ')} of ${hosts.key}`;
    case 'bystander':
      return `a node that is no replica of ${hosts.key}`;
    case 'chosen-by':
      return 'those chosen before';
  }
}
