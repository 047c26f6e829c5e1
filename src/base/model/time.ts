import { assert } from '../lib/assert.ts';
import type { Tick, Ticks } from '../lib/numbers.ts';

export type { Tick, Ticks } from '../lib/numbers.ts';

/** Casts a number to a `Tick`, a point in time. Throws unless it is a non-negative integer. */
export function tick(value: number): Tick {
  assert(Number.isSafeInteger(value) && value >= 0, 'not a tick:', value);
  return value as Tick;
}

/** Casts a number to `Ticks`, a duration. Throws unless it is a non-negative integer. */
export function ticks(value: number): Ticks {
  assert(Number.isSafeInteger(value) && value >= 0, 'not a span of ticks:', value);
  return value as Ticks;
}

export function addTicks(start: Tick, duration: Ticks): Tick {
  return (start + duration) as Tick;
}

/**
 * Returns whether tick `a` is later than `b`. Uses wraparound arithmetic, so either may be truncated to 32
 * bits as long as they are less than 2^31 ticks apart.
 */
export function isAfter(a: number, b: number): boolean {
  return ((a - b) | 0) > 0;
}

/** Returns the earlier of two ticks, which must be less than 2^31 ticks apart. */
export function earliest(a: number, b: number): number {
  return isAfter(a, b) ? b : a;
}
