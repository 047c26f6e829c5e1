import { performance } from 'node:perf_hooks';
import type { Tick } from '../../../base/model/time.ts';

const MAX_READING_MICROS = 20_000;

/** A node's source of time. Fault injection can wrap it. */
export interface Clock {
  now(): Tick;
}

/**
 * Creates a monotonic clock in Unix milliseconds. It reads the system time once at process start and adds the
 * elapsed time, so changing the system clock has no effect on it.
 */
export function createClock(): Clock {
  const { timeOrigin } = performance;
  return { now: () => Math.floor(timeOrigin + performance.now()) as Tick };
}

/** Returns the same monotonic time in Unix microseconds. */
export function nowMicros(): number {
  return Math.floor((performance.timeOrigin + performance.now()) * 1_000);
}

/** Returns the system clock minus the monotonic clock, in milliseconds. */
export function readSystemOffset(): number {
  const before = nowMicros();
  const offset = Date.now() - Math.floor(before / 1_000);
  // A pause between the readings would look like a step of the system clock.
  return nowMicros() - before > MAX_READING_MICROS ? readSystemOffset() : offset;
}
