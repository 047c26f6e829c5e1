/** The timers of the SWIM failure detector. All have the purpose `gossip`, and differ by instance. */
import { createTimerId, type Timer } from '../../core/timer.ts';

/** Starts the next protocol period. */
export const ROUND_INSTANCE = 0;
/** Fires if the probed member has not sent an ack in time. */
export const ACK_TIMEOUT_INSTANCE = 1;
/** Sends the next round of dedicated gossip messages. */
export const SPREAD_INSTANCE = 2;
/** Starts the next exchange of full member lists. */
export const EXCHANGE_INSTANCE = 3;
/** The base for the timers of indirect probes: each uses this plus its sequence number. */
export const FIRST_NACK_INSTANCE = 4;

export function swimTimer(instance: number): Timer {
  return createTimerId('gossip', instance);
}
