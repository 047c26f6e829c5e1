import { unreachable } from '../../base/lib/assert.ts';
import type { HostSelector } from '../acts/host-selector.ts';

/** The hosts that an act (a scheduled step of a scenario) targets, or the reason for skipping the act. */
export type SelectedHosts<Host> = { readonly hosts: readonly Host[] } | { readonly skipReason: string };

/** The hosts to choose from, which may be simulated hosts or real processes. */
type Candidates<Host> = {
  /** Looks up a host by its number. */
  readonly getHost: (number: number) => Host;
  /** Running hosts without known pending operations. */
  readonly idleHosts: readonly Host[];
  /** Replicas of the selector's key, PRIMARY first. Empty if the selector names no key. */
  readonly replicas: readonly Host[];
  /** Only set if the selector asks for it. */
  readonly leader?: Host | undefined;
  /** The hosts that earlier acts selected, by the number of the act. */
  readonly hostsByAct: ReadonlyMap<number, readonly Host[]>;
  /** Whether the act also applies to crashed hosts, as a restart does. */
  readonly includesCrashed: boolean;
};

/**
 * Resolves a host selector (see `HostSelector` for its kinds) when its act is executed. Shared by the
 * simulator and by runs on real processes. The reasons for skipping enter digests, so they must not change.
 */
export function selectHosts<Host extends { readonly state: string }>(
  selector: HostSelector,
  { getHost, idleHosts, replicas, leader, hostsByAct, includesCrashed }: Candidates<Host>,
): SelectedHosts<Host> {
  switch (selector.kind) {
    case 'numbers': {
      // A list is empty if it was a share of the hosts that rounded down to zero.
      if (selector.numbers.length === 0) return { skipReason: 'the group is too small: nobody to fail' };
      const isStarted = ({ state }: Host) => state !== 'waiting';
      const started = selector.numbers.map(getHost).filter(isStarted);
      if (started.length === 0) return { skipReason: 'none of them has started' };
      const hosts = started.filter(({ state }) => includesCrashed || state !== 'crashed');
      return hosts.length === 0 ? { skipReason: 'all of them are down' } : { hosts };
    }
    case 'replicas': {
      const hosts = selector.ranks.flatMap((rank) => replicas[rank] ?? []);
      return hosts.length === selector.ranks.length
        ? { hosts }
        : { skipReason: `the key has only ${replicas.length} replicas left` };
    }
    case 'bystander': {
      const bystander = idleHosts.find((candidate) => !replicas.includes(candidate));
      return bystander === undefined
        ? { skipReason: 'every live node is a replica of the key' }
        : { hosts: [bystander] };
    }
    case 'leader':
      return leader === undefined ? { skipReason: 'no leader is known' } : { hosts: [leader] };
    case 'chosen-by': {
      const hosts = hostsByAct.get(selector.act);
      return hosts === undefined ? { skipReason: 'nobody was chosen before' } : { hosts };
    }
    default:
      return unreachable(selector);
  }
}
