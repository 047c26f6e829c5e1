/** The times of a cluster from which the lengths of rounds follow. */

/** How many ticks the other hosts need to accept writes after one is cut off; `none` if they never do. */
export type Failover = number | 'none';

/** A failover is awaited for this long. */
export const MAX_FAILOVER_TICKS = 30_000;

/** A system without a leader has no failover, but its hosts still need time to restart and to catch up. */
export const MIN_FAILOVER_TICKS = 1000;

export const NO_FAILOVER = `no write succeeded for ${MAX_FAILOVER_TICKS / 1000} s while one host was unreachable`;

export function describeFailover(failover: Failover): string {
  const bound = failover === MIN_FAILOVER_TICKS ? 'at most' : 'about';
  const finding =
    failover === 'none'
      ? `${NO_FAILOVER}, so some runs keep a partition for that long`
      : `a failover takes ${bound} ${failover} ms`;
  return `${finding}; to skip this measurement, add failover: ${failover} to swarm`;
}
