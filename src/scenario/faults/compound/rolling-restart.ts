import { chooseHosts } from '../../expand/choose-hosts.ts';
import type { UnnumberedAct } from '../../expand/expansion.ts';
import type { HostSelector } from '../../host-selector.ts';
import { compoundFault } from './compound-fault.ts';

/**
 * Defines the `rolling-restart` fault of scenario files: hosts crash and restart one at a time, as during an
 * upgrade. A host goes down every `every` ticks and stays down for `down` ticks.
 */
export const rollingRestart = compoundFault({
  meaning: 'hosts restart one after the other',
  end: 'once',
  fields: ({ withCheck, fixedHosts, objectOf, optional, described, duration }) => {
    const timing = objectOf({
      every: described(duration, 'ticks from one host to the next'),
      down: described(duration, 'time for which each is down'),
      hosts: optional(fixedHosts, 'which hosts, in this order', 'all'),
    });
    const checkedFields = withCheck(timing, ({ every, down }, reportError) => {
      if (down > every)
        reportError(['down'], 'the next host goes down before this one is back', `at most every, ${every}`);
    });
    return { 'rolling-restart': described(checkedFields, 'how') };
  },
  acts: (entry, firstNumber, context) => {
    const { every, down, hosts } = entry['rolling-restart'];
    return chooseHosts(hosts, context, firstNumber).flatMap((host, index): readonly UnnumberedAct[] => {
      const at = entry.at + index * every;
      const selector: HostSelector = { kind: 'numbers', numbers: [host] };
      return [
        { kind: 'crash', at, hosts: selector },
        { kind: 'restart', at: at + down, hosts: selector, disk: { kind: 'kept' } },
      ];
    });
  },
});
