import { assert } from '../lib/assert.ts';
import type { Tick, Ticks } from '../lib/numbers.ts';

export type { Tick, Ticks } from '../lib/numbers.ts';

/** A point in time. */
export function tick(value: number): Tick {
  assert(Number.isSafeInteger(value) && value >= 0, 'not a tick:', value);
  return value as Tick;
}

/** A duration. */
export function ticks(value: number): Ticks {
  assert(Number.isSafeInteger(value) && value >= 0, 'not a span of ticks:', value);
  return value as Ticks;
}

export function addTicks(start: Tick, span: Ticks): Tick {
  return (start + span) as Tick;
}

/**
 * Whether tick `a` is later than `b`. Also works if one of them is reduced to its low 32 bits, as long as they are
 * less than 2^31 ticks apart.
 */
export function isAfter(a: number, b: number): boolean {
  return ((a - b) | 0) > 0;
}

/** The earlier one of two ticks, which must be less than 2^31 ticks apart. */
export function earliest(a: number, b: number): number {
  return isAfter(a, b) ? b : a;
}
