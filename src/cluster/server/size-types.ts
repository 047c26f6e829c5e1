import * as v from 'valibot';

const BYTES_PER_UNIT = new Map([
  ['KB', 1_024],
  ['MB', 1_048_576],
  ['GB', 1_073_741_824],
]);

/** Converts a size such as `64MB` to bytes. Returns undefined for a number without a unit. */
export function parseBytes(size: string): number | undefined {
  // Every unit suffix is two letters long.
  const unitBytes = BYTES_PER_UNIT.get(size.slice(-2));
  return unitBytes === undefined ? undefined : Number(size.slice(0, -2)) * unitBytes;
}

/** A configuration file may give a plain number. */
const numberOrText = v.union([v.string(), v.pipe(v.number(), v.transform(String))]);

/** The type of a size setting, such as `512MB`. It parses to bytes; a number without a unit is in bytes. */
export const SIZE_TYPE = {
  allowed: 'a size such as 512MB or 4GB',
  schema: v.pipe(
    numberOrText,
    // Up to 15 digits of bytes, or up to 4 digits with a unit.
    v.regex(/^[1-9]\d{0,14}$|^[1-9]\d{0,3}(KB|MB|GB)$/),
    v.transform((size) => parseBytes(size) ?? Number(size)),
  ),
};

/** The type of a capacity: a maximum number of values, a size, or both (`1000`, `64MB`, `1000,64MB`). */
export const CAPACITY_TYPE = {
  allowed: 'a number of values, or of bytes as 64KB, 512MB, 2GB, or both with a comma',
  schema: v.pipe(
    numberOrText,
    // A count of up to 8 digits or a size, optionally followed by a comma and a size.
    v.regex(/^([1-9]\d{0,7}|[1-9]\d{0,3}(KB|MB|GB))(,[1-9]\d{0,3}(KB|MB|GB))?$/),
  ),
};
