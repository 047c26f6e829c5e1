import { chooseHosts, shuffle } from '../../expand/choose-hosts.ts';
import { installFaults } from '../../expand/expansion.ts';
import { drawVictims, withVictim } from '../../swarm/fault-slot.ts';
import { compoundFault } from './compound-fault.ts';
import { holdLinks } from './hold.ts';

/** Holding a host installs two link faults and removes both. */
const ACTS_PER_HOST = 4;
/**
 * Defines the `swizzle` fault of scenario files: holds the packets of several hosts one by one in random
 * order, then releases them one by one in another order, ending at `until`. Modeled on FoundationDB's
 * "swizzle-clogging" (Zhou et al., SIGMOD 2021).
 */
export const swizzle = compoundFault({
  meaning: 'links of hosts are clogged one by one in random order, and opened in another',
  end: 'once',
  fields: ({ fixedHosts, optional, described, duration, until }) => ({
    swizzle: described(fixedHosts, 'which hosts'),
    every: optional(duration, 'ticks from one host to the next', 50),
    until,
  }),
  check: ({ at, every, swizzle: hosts, until }, reportError, context) => {
    const hostCount = chooseHosts(hosts, context, 0).length;
    const minUntil = at + (2 * hostCount - 1) * every;
    if (until < minUntil)
      reportError(
        ['until'],
        `no time to clog and unclog ${hostCount} hosts`,
        `at least ${minUntil}, or a shorter every`,
      );
  },
  acts: (entry, firstNumber, context) => {
    const hosts = chooseHosts(entry.swizzle, context, firstNumber);
    const releaseOrder = shuffle(hosts, context, firstNumber, 'second order');
    return shuffle(hosts, context, firstNumber, 'order').flatMap((host, index) => {
      const at = entry.at + index * entry.every;
      const laterReleases = hosts.length - 1 - releaseOrder.indexOf(host);
      const until = entry.until - laterReleases * entry.every;
      return installFaults({ at, until }, firstNumber + ACTS_PER_HOST * index, holdLinks([host]));
    });
  },
});

/** Generator for swarms (random scenarios): swizzles some hosts, unless the period is too short. */
export const drawSwizzle = withVictim((slot) => {
  const hosts = [...drawVictims(slot)];
  const every = Math.floor((slot.period.until - slot.period.at) / (2 * hosts.length));
  return every === 0 ? [] : [{ what: 'swizzle', ...slot.period, swizzle: hosts, every }];
});
