import { chooseHosts, shuffle } from '../../expand/choose-hosts.ts';
import { installFaults } from '../../expand/expansion.ts';
import { drawVictims, withVictim } from '../../swarm/fault-slot.ts';
import { compoundFault } from './compound-fault.ts';
import { holdLinks } from './hold.ts';

/** Holding a host installs two link faults and removes both. */
const ACTS_PER_HOST = 4;
/** Counting the chosen hosts needs no real act number, which only decides which hosts they are. */
const ANY_ACT_NUMBER = 0;

/**
 * Defines the `swizzle` fault of scenario files: holds the packets of several hosts one by one in random
 * order, then releases them one by one in another order, ending at `until`. Modeled on FoundationDB's
 * "swizzle-clogging" (Zhou et al., SIGMOD 2021).
 */
export const swizzle = compoundFault({
  helpText: 'links of hosts are clogged one by one in random order, then released in another order',
  endedBy: 'nothing',
  fields: ({ fixedHosts, optional, required, duration, until }) => ({
    swizzle: required(fixedHosts, 'affected hosts'),
    every: optional(duration, 'interval between two hosts', 50),
    until,
  }),
  check: ({ at, every, swizzle: hosts, until }, reportError, context) => {
    const hostCount = chooseHosts(hosts, context, ANY_ACT_NUMBER).length;
    // Each host is held and released: `2 * hostCount` steps, `every` ticks apart.
    const minUntil = at + (2 * hostCount - 1) * every;
    if (until < minUntil)
      reportError(
        ['until'],
        `no time to clog and unclog ${hostCount} hosts`,
        `at least ${minUntil}, or a shorter every`,
      );
  },
  expand: (entry, firstNumber, context) => {
    const hosts = chooseHosts(entry.swizzle, context, firstNumber);
    const holdOrder = shuffle(hosts, context, firstNumber, 'order');
    const releaseOrder = shuffle(hosts, context, firstNumber, 'second order');
    return holdOrder.flatMap((host, index) => {
      const at = entry.at + index * entry.every;
      // Releases count back from `until`, so that the last one happens exactly then.
      const laterReleaseCount = hosts.length - 1 - releaseOrder.indexOf(host);
      const until = entry.until - laterReleaseCount * entry.every;
      return installFaults({ at, until }, firstNumber + ACTS_PER_HOST * index, holdLinks([host]));
    });
  },
});

/** Generator for swarms (random scenarios): swizzles some hosts, unless the period is too short. */
export const drawSwizzle = withVictim((slot) => {
  const hosts = [...drawVictims(slot)];
  const every = Math.floor((slot.period.until - slot.period.at) / (2 * hosts.length));
  return every === 0 ? [] : [{ entryKind: 'swizzle', ...slot.period, swizzle: hosts, every }];
});
