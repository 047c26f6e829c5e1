import { chooseHosts } from '../../expand/choose-hosts.ts';
import type { HostSelector } from '../../host-selector.ts';
import { compoundFault } from './compound-fault.ts';

/**
 * Defines the `mass-failure` fault of scenario files: many hosts crash in the same tick, as when a rack loses
 * power. The hosts are listed, or drawn as a fraction of the cluster. They restart at `until`, if given.
 */
export const massFailure = compoundFault({
  helpText: 'many hosts crash at once, and restart at until',
  endedBy: 'until',
  fields: ({ choice, fixedHosts, objectOf, required, share }) => {
    const byShare = objectOf({ share: required(share, 'share of all hosts, chosen at random') });
    const byList = objectOf({ hosts: required(fixedHosts, 'affected hosts') });
    const target = choice('{ share: 1/2 } or { hosts: [n1, n2] }', [byShare, byList], (input) =>
      typeof input === 'object' && input !== null && 'hosts' in input ? byList : byShare,
    );
    return { 'mass-failure': required(target, 'hosts to crash, as a list or a share') };
  },
  expand: ({ at, until, 'mass-failure': target }, firstNumber, context) => {
    const requestedHosts =
      'hosts' in target
        ? target.hosts
        : { random: Math.floor((context.hostCount * target.share.numerator) / target.share.denominator) };
    const hosts: HostSelector = {
      kind: 'numbers',
      numbers: chooseHosts(requestedHosts, context, firstNumber),
    };
    const crash = { kind: 'crash', at, hosts } as const;
    if (until === undefined) return [crash];
    return [crash, { kind: 'restart', at: until, hosts, disk: { kind: 'kept' } }];
  },
});
