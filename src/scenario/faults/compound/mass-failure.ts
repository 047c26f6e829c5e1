/** The fault `mass-failure`: many hosts crash in the same tick, as when a rack loses power. */
import { chooseHosts } from '../../expand/choose-hosts.ts';
import type { HostSelector } from '../../host-selector.ts';
import { compoundFault } from './compound-fault.ts';

export const massFailure = compoundFault({
  meaning: 'many hosts crash at once, and start again at until',
  end: 'until',
  fields: ({ choice, fixedHosts, objectOf, described, share }) => {
    const byShare = objectOf({ share: described(share, 'share of all hosts, drawn from the seed') });
    const byName = objectOf({ hosts: described(fixedHosts, 'which hosts') });
    const mass = choice('{ share: 1/2 } or { hosts: [n1, n2] }', [byShare, byName], (input) =>
      typeof input === 'object' && input !== null && 'hosts' in input ? byName : byShare,
    );
    return { 'mass-failure': described(mass, 'which hosts, or which share of all') };
  },
  acts: ({ at, until, 'mass-failure': mass }, firstNumber, expansion) => {
    const chosenHosts =
      'hosts' in mass
        ? mass.hosts
        : { random: Math.floor((expansion.nodes * mass.share.numerator) / mass.share.denominator) };
    const hosts: HostSelector = {
      kind: 'numbers',
      numbers: chooseHosts(chosenHosts, expansion, firstNumber),
    };
    return [
      { kind: 'crash', at, hosts },
      ...(until === undefined
        ? []
        : [{ kind: 'restart', at: until, hosts, disk: { kind: 'kept' } } as const]),
    ];
  },
});
