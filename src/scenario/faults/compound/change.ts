import type { Steering } from '../../act.ts';
import type { DrawFault } from '../../swarm/fault-slot.ts';
import { compoundFault } from './compound-fault.ts';

const COMMANDS: readonly Steering[] = ['cancel', 'halt', 'go-on'];

/**
 * Defines the `change` entry of a scenario's `faults` list: an operator cancels, pauses (`halt`) or resumes
 * (`go-on`) a pending change of the ring's members.
 */
export const change = compoundFault({
  meaning: 'an operator steers a pending change of the ring',
  end: 'once',
  fields: ({ described, oneOf }) => ({
    change: described(oneOf(COMMANDS), 'undo it, stop it, or continue it'),
  }),
  acts: (entry) => [{ kind: 'steer', at: entry.at, how: entry.change }],
  isHarmless: true,
});

/** Generator for swarms (random scenarios): pauses or cancels the change, then sends a resume when the period ends. */
export const drawChange: DrawFault = ({ period: { at, number }, followUp, draws }) => [
  { what: 'change', at, number, change: draws.coin('how') ? 'halt' : 'cancel' },
  { what: 'change', ...followUp, change: 'go-on' },
];
