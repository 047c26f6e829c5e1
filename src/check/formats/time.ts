/** Parses numeric and date timestamps. `Date` is not available here, since this code must be deterministic. */
import type { Json } from '../../lib/json.ts';
import { formatShortValue, HistoryError } from '../history/history-error.ts';

const DATE =
  /^(\d{4})-(\d\d)-(\d\d)(?:[T ](\d\d):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?)?\s*(Z|[+-]\d\d(?::?\d\d)?)?$/;
const NUMBER = /^-?\d+(\.\d+)?$/;

/**
 * The time of an event as a number, in the unit of the file; dates of ISO 8601 in microseconds. NaN if there is
 * none.
 * @throws HistoryError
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

/** Number of decimal places for comparing a time with its rounded number; a double of 10 digits has at most 23. */
const PLACES = 24;
const SCALE = 1e24;

/**
 * The rounding error of `readTime`, in the same unit. Nanosecond Unix timestamps exceed the precision of a double,
 * so this breaks ties between times that round to the same number.
 */
export function readTimeRemainder(value: Json | undefined): number {
  if (typeof value === 'number') return Number.isSafeInteger(value) ? 0 : findRoundingError(String(value));
  if (typeof value !== 'string') return 0;
  if (NUMBER.test(value)) return findRoundingError(value);
  const [, , , , , , , part = ''] = DATE.exec(value) ?? [];
  return part.length > 6 ? Number(`0.${part.slice(6)}`) : 0;
}

function findRoundingError(text: string): number {
  const number = Number(text);
  if (text.length < 16 || !NUMBER.test(text) || Math.abs(number) >= 1e21) return 0;
  return Number(toScaledInteger(text) - toScaledInteger(number.toFixed(PLACES))) / SCALE;
}

function toScaledInteger(text: string): bigint {
  const [whole = '', part = ''] = text.split('.');
  return BigInt(whole + part.padEnd(PLACES, '0').slice(0, PLACES));
}

function parseTime(text: string): number | undefined {
  if (NUMBER.test(text)) return Number(text);
  const parts = DATE.exec(text);
  if (parts === null) return undefined;
  const [, year = '', month = '', day = '', hour = '0', minute = '0', second = '0', part = '', zone = 'Z'] =
    parts;
  const minutes =
    (countDays(Number(year), Number(month), Number(day)) * 24 + Number(hour)) * 60 + Number(minute);
  return (
    (minutes - parseZoneMinutes(zone)) * 60e6 + Number(second) * 1e6 + Number(part.padEnd(6, '0').slice(0, 6))
  );
}

function parseZoneMinutes(zone: string): number {
  if (zone === 'Z') return 0;
  const minutes = Number(zone.slice(1, 3)) * 60 + Number(zone.slice(3).replace(':', ''));
  return zone.startsWith('-') ? -minutes : minutes;
}

/** Days from the first of March of the year 0 to 1970. */
const EPOCH_DAYS = 719_468;

/** Days since 1970 in the Gregorian calendar. Years begin in March, so that leap days are at their end. */
function countDays(year: number, month: number, day: number): number {
  const yearFromMarch = month > 2 ? year : year - 1;
  const monthFromMarch = (month + 9) % 12;
  // From March on, five months have 31, 30, 31, 30 and 31 days, together 153.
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
