import type { Scenario } from '../../../scenario/scenario.ts';
import type { CommonNote } from '../../../sim/trace/kinds.ts';

/**
 * Returns the note for a fault whose place in the program was never reached. A fault that the user has listed was then
 * not tested. Rounds try many places, and a fix may well have removed the place of a finding.
 */
export function noteMissedFault({ roundLimits, finding }: Scenario, text: string): CommonNote {
  return (roundLimits ?? finding) === undefined ? { kind: 'untested', text } : { kind: 'warned', text };
}
