/** Reads when an operation began and ended, from a record with two times, or with a time and a duration. */
import type { Json } from '../../lib/json.ts';
import { formatShortValue, HistoryError } from '../history/history-error.ts';
import type { FieldsByPurpose } from './field-names.ts';
import { readTime, readTimeRemainder } from './time.ts';

/** A time as a number, and its rounding error. */
export interface Instant {
  readonly time: number;
  readonly remainder: number;
}

/** The times of an operation's call and return; without a return if there was none. */
export interface Interval {
  readonly call: Instant;
  readonly end?: Instant;
}

/** Nanoseconds in each unit. */
const units = { nanoseconds: 1, microseconds: 1e3, milliseconds: 1e6, seconds: 1e9 } as const;
const suffixes = { ns: 1, us: 1e3, µs: 1e3, ms: 1e6, s: 1e9 } as const;

/**
 * Times since 1970 reveal their unit by their size. Each entry is the smallest number for a time after 1973, and the unit
 * in nanoseconds.
 */
const EPOCH_UNITS = [
  [1e17, 1],
  [1e14, 1e3],
  [1e11, 1e6],
  [1e8, 1e9],
] as const;

/** Whether a record has the duration of its operation. */
export function hasDuration(fields: FieldsByPurpose): boolean {
  return parseDuration(fields) !== undefined;
}

/** @throws HistoryError if the operation ends before its call, or its duration has no plausible unit */
export function parseInterval(record: FieldsByPurpose, line: number): Interval {
  const begin = record.callTime ?? record.time;
  const call = parseInstant(begin, line);
  const duration = parseDuration(record);
  const returned = record.returnTime ?? undefined;
  if (returned === undefined)
    return duration === undefined ? { call } : { call, end: addDuration(begin, call, duration, line) };
  const end = parseInstant(returned, line);
  // The zero value of Go, for a time that was not set.
  if (end.time === 0 && call.time > 0) return { call };
  if (end.time < call.time || (end.time === call.time && end.remainder < call.remainder))
    throw new HistoryError(
      line,
      `the end ${formatShortValue(returned)} is before the start ${formatShortValue(begin)}; expected times of one clock`,
    );
  return { call, end };
}

function parseInstant(time: Json | undefined, line: number): Instant {
  return { time: readTime(time, line), remainder: readTimeRemainder(time) };
}

interface Duration {
  readonly length: number;
  /** In nanoseconds; undefined if the duration has the same unit as the times. */
  readonly unit?: number;
}

function parseDuration(record: FieldsByPurpose): Duration | undefined {
  for (const name of ['nanoseconds', 'microseconds', 'milliseconds', 'seconds'] as const) {
    const length = record[name];
    if (typeof length === 'number' && length >= 0) return { length, unit: units[name] };
  }
  const { duration } = record;
  if (typeof duration === 'number' && duration >= 0) return { length: duration };
  const [, length, unit] = /^(\d+(?:\.\d+)?)\s*(ns|us|\u00b5s|ms|s)$/.exec(String(duration)) ?? [];
  return length === undefined ? undefined : { length: Number(length), unit: suffixes[unit as 'ns'] };
}

/** The end of an operation, from its call and duration. @param begin time of the call, as in the file */
function addDuration(
  begin: Json | undefined,
  call: Instant,
  { length, unit }: Duration,
  line: number,
): Instant {
  // Dates are converted to microseconds, which are 1000 ns.
  const isDate = typeof begin === 'string' && begin.includes('-');
  const timeUnit = isDate ? 1e3 : EPOCH_UNITS.find(([min]) => call.time >= min)?.[1];
  if ((unit === undefined && isDate) || (unit !== undefined && timeUnit === undefined))
    throw new HistoryError(
      line,
      `a duration beside the start ${formatShortValue(begin)}; expected the time of the end, or both with a known unit`,
    );
  const duration = unit === undefined || timeUnit === undefined ? length : (length * unit) / timeUnit;
  const time = call.time + duration;
  return { time, remainder: call.remainder + (duration - (time - call.time)) };
}
