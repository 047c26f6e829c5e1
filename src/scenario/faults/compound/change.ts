import type { Steering } from '../../act.ts';
import type { DrawFault } from '../../swarm/fault-slot.ts';
import { compoundFault } from './compound-fault.ts';

const COMMANDS: readonly Steering[] = ['cancel', 'halt', 'go-on'];

/**
 * Defines the `change` entry of a scenario's `faults` list: an operator cancels, pauses (`halt`) or resumes
 * (`go-on`) a pending change of the ring's members.
 */
export const change = compoundFault({
  helpText: 'an operator cancels, pauses or resumes a pending change of the ring',
  endedBy: 'nothing',
  fields: ({ required, oneOf }) => ({
    change: required(oneOf(COMMANDS), 'command; halt pauses the change, and go-on resumes it'),
  }),
  expand: (entry) => [{ kind: 'steer', at: entry.at, how: entry.change }],
  isAllowedAfterHeal: true,
});

/**
 * Generator for swarms (random scenarios): pauses or cancels the change, then sends a resume when the period
 * ends.
 */
export const drawChange: DrawFault = ({ period: { at, number }, followUp, draws }) => [
  { entryKind: 'change', at, number, change: draws.coin('how') ? 'halt' : 'cancel' },
  { entryKind: 'change', ...followUp, change: 'go-on' },
];
