/** The speeds at which a run can be played, in ticks per second. For a real cluster, a tick is a millisecond. */
export const SPEEDS = [0.25, 1, 4, 10, 30, 100, 400, 1000] as const;

export const NORMAL_SPEED = 10;
export const REAL_SPEED = 1000;

/** The steps that led to a failure are played for at least this long, so that one can follow them. Unit: seconds. */
const MIN_SECONDS = 6;
const SLOW_SPEED = 4;

/** The highest speed at which a viewer can still follow this many ticks. */
export function speedToFollow(ticks: number): number {
  return SPEEDS.findLast((speed) => speed > SLOW_SPEED && ticks / speed >= MIN_SECONDS) ?? SLOW_SPEED;
}
