import { parseIsoTime } from '../base/lib/calendar.ts';

/** Returns the wall-clock time at the start of a run with this `date`, in milliseconds since 1970. */
export function getEpochMs(date = '2020-01-01'): number {
  return parseIsoTime(date);
}
