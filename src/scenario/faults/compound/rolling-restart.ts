/** The fault `rolling-restart`: hosts crash and restart one after the other, as in an upgrade. */
import { chooseHosts } from '../../expand/choose-hosts.ts';
import type { UnnumberedAct } from '../../expand/expansion.ts';
import type { HostSelector } from '../../host-selector.ts';
import { compoundFault } from './compound-fault.ts';

export const rollingRestart = compoundFault({
  meaning: 'hosts restart one after the other',
  end: 'once',
  fields: ({ withCheck, fixedHosts, objectOf, optional, described, duration }) => {
    const timing = objectOf({
      every: described(duration, 'ticks from one host to the next'),
      down: described(duration, 'time for which each is down'),
      hosts: optional(fixedHosts, 'which hosts, in this order', 'all'),
    });
    const checkedFields = withCheck(timing, ({ every, down }, reportMistake) => {
      if (down > every)
        reportMistake(['down'], 'the next host goes down before this one is back', `at most every, ${every}`);
    });
    return { 'rolling-restart': described(checkedFields, 'how') };
  },
  acts: (entry, firstNumber, expansion) => {
    const { every, down, hosts } = entry['rolling-restart'];
    return chooseHosts(hosts, expansion, firstNumber).flatMap((host, index): readonly UnnumberedAct[] => {
      const at = entry.at + index * every;
      const selector: HostSelector = { kind: 'numbers', numbers: [host] };
      return [
        { kind: 'crash', at, hosts: selector },
        { kind: 'restart', at: at + down, hosts: selector, disk: { kind: 'kept' } },
      ];
    });
  },
});
