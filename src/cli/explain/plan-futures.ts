import { MAX_SAMPLED_TICKS } from '../../runner/explain/futures.ts';

const MAX_FUTURES = 200;
const MIN_FUTURES = 10;
/**
 * Total number of events to simulate across all futures, about 10 to 30 seconds of work. Counting events
 * instead of time keeps the output identical on every machine.
 */
const EVENT_BUDGET = 20_000_000;

/** Chooses how many futures to simulate per sampled tick, with a remark if that is fewer than usual. */
export function planFutures(
  requested: number | undefined,
  eventCount: number,
  isSlow: boolean,
): { readonly futureCount: number; readonly remark?: string } {
  if (requested !== undefined) return { futureCount: requested };
  // Each future would have to restart the external programs or audit an own node, which is too slow for a default.
  if (isSlow)
    return {
      futureCount: 0,
      remark: 'to estimate how likely it was, add --futures 10 (a few hundred more runs)',
    };
  const affordableCount = Math.floor(EVENT_BUDGET / (MAX_SAMPLED_TICKS * Math.max(1, eventCount)));
  if (affordableCount >= MAX_FUTURES) return { futureCount: MAX_FUTURES };
  const futureCount = Math.max(MIN_FUTURES, affordableCount);
  const remark = `${futureCount} futures instead of ${MAX_FUTURES}, to finish within seconds; --futures ${MAX_FUTURES} simulates them all`;
  return { futureCount, remark };
}
