/** Parses and formats numbers by Redis's rules. */

const INTEGER = /^(?:0|-?[1-9][0-9]{0,18})$/;
const DOUBLE = /^[+-]?(?:(?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:e[+-]?[0-9]+)?|inf(?:inity)?)$/i;
const MIN_INT64 = -(2n ** 63n);
const MAX_INT64 = 2n ** 63n - 1n;

/** Parses a signed 64-bit integer. Returns undefined if it is invalid or not canonical, like `+1` or `01`. */
export function parseBigInteger(text: string): bigint | undefined {
  if (!INTEGER.test(text)) return undefined;
  const value = BigInt(text);
  return isInteger64(value) ? value : undefined;
}

/** Like `parseBigInteger`, but returns a number, for lengths, indexes and times. Rounds beyond 2^53. */
export function parseInteger(text: string): number | undefined {
  // Fast path: up to 15 digits always fit into a number exactly.
  if (text.length < 16) return INTEGER.test(text) ? Number(text) : undefined;
  const value = parseBigInteger(text);
  return value === undefined ? undefined : Number(value);
}

export function isInteger64(value: bigint): boolean {
  return value >= MIN_INT64 && value <= MAX_INT64;
}

/** Parses a float, including `inf` and `-inf`. Returns undefined if it is invalid. */
export function parseDouble(text: string): number | undefined {
  if (!DOUBLE.test(text)) return undefined;
  const infinityMatch = /^([+-]?)inf/i.exec(text);
  if (infinityMatch !== null)
    return infinityMatch[1] === '-' ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
  return Number(text);
}

/** Formats a number as the shortest text that round-trips. */
export function formatDouble(value: number): string {
  if (value === Number.POSITIVE_INFINITY) return 'inf';
  if (value === Number.NEGATIVE_INFINITY) return '-inf';
  return Object.is(value, -0) ? '-0' : String(value);
}
