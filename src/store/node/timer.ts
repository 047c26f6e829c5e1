import type { Timer } from '../../base/lib/numbers.ts';

export type { Timer } from '../../base/lib/numbers.ts';

/** Identifies the component of a node that a timer belongs to. Reordering this list changes run digests. */
const PURPOSES = [
  'join', // Membership
  'gossip', // The failure detector, which numbers its own instances
  'stabilize', // Stabilizer
  'operation', // Whichever component handles the request; the instance is its ID
  'anti-entropy', // AntiEntropy (instances 0 and 3), Expiry (1) and TombstoneLimit (2)
  'relearn', // Relearning
  'register', // ConsensusRegister; the instance is a proposal's ID
  'hand-off', // HintedHandoff
  'ring', // Ownership
] as const;

type TimerPurpose = (typeof PURPOSES)[number];

/**
 * Creates a timer ID by packing a purpose and an instance into one integer, which avoids an allocation per
 * timer. The instance is negative for the node's own requests.
 */
export function createTimerId(purpose: TimerPurpose, instance = 0): Timer {
  return (instance * PURPOSES.length + PURPOSES.indexOf(purpose)) as Timer;
}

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
