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

/** A host that has left joins again when it is restarted. */
export const drawLeave = withVictim(({ period: { at, number }, followUp, victim }) => [
  { what: 'leave', at, number, leave: [victim] },
  { what: 'restart', ...followUp, restart: [victim], disk: 'kept' },
]);
