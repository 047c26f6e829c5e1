import { chooseHosts, shuffle } from '../../expand/choose-hosts.ts';
import { installFaults } from '../../expand/expansion.ts';
import { drawVictims, withVictim } from '../../swarm/fault-slot.ts';
import { compoundFault } from './compound-fault.ts';
import { holdLinks } from './hold.ts';

/**
 * Holds back the packets of hosts one by one, and releases them in another order, the last when the fault ends.
 * Source: FoundationDB's "swizzle-clogging" (Zhou et al., SIGMOD 2021).
 */
export const swizzle = compoundFault({
  meaning: 'links of hosts are clogged one by one in random order, and opened in another',
  end: 'once',
  fields: ({ fixedHosts, optional, described, duration, until }) => ({
    swizzle: described(fixedHosts, 'which hosts'),
    every: optional(duration, 'ticks from one host to the next', 50),
    until,
  }),
  check: ({ at, every, swizzle: hosts, until }, reportMistake, expansion) => {
    const count = chooseHosts(hosts, expansion, 0).length;
    const min = at + (2 * count - 1) * every;
    if (until < min)
      reportMistake(
        ['until'],
        `no time to clog and unclog ${count} hosts`,
        `at least ${min}, or a shorter every`,
      );
  },
  acts: (entry, firstNumber, expansion) => {
    const hosts = chooseHosts(entry.swizzle, expansion, firstNumber);
    const releaseOrder = shuffle(hosts, expansion, firstNumber, 'second order');
    return shuffle(hosts, expansion, firstNumber, 'order').flatMap((host, index) => {
      const at = entry.at + index * entry.every;
      const until = entry.until - (hosts.length - 1 - releaseOrder.indexOf(host)) * entry.every;
      return installFaults({ at, until }, firstNumber + 4 * index, holdLinks([host]));
    });
  },
});

/** For swarms: swizzles some hosts, unless the period is too short for them. */
export const drawSwizzle = withVictim((slot) => {
  const hosts = [...drawVictims(slot)];
  const every = Math.floor((slot.period.until - slot.period.at) / (2 * hosts.length));
  return every === 0 ? [] : [{ what: 'swizzle', ...slot.period, swizzle: hosts, every }];
});
