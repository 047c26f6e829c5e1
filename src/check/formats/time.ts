/** Parses timestamps in history files: numbers and dates. Deterministic code may not use `Date`. */

import { countDays } from '../../base/lib/calendar.ts';
import type { Json } from '../../base/lib/json.ts';
import type { EventTable } from '../history/event-table.ts';
import { formatShortValue, HistoryError } from '../history/history-error.ts';

/** A date, and optionally a time of day and a zone. Go adds the name of the zone and a monotonic clock. */
const DATE =
  /^(?<date>(?<first>\d{1,4})(?<separator>[-/.])(?<second>\d\d?)\k<separator>(?<third>\d{1,4}))(?:(?:T|,? +)(?<hour>\d\d?):(?<minute>\d\d)(?::(?<seconds>\d\d)(?:[.,](?<fraction>\d+))?)?(?:\s*(?<half>[AP]M))?)?\s*(?:Z|UTC|GMT|(?<zone>[+-]\d\d(?::?\d\d)?)(?: [A-Z]+)?)?(?: m=[+-][\d.]+)?$/i;
const NUMBER = /^-?\d+(\.\d+)?$/;
const NUMBER_WITH_EXPONENT = /^-?\d+(\.\d+)?e[+-]?\d+$/i;
const MICROSECOND_DIGITS = 6;
const MICROSECONDS_PER_SECOND = 1e6;
const MICROSECONDS_PER_MINUTE = 60e6;

/**
 * Returns a timestamp as a number: numbers keep the file's unit, and dates become microseconds since 1970.
 * Returns NaN if there is no timestamp.
 * @throws HistoryError if the value is neither a number nor a date
 */
export function readTime(table: EventTable, value: Json | undefined, line: number): number {
  const time = parseTime(table, value);
  if (typeof time === 'number') return time;
  throw createTimeError(value, time, line);
}

/** Like `readTime`, for a time that may never be needed. Returns NaN and leaves any error in the table. */
export function readEventTime(table: EventTable, value: Json | undefined, line: number): number {
  const time = parseTime(table, value);
  if (typeof time === 'number') return time;
  table.unreadableTime ??= createTimeError(value, time, line);
  return Number.NaN;
}

type TimeProblem = 'unknown form' | 'ambiguous date';

function createTimeError(value: Json | undefined, problem: TimeProblem, line: number): HistoryError {
  const expected =
    problem === 'unknown form'
      ? '; expected a number, or a date such as'
      : ' and another date of the file leave open which number is the month; expected the year first, as in';
  return new HistoryError(line, `time ${formatShortValue(value)}${expected} 2026-01-31T12:00:00.5Z`);
}

/** Decimal places used for rounding errors. A double with 10 integer digits has at most 23 decimals. */
const DECIMAL_PLACES = 24;
const DECIMAL_SCALE = 1e24;

/**
 * Returns the precision that `readTime` loses, in the same unit. Nanosecond Unix timestamps do not fit in a
 * double, so this breaks ties between times that round to the same number.
 */
export function readTimeRemainder(value: Json | undefined): number {
  if (typeof value === 'number') return Number.isSafeInteger(value) ? 0 : findRoundingError(String(value));
  if (typeof value !== 'string') return 0;
  if (NUMBER.test(value)) return findRoundingError(value);
  const fraction = DATE.exec(value)?.groups?.['fraction'] ?? '';
  return fraction.length > MICROSECOND_DIGITS ? Number(`0.${fraction.slice(MICROSECOND_DIGITS)}`) : 0;
}

/** Returns the exact value of a decimal string minus its nearest double. */
function findRoundingError(text: string): number {
  const number = Number(text);
  // Short numbers lose nothing that matters, and `toFixed` switches to exponent notation at 1e21.
  if (text.length < 16 || !NUMBER.test(text) || Math.abs(number) >= 1e21) return 0;
  return Number(toScaledInteger(text) - toScaledInteger(number.toFixed(DECIMAL_PLACES))) / DECIMAL_SCALE;
}

/** Returns a decimal string times `DECIMAL_SCALE`, as an exact integer. */
function toScaledInteger(text: string): bigint {
  const [whole = '', fraction = ''] = text.split('.');
  return BigInt(whole + fraction.padEnd(DECIMAL_PLACES, '0').slice(0, DECIMAL_PLACES));
}

function parseTime(table: EventTable, value: Json | undefined): number | TimeProblem {
  if (value === undefined || value === null) return Number.NaN;
  if (typeof value === 'number') return value;
  if (typeof value !== 'string') return 'unknown form';
  if (NUMBER.test(value) || NUMBER_WITH_EXPONENT.test(value)) return Number(value);
  const parts = DATE.exec(value)?.groups;
  const days = parts === undefined ? 'unknown form' : parseDays(table, parts);
  if (typeof days !== 'number') return days;
  const { hour = '0', minute = '0', seconds = '0', fraction = '', half, zone = 'Z' } = parts ?? {};
  const hours =
    half === undefined ? Number(hour) : (Number(hour) % 12) + (half.toUpperCase() === 'PM' ? 12 : 0);
  const minutes = (days * 24 + hours) * 60 + Number(minute);
  const microseconds = Number(fraction.padEnd(MICROSECOND_DIGITS, '0').slice(0, MICROSECOND_DIGITS));
  return (
    (minutes - parseZoneMinutes(zone)) * MICROSECONDS_PER_MINUTE +
    Number(seconds) * MICROSECONDS_PER_SECOND +
    microseconds
  );
}

/**
 * Returns the days since 1970. 03/04/2025 is in March or in April, which does not matter to the order of the
 * events as long as all of them have this date.
 */
function parseDays(
  { yearLastDates }: EventTable,
  parts: Readonly<Record<string, string | undefined>>,
): number | TimeProblem {
  const { date = '', first = '', second = '', third = '', separator } = parts;
  const [a, b, c] = [Number(first), Number(second), Number(third)];
  if (first.length === 4) return countDays(a, b, c);
  if (third.length !== 4 && third.length !== 2) return 'unknown form';
  // With a year of two digits, even the place of the year is open.
  yearLastDates.set(date, third.length === 2 || (separator !== '.' && a <= 12 && b <= 12 && a !== b));
  if (yearLastDates.size > 1 && [...yearLastDates.values()].includes(true)) return 'ambiguous date';
  const year = third.length === 2 ? 2000 + c : c;
  return separator === '.' || a > 12 ? countDays(year, b, a) : countDays(year, a, b);
}

/** Returns the offset from UTC of a zone such as `Z`, `+02`, `+0200` or `-05:30`. */
function parseZoneMinutes(zone: string): number {
  if (zone === 'Z') return 0;
  const minutes = Number(zone.slice(1, 3)) * 60 + Number(zone.slice(3).replace(':', ''));
  return zone.startsWith('-') ? -minutes : minutes;
}
