import { drawVictims, withRandomVictim } from '../draw/fault-generator.ts';
import { chooseHosts, shuffle } from '../expansion/choose-hosts.ts';
import { createFaultActs } from '../expansion/expansion.ts';
import { defineCompoundFault } from './compound-fault.ts';
import { createHoldFaults } from './hold.ts';

/** Holding a host installs two link faults and removes both. */
const ACTS_PER_HOST = 4;
/** An act number seeds which random hosts are chosen, but not how many, so any will do for counting them. */
const ANY_ACT_NUMBER = 0;

/**
 * Defines the `swizzle` fault of scenario files: holds the packets of several hosts one by one in random
 * order, then releases them one by one in another order, ending at `until`. Modeled on FoundationDB's
 * "swizzle-clogging" (Zhou et al., SIGMOD 2021).
 */
export const swizzle = defineCompoundFault({
  helpText:
    'packets of several hosts are held, one host at a time in random order, then released in another order',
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
        `not enough time to hold and release ${hostCount} hosts`,
        `at least ${minUntil}, or a smaller value for every`,
      );
  },
  expand: (entry, firstActNumber, context) => {
    const hosts = chooseHosts(entry.swizzle, context, firstActNumber);
    // The last argument names the random stream, so that the two orders are independent.
    const holdOrder = shuffle(hosts, context, firstActNumber, 'order');
    const releaseOrder = shuffle(hosts, context, firstActNumber, 'second-order');
    return holdOrder.flatMap((host, index) => {
      const at = entry.at + index * entry.every;
      // Releases count back from `until`, so that the last one happens exactly then.
      const laterReleaseCount = hosts.length - 1 - releaseOrder.indexOf(host);
      const until = entry.until - laterReleaseCount * entry.every;
      return createFaultActs({ at, until }, firstActNumber + ACTS_PER_HOST * index, createHoldFaults([host]));
    });
  },
});

/** Generator for swarms (random scenarios): swizzles some hosts, unless the period is too short. */
export const drawSwizzle = withRandomVictim((context) => {
  const hosts = [...drawVictims(context)];
  const every = Math.floor((context.period.until - context.period.at) / (2 * hosts.length));
  return every === 0 ? [] : [{ entryKind: 'swizzle', ...context.period, swizzle: hosts, every }];
});
