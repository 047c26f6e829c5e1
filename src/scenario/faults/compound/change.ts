/** The entry `change`: an operator cancels, pauses or resumes a pending ring change. */
import type { Steering } from '../../act.ts';
import type { DrawFault } from '../../swarm/fault-slot.ts';
import { compoundFault } from './compound-fault.ts';

const STEERING: readonly Steering[] = ['cancel', 'halt', 'go-on'];

export const change = compoundFault({
  meaning: 'an operator steers a pending change of the ring',
  end: 'once',
  fields: ({ described, oneOf }) => ({
    change: described(oneOf(STEERING), 'undo it, stop it, or continue it'),
  }),
  acts: (entry) => [{ kind: 'steer', at: entry.at, how: entry.change }],
  isHarmless: true,
});

/** For swarms: pauses or cancels the change, and resumes it at the end of the period. */
export const drawChange: DrawFault = ({ period: { at, number }, followUp, draws }) => [
  { what: 'change', at, number, change: draws.coin('how') ? 'halt' : 'cancel' },
  { what: 'change', ...followUp, change: 'go-on' },
];
