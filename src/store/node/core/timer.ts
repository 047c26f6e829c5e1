import type { Timer } from '../../../base/lib/numbers.ts';

export type { Timer } from '../../../base/lib/numbers.ts';

/**
 * How timers are numbered, and named in traces. Flight records store these numbers, so the list is fixed, and
 * unrelated timers share a purpose.
 */
const PURPOSES = [
  'join',
  'gossip',
  'stabilize',
  'operation',
  'anti-entropy',
  'relearn',
  'register',
  'hand-off',
  'ring',
] as const;

type TimerPurpose = (typeof PURPOSES)[number];

/**
 * Creates a timer ID by packing a purpose and an instance into one integer, which avoids an allocation per
 * timer. The instance is negative for the node's own requests.
 */
export function createTimerId(purpose: TimerPurpose, instance = 0): Timer {
  return (instance * PURPOSES.length + PURPOSES.indexOf(purpose)) as Timer;
}

export const JOIN_TIMER = createTimerId('join');
export const STABILIZE_TIMER = createTimerId('stabilize');
/** The timer for the next gossip round. */
export const GOSSIP_TIMER = createTimerId('gossip');

/** Extracts the purpose from a timer ID. */
export function timerPurpose(timer: Timer): TimerPurpose | undefined {
  // Not `%`, which would give a negative index for negative instances.
  return PURPOSES[timer - timerInstance(timer) * PURPOSES.length];
}

/** Extracts the instance from a timer ID. */
export function timerInstance(timer: Timer): number {
  return Math.floor(timer / PURPOSES.length);
}
