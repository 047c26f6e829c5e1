/** The fault `hold`: all packets from and to some hosts wait until it ends. */
import { chooseHosts } from '../../expand/choose-hosts.ts';
import { installFaults } from '../../expand/expansion.ts';
import { withVictim } from '../../swarm/fault-slot.ts';
import type { LinkFault } from '../link-faults.ts';
import { compoundFault } from './compound-fault.ts';

export const hold = compoundFault({
  meaning: 'packets from and to these hosts wait, and continue in order when it ends',
  end: 'until',
  fields: ({ fixedHosts, described }) => ({ hold: described(fixedHosts, 'which hosts') }),
  acts: (entry, firstNumber, expansion) =>
    installFaults(entry, firstNumber, holdLinks(chooseHosts(entry.hold, expansion, firstNumber))),
});

/** Holds back all packets from and to these hosts. */
export function holdLinks(hosts: readonly number[]): readonly LinkFault[] {
  return [
    { kind: 'hold', links: { from: hosts } },
    { kind: 'hold', links: { to: hosts } },
  ];
}

/** For swarms: holds the packets of one host. */
export const drawHold = withVictim(({ period, victim }) => [{ what: 'hold', ...period, hold: [victim] }]);
