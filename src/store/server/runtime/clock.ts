import { performance } from 'node:perf_hooks';
import type { Tick } from '../../../base/model/time.ts';

/** A node's source of time. Fault injection can wrap it. */
export interface Clock {
  now(): Tick;
}

/**
 * Creates a monotonic clock in Unix milliseconds. It reads the system time once at process start and adds the
 * elapsed time, so changing the system clock has no effect on it. `ClockMonitor` corrects the node's date.
 */
export function createClock(): Clock {
  const { timeOrigin } = performance;
  return { now: () => Math.floor(timeOrigin + performance.now()) as Tick };
}

/** Returns the same monotonic time in Unix microseconds. */
export function nowMicros(): number {
  return Math.floor((performance.timeOrigin + performance.now()) * 1_000);
}
