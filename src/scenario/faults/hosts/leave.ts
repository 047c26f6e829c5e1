import { withVictim } from '../../swarm/fault-slot.ts';
import { hostFault } from './host-fault.ts';

/**
 * Defines the `leave` entry of a scenario's `faults` list: a host hands its keys over and leaves the ring
 * gracefully.
 */
export const leave = hostFault({
  kind: 'leave',
  helpText: 'hosts hand over their keys and leave the ring; needs the setting agreedRing',
  fields: ({ anyHosts, required }) => ({ leave: required(anyHosts, 'affected hosts') }),
  getHosts: (entry) => entry.leave,
  createAction: () => ({ kind: 'leave' }) as const,
  formatEntry: (_, hosts) => ({ leave: hosts }),
  apply: (controls, host) => controls.leave(host),
  isAllowedAfterHeal: true,
});

/** Generator for swarms (random scenarios): a host leaves, then rejoins by restarting at the end of the period. */
export const drawLeave = withVictim(({ period: { at, number }, followUp, victim }) => [
  { entryKind: 'leave', at, number, leave: [victim] },
  { entryKind: 'restart', ...followUp, restart: [victim], disk: 'kept' },
]);
