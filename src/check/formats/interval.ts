/** Parses the start and end of an operation, from either two timestamps or a timestamp and a duration. */

import type { Json } from '../../base/lib/json.ts';
import type { EventTable } from '../history/event-table.ts';
import type { CanonicalFields } from '../history/field-names.ts';
import { formatShortValue, HistoryError } from '../history/history-error.ts';
import { readTime, readTimeRemainder } from './time.ts';

/**
 * A timestamp as `time + remainder`. Nanosecond timestamps exceed the precision of a double, so `remainder`
 * holds the part that rounding removed.
 */
export interface Instant {
  readonly time: number;
  readonly remainder: number;
}

/** The start and end of an operation; `end` is absent if the operation never returned. */
export interface Interval {
  readonly start: Instant;
  readonly end?: Instant;
}

const NANOS_PER_UNIT = { nanoseconds: 1, microseconds: 1e3, milliseconds: 1e6, seconds: 1e9 } as const;
const NANOS_PER_SUFFIX = { ns: 1, us: 1e3, µs: 1e3, ms: 1e6, s: 1e9 } as const;

/** The unit of a Unix timestamp is inferred from its magnitude. `minTime` is a date in 1973 in that unit. */
const EPOCH_UNITS = [
  { minTime: 1e17, unitNanos: NANOS_PER_UNIT.nanoseconds },
  { minTime: 1e14, unitNanos: NANOS_PER_UNIT.microseconds },
  { minTime: 1e11, unitNanos: NANOS_PER_UNIT.milliseconds },
  { minTime: 1e8, unitNanos: NANOS_PER_UNIT.seconds },
] as const;

/** Returns true if the record has a valid duration field. */
export function hasDuration(fields: CanonicalFields): boolean {
  return parseDuration(fields) !== undefined;
}

/**
 * Returns the start and end of an operation record.
 * @throws HistoryError if the operation ends before it starts, or if its duration cannot be converted to the
 * timestamp's unit
 */
export function parseInterval(table: EventTable, fields: CanonicalFields, line: number): Interval {
  const rawStart = fields.callTime ?? fields.time;
  const start = parseInstant(table, rawStart, line);
  const duration = parseDuration(fields);
  // An end time of `null` counts as missing.
  const rawEnd = fields.returnTime ?? undefined;
  if (rawEnd === undefined)
    return duration === undefined ? { start } : { start, end: addDuration(rawStart, start, duration, line) };
  const end = parseInstant(table, rawEnd, line);
  // Go programs write 0 for an end time that was never set.
  if (end.time === 0 && start.time > 0) return { start };
  if (end.time < start.time || (end.time === start.time && end.remainder < start.remainder))
    throw new HistoryError(
      line,
      `the end ${formatShortValue(rawEnd)} is before the start ${formatShortValue(rawStart)}; expected times of one clock`,
    );
  return { start, end };
}

function parseInstant(table: EventTable, time: Json | undefined, line: number): Instant {
  return { time: readTime(table, time, line), remainder: readTimeRemainder(time) };
}

interface Duration {
  readonly amount: number;
  /** The unit of `amount` in nanoseconds. Undefined means the same unit as the timestamps. */
  readonly unitNanos?: number;
}

/** Reads a duration whose unit is in the field name (`latency_ms: 5`), in the value (`"5ms"`), or absent. */
function parseDuration(fields: CanonicalFields): Duration | undefined {
  for (const name of ['nanoseconds', 'microseconds', 'milliseconds', 'seconds'] as const) {
    const amount = fields[name];
    if (typeof amount === 'number' && amount >= 0) return { amount, unitNanos: NANOS_PER_UNIT[name] };
  }
  const { duration } = fields;
  if (typeof duration === 'number' && duration >= 0) return { amount: duration };
  const [, amount, suffix] = /^(\d+(?:\.\d+)?)\s*(ns|us|\u00b5s|ms|s)$/.exec(String(duration)) ?? [];
  return amount === undefined
    ? undefined
    : { amount: Number(amount), unitNanos: NANOS_PER_SUFFIX[suffix as keyof typeof NANOS_PER_SUFFIX] };
}

/**
 * Computes the end of an operation from its start and duration.
 * @param rawStart the start time as written in the file
 */
function addDuration(rawStart: Json | undefined, start: Instant, duration: Duration, line: number): Instant {
  const elapsed = toTimestampUnit(duration, rawStart, start);
  if (elapsed === undefined)
    throw new HistoryError(
      line,
      `cannot add the duration to the start ${formatShortValue(rawStart)}: a unit is unknown; give the end time, or a unit for both`,
    );
  const time = start.time + elapsed;
  // `time - start.time` is the part of the duration that survived rounding; the rest goes into the remainder.
  return { time, remainder: start.remainder + (elapsed - (time - start.time)) };
}

/** Converts a duration to the unit of `start`. Returns undefined if a unit that this needs is unknown. */
function toTimestampUnit(duration: Duration, rawStart: Json | undefined, start: Instant): number | undefined {
  const { amount, unitNanos } = duration;
  const isDate = typeof rawStart === 'string' && Number.isNaN(Number(rawStart));
  if (unitNanos === undefined) return isDate ? undefined : amount;
  // `readTime` converts dates to microseconds.
  if (isDate) return (amount * unitNanos) / NANOS_PER_UNIT.microseconds;
  const startUnit = EPOCH_UNITS.find(({ minTime }) => start.time >= minTime);
  return startUnit === undefined ? undefined : (amount * unitNanos) / startUnit.unitNanos;
}
