import { withVictim } from '../../swarm/fault-slot.ts';
import { hostFault } from './host-fault.ts';

/**
 * Defines the `leave` entry of a scenario's `faults` list: a host hands its keys over and leaves the ring
 * gracefully.
 */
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

/** Generator for swarms (random scenarios): a host leaves, then rejoins by restarting at the end of the period. */
export const drawLeave = withVictim(({ period: { at, number }, followUp, victim }) => [
  { what: 'leave', at, number, leave: [victim] },
  { what: 'restart', ...followUp, restart: [victim], disk: 'kept' },
]);
