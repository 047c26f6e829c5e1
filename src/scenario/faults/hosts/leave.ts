/** The entry `leave`: a host is decommissioned, and hands its keys to the others first. */
import { withVictim } from '../../swarm/fault-slot.ts';
import { hostFault } from './host-fault.ts';

export const leave = hostFault({
  kind: 'leave',
  meaning: 'hosts hand over their keys and leave the ring; needs the setting agreedRing',
  fields: ({ anyHosts, described }) => ({ leave: described(anyHosts, 'which hosts') }),
  hosts: (entry) => entry.leave,
  action: () => ({ kind: 'leave' }) as const,
  formatEntry: (_, hosts) => ({ leave: hosts }),
  apply: (controls, host) => controls.leave(host),
  isHarmless: true,
});

/** For swarms: a host leaves, and joins again by a restart at the end of the period. */
export const drawLeave = withVictim(({ period: { at, number }, followUp, victim }) => [
  { what: 'leave', at, number, leave: [victim] },
  { what: 'restart', ...followUp, restart: [victim], disk: 'kept' },
]);
