/** The steps in which the first actor is held while the second runs. */

import type { RaceStep } from '../../plan/race-schedule.ts';
import type { Observation } from '../check/observation.ts';

/** The second actor gets its usual time and this much more. A longer hold could outlast a lock. */
const EXTRA_HOLD_MS = 200;

/** @param alone a run of only the second actor */
export function getHoldMs(alone: Observation): number {
  return EXTRA_HOLD_MS + (alone.responses[1]?.durationMs ?? 0);
}

export function holdBeside(statement: number, ms: number): readonly RaceStep[] {
  return [
    { start: 0 },
    { hold: 0, statement },
    { start: 1 },
    { wait: 1, ms },
    { release: 0 },
    { settle: 'short' },
  ];
}
