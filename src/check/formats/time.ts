/** Parses timestamps in history files: numbers and ISO 8601 dates. Deterministic code may not use `Date`. */
import type { Json } from '../../base/lib/json.ts';
import { formatShortValue, HistoryError } from '../history/history-error.ts';

/** Captures year, month, day, hour, minute, second, fraction of a second, and time zone. */
const DATE =
  /^(\d{4})-(\d\d)-(\d\d)(?:[T ](\d\d):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?)?\s*(Z|[+-]\d\d(?::?\d\d)?)?$/;
const FRACTION_GROUP = 7;
const NUMBER = /^-?\d+(\.\d+)?$/;
const MICROSECOND_DIGITS = 6;
const MICROSECONDS_PER_SECOND = 1e6;
const MICROSECONDS_PER_MINUTE = 60e6;

/**
 * Returns a timestamp as a number: numbers keep the file's unit, and dates become microseconds since 1970.
 * Returns NaN if there is no timestamp.
 * @throws HistoryError if the value is neither a number nor a date
 */
export function readTime(value: Json | undefined, line: number): number {
  if (value === undefined || value === null) return Number.NaN;
  if (typeof value === 'number') return value;
  const time = typeof value === 'string' ? parseTime(value) : undefined;
  if (time !== undefined) return time;
  throw new HistoryError(
    line,
    `time ${formatShortValue(value)}; expected a number, or a date such as 2026-01-31T12:00:00.5Z`,
  );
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
  const fraction = DATE.exec(value)?.[FRACTION_GROUP] ?? '';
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

function parseTime(text: string): number | undefined {
  if (NUMBER.test(text)) return Number(text);
  const parts = DATE.exec(text);
  if (parts === null) return undefined;
  const [year = '', month = '', day = '', hour = '0', minute = '0', second = '0'] = parts.slice(1);
  const [fraction = '', zone = 'Z'] = parts.slice(FRACTION_GROUP);
  const minutes =
    (countDaysSinceEpoch(Number(year), Number(month), Number(day)) * 24 + Number(hour)) * 60 + Number(minute);
  const microseconds = Number(fraction.padEnd(MICROSECOND_DIGITS, '0').slice(0, MICROSECOND_DIGITS));
  return (
    (minutes - parseZoneMinutes(zone)) * MICROSECONDS_PER_MINUTE +
    Number(second) * MICROSECONDS_PER_SECOND +
    microseconds
  );
}

/** Returns the offset from UTC of a zone such as `Z`, `+02`, `+0200` or `-05:30`. */
function parseZoneMinutes(zone: string): number {
  if (zone === 'Z') return 0;
  const minutes = Number(zone.slice(1, 3)) * 60 + Number(zone.slice(3).replace(':', ''));
  return zone.startsWith('-') ? -minutes : minutes;
}

/** Days from March 1 of year 0 to January 1, 1970. */
const EPOCH_DAYS = 719_468;

/** Returns the days since 1970. Counts Gregorian years from March, so that the leap day comes last. */
function countDaysSinceEpoch(year: number, month: number, day: number): number {
  const yearFromMarch = month > 2 ? year : year - 1;
  const monthFromMarch = (month + 9) % 12;
  // Starting in March, month lengths repeat as 31, 30, 31, 30, 31: 153 days per 5 months.
  return (
    365 * yearFromMarch +
    Math.floor(yearFromMarch / 4) -
    Math.floor(yearFromMarch / 100) +
    Math.floor(yearFromMarch / 400) +
    Math.floor((153 * monthFromMarch + 2) / 5) +
    day -
    1 -
    EPOCH_DAYS
  );
}
