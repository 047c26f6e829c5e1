import type { Key } from '../../base/model/ids.ts';

/** Selects the hosts that an act (a scheduled step of a scenario) applies to. Resolved when the act runs. */
export type HostSelector =
  | { readonly kind: 'numbers'; readonly numbers: readonly number[] }
  /** The replicas of a key at these ranks (0 is the primary), according to a randomly chosen live node. */
  | { readonly kind: 'replicas'; readonly key: Key; readonly ranks: readonly number[] }
  /** The first live host that is not a replica of the key and has no client request in flight. */
  | { readonly kind: 'bystander'; readonly key: Key }
  /** The host that leads at that moment. See `LeaderWatch`. */
  | { readonly kind: 'leader' }
  /** The same hosts as the earlier act with this number. */
  | { readonly kind: 'chosen-by'; readonly act: number };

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
