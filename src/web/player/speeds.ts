/** The playback speeds offered by the player, in ticks per second. */
export const SPEEDS = [0.25, 1, 4, 10, 30, 100, 400, 1000] as const;

export const NORMAL_SPEED = 10;
/** Real time for a recording of a live cluster, where a tick is one millisecond. */
export const REAL_SPEED = 1000;

/** The lead-up to a failure should play for at least this long, so that the viewer can follow it. */
const MIN_PLAYBACK_SECONDS = 6;
const SLOW_SPEED = 4;

/** Returns the highest speed, from `SLOW_SPEED` up, at which `ticks` last `MIN_PLAYBACK_SECONDS`. */
export function speedToFollow(ticks: number): number {
  return (
    SPEEDS.findLast((speed) => speed > SLOW_SPEED && ticks / speed >= MIN_PLAYBACK_SECONDS) ?? SLOW_SPEED
  );
}
