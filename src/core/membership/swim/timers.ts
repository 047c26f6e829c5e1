import type { Timer } from '../../timer.ts';
import { timer } from '../../timer.ts';

// The timers of SWIM. All have the purpose `gossip`, and these numbers as their instances.

/** The next protocol period begins. */
export const ROUND = 0;
/** The probed member has not sent an ack in time. */
export const PROBE_TIMEOUT = 1;
/** The next messages that carry only membership updates are due. */
export const SPREAD = 2;
/** The next exchange of whole member lists is due. */
export const EXCHANGE = 3;
/** The first of the instances for ping-reqs, one for each. */
export const INDIRECT_PROBES = 4;

export function swimTimer(instance: number): Timer {
  return timer('gossip', instance);
}
