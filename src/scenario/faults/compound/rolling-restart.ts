import type { UnnumberedAct } from '../../../sim/acts/act.ts';
import type { HostSelector } from '../../../sim/acts/host-selector.ts';
import { chooseHosts } from '../expansion/choose-hosts.ts';
import { defineCompoundFault } from './compound-fault.ts';

/**
 * Defines the `rolling-restart` fault of scenario files: hosts crash and restart one at a time, as during an
 * upgrade. A host goes down every `every` ticks and stays down for `down` ticks.
 */
export const rollingRestart = defineCompoundFault({
  helpText: 'hosts restart one at a time',
  fields: ({ withCheck, fixedHosts, objectOf, optional, required, duration }) => {
    const timing = objectOf({
      every: required(duration, 'interval between two hosts'),
      down: required(duration, 'downtime of each host'),
      hosts: optional(fixedHosts, 'hosts to restart, in order', 'all'),
    });
    const checkedFields = withCheck(timing, ({ every, down }, reportError) => {
      if (down > every)
        reportError(
          ['down'],
          'the next host would go down before this one is back',
          `at most the value of every (${every})`,
        );
    });
    return { 'rolling-restart': required(checkedFields, 'timing and order of the restarts') };
  },
  expand: (entry, firstActNumber, context) => {
    const { every: intervalTicks, down: downTicks, hosts } = entry['rolling-restart'];
    return chooseHosts(hosts, context, firstActNumber).flatMap((host, index): readonly UnnumberedAct[] => {
      const at = entry.at + index * intervalTicks;
      const selector: HostSelector = { kind: 'numbers', numbers: [host] };
      return [
        { kind: 'crash', at, hosts: selector },
        { kind: 'restart', at: at + downTicks, hosts: selector, disk: { kind: 'kept' } },
      ];
    });
  },
});
