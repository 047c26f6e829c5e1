import { createSelector } from '../expansion/choose-hosts.ts';
import { defineCompoundFault } from './compound-fault.ts';

/**
 * Defines the `mass-failure` fault of scenario files: many hosts crash in the same tick, as when a rack loses
 * power. The hosts are listed, or drawn as a fraction of the cluster. They restart at `until`, if given.
 */
export const massFailure = defineCompoundFault({
  helpText: 'many hosts crash at once, and restart at the tick `until`',
  endedBy: 'until',
  fields: ({ choice, fixedHosts, objectOf, required, share }) => {
    const byShare = objectOf({ share: required(share, 'share of all hosts, chosen at random') });
    const byList = objectOf({ hosts: required(fixedHosts, 'affected hosts') });
    const listOrShare = choice('{ share: 1/2 } or { hosts: [n1, n2] }', [byShare, byList], (input) =>
      typeof input === 'object' && input !== null && 'hosts' in input ? byList : byShare,
    );
    return { 'mass-failure': required(listOrShare, 'hosts to crash, as a list or a share') };
  },
  expand: ({ at, until, 'mass-failure': target }, firstActNumber, context) => {
    const requestedHosts =
      'hosts' in target
        ? target.hosts
        : { random: Math.floor((context.hostCount * target.share.numerator) / target.share.denominator) };
    const hosts = createSelector(requestedHosts, context, firstActNumber);
    const crash = { kind: 'crash', at, hosts } as const;
    if (until === undefined) return [crash];
    return [crash, { kind: 'restart', at: until, hosts, disk: { kind: 'kept' } }];
  },
});
