import type { LinkFault } from '../../../sim/acts/link-fault.ts';
import { withRandomVictim } from '../draw/fault-generator.ts';
import { chooseHosts } from '../expansion/choose-hosts.ts';
import { createFaultActs } from '../expansion/expansion.ts';
import { defineCompoundFault } from './compound-fault.ts';

/** Defines the `hold` fault of scenario files: packets from and to some hosts are buffered until the fault ends. */
export const hold = defineCompoundFault({
  helpText: 'packets from and to these hosts are buffered, and delivered in order when the fault ends',
  endedBy: 'until',
  fields: ({ fixedHosts, required }) => ({ hold: required(fixedHosts, 'affected hosts') }),
  expand: (entry, firstActNumber, context) => {
    const hosts = chooseHosts(entry.hold, context, firstActNumber);
    return createFaultActs(entry, firstActNumber, createHoldFaults(hosts));
  },
});

/** Returns the two link faults that hold all outgoing and all incoming packets of `hosts`. */
export function createHoldFaults(hosts: readonly number[]): readonly LinkFault[] {
  return [
    { kind: 'hold', links: { from: hosts } },
    { kind: 'hold', links: { to: hosts } },
  ];
}

/** Generator for swarms (random scenarios): holds the packets of one host. */
export const drawHold = withRandomVictim(({ period, victim }) => [
  { entryKind: 'hold', ...period, hold: [victim] },
]);
