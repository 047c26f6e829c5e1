import type { Timer } from '../lib/numbers.ts';

export type { Timer } from '../lib/numbers.ts';

/** Which part of the node a timer belongs to. The order is part of the digests of runs. */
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
 * Encodes the purpose of a timer and its instance in one number. For operations the instance is the request number,
 * which is negative for requests of the node itself.
 */
export function timer(purpose: TimerPurpose, instance = 0): Timer {
  return (instance * PURPOSES.length + PURPOSES.indexOf(purpose)) as Timer;
}

/** The timer of the next round of gossip. */
export const GOSSIP = timer('gossip');

export function timerPurpose(timer: Timer): TimerPurpose | undefined {
  return PURPOSES[timer - timerInstance(timer) * PURPOSES.length];
}

export function timerInstance(timer: Timer): number {
  return Math.floor(timer / PURPOSES.length);
}

/** Passed to the functions of `trace` that format events, since that room may not run code of the core. */
export const TIMER_NAMES = { getPurpose: timerPurpose, getInstance: timerInstance };
export type TimerNames = typeof TIMER_NAMES;
