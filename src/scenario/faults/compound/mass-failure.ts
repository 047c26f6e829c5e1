import { chooseHosts } from '../../expand/choose-hosts.ts';
import type { HostSelector } from '../../host-selector.ts';
import { compoundFault } from './compound-fault.ts';

/**
 * Defines the `mass-failure` fault of scenario files: many hosts crash in the same tick, as when a rack loses
 * power. The hosts are listed, or drawn as a fraction of the cluster. They restart at `until`, if given.
 */
export const massFailure = compoundFault({
  meaning: 'many hosts crash at once, and start again at until',
  end: 'until',
  fields: ({ choice, fixedHosts, objectOf, described, share }) => {
    const byShare = objectOf({ share: described(share, 'share of all hosts, drawn from the seed') });
    const byName = objectOf({ hosts: described(fixedHosts, 'which hosts') });
    const target = choice('{ share: 1/2 } or { hosts: [n1, n2] }', [byShare, byName], (input) =>
      typeof input === 'object' && input !== null && 'hosts' in input ? byName : byShare,
    );
    return { 'mass-failure': described(target, 'which hosts, or which share of all') };
  },
  acts: ({ at, until, 'mass-failure': target }, firstNumber, context) => {
    const chosenHosts =
      'hosts' in target
        ? target.hosts
        : { random: Math.floor((context.nodes * target.share.numerator) / target.share.denominator) };
    const hosts: HostSelector = {
      kind: 'numbers',
      numbers: chooseHosts(chosenHosts, context, firstNumber),
    };
    const crash = { kind: 'crash', at, hosts } as const;
    if (until === undefined) return [crash];
    return [crash, { kind: 'restart', at: until, hosts, disk: { kind: 'kept' } }];
  },
});
