import { withRandomVictim } from '../draw/fault-generator.ts';
import { defineHostFault } from './host-fault.ts';

/** The `leave` entry of `faults`: a host hands its keys over and leaves the ring gracefully. */
export const leave = defineHostFault({
  kind: 'leave',
  helpText: 'hosts hand over their keys and leave the ring; needs the setting agreedRing',
  fields: ({ anyHosts, required }) => ({ leave: required(anyHosts, 'affected hosts') }),
  getHosts: (entry) => entry.leave,
  createAction: () => ({ kind: 'leave' }),
  formatEntry: (_, hosts) => ({ leave: hosts }),
  // Leaving is a planned operation and breaks nothing.
  isAllowedAfterHeal: true,
});

/** Generator for swarms (random scenarios): a host leaves, then rejoins by restarting at the end of the period. */
export const drawLeave = withRandomVictim(({ atStart, atEnd, victim }) => [
  { entryKind: 'leave', ...atStart, leave: [victim] },
  { entryKind: 'restart', ...atEnd, restart: [victim], disk: 'kept' },
]);
