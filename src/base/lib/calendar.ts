const ISO_TIME =
  /^(\d{4})-(0[1-9]|1[0-2])-(\d\d)(?:[T ]([01]\d|2[0-3]):([0-5]\d)(?::([0-5]\d(?:[.,]\d{1,9})?))?(?:Z| ?([+-])([01]\d)(?::?([0-5]\d))?)?)?$/;

/** Returns the days since 1970. Source: Howard Hinnant, `days_from_civil`. */
export function countDays(year: number, month: number, day: number): number {
  const years = month <= 2 ? year - 1 : year;
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  return years * 365 + leapDays + Math.floor((153 * ((month + 9) % 12) + 2) / 5) + day - 719_469;
}

/** Returns the milliseconds since 1970 of a day or time in ISO 8601, or NaN. The default zone is UTC. */
export function parseIsoTime(text: string): number {
  const parts = ISO_TIME.exec(text) ?? [];
  const get = (index: number): number => Number(parts[index]?.replace(',', '.') ?? 0);
  const days = countDays(get(1), get(2), get(3));
  if (get(3) === 0 || days >= countDays(get(1), get(2) + 1, 1)) return Number.NaN;
  const zoneMinutes = (parts[7] === '-' ? -1 : 1) * (get(8) * 60 + get(9));
  return (
    ((days * 24 + get(4)) * 60 + get(5) - zoneMinutes) * 60_000 + Math.floor(Math.round(get(6) * 1e9) / 1e6)
  );
}
