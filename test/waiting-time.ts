const STEP_MS = 20;

/**
 * Measures how long `work` waits for timers of this process, in milliseconds. It counts the calls of an interval, which
 * drops those that it misses, so a busy machine makes the result smaller instead of larger.
 */
export async function measureWaiting(work: () => Promise<unknown>): Promise<number> {
  let waitedMs = 0;
  const interval = setInterval(() => (waitedMs += STEP_MS), STEP_MS);
  await work().finally(() => clearInterval(interval));
  return waitedMs;
}
