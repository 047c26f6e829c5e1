import type { RingChangeCommand } from '../../../sim/acts/act.ts';
import type { FaultGenerator } from '../draw/fault-generator.ts';
import { defineCompoundFault } from './compound-fault.ts';

const COMMANDS: readonly RingChangeCommand[] = ['cancel', 'halt', 'go-on'];

/** The `change` entry of `faults`: an operator cancels, pauses or resumes a pending change of the ring. */
export const ringChangeControl = defineCompoundFault({
  helpText: 'an operator cancels, pauses or resumes a pending change of the ring',
  fields: ({ required, oneOf }) => ({
    change: required(oneOf(COMMANDS), 'command; halt pauses the change, and go-on resumes it'),
  }),
  expand: (entry) => [{ kind: 'steer', at: entry.at, command: entry.change }],
  isAllowedAfterHeal: true,
});

/** Generator for swarms (random scenarios): pauses or cancels the ring change, and later resumes it. */
export const drawRingChangeControl: FaultGenerator = ({ atStart, atEnd, random }) => [
  { entryKind: 'change', ...atStart, change: random.coin('how') ? 'halt' : 'cancel' },
  { entryKind: 'change', ...atEnd, change: 'go-on' },
];
