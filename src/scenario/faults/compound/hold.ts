import { chooseHosts } from '../../expand/choose-hosts.ts';
import { installFaults } from '../../expand/expansion.ts';
import { withVictim } from '../../swarm/fault-slot.ts';
import type { LinkFault } from '../link-faults.ts';
import { compoundFault } from './compound-fault.ts';

/** Defines the `hold` fault of scenario files: packets from and to some hosts are buffered until the fault ends. */
export const hold = compoundFault({
  helpText: 'packets from and to these hosts are buffered, and delivered in order when the fault ends',
  endedBy: 'until',
  fields: ({ fixedHosts, required }) => ({ hold: required(fixedHosts, 'affected hosts') }),
  expand: (entry, firstNumber, context) =>
    installFaults(entry, firstNumber, holdLinks(chooseHosts(entry.hold, context, firstNumber))),
});

/** Returns the two link faults that hold all outgoing and all incoming packets of `hosts`. */
export function holdLinks(hosts: readonly number[]): readonly LinkFault[] {
  return [
    { kind: 'hold', links: { from: hosts } },
    { kind: 'hold', links: { to: hosts } },
  ];
}

/** Generator for swarms (random scenarios): holds the packets of one host. */
export const drawHold = withVictim(({ period, victim }) => [
  { entryKind: 'hold', ...period, hold: [victim] },
]);
