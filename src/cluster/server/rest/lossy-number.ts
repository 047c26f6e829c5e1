import { skipToken } from './stored-json.ts';

/**
 * A quick pre-check. Only a number with 16 or more digits or an exponent, such as `1234567890123456` or
 * `1e400`, can change when JavaScript parses and prints it.
 */
const POSSIBLY_LOSSY = /[\d.]{16}|\d[eE]/;
/** The opening quote of a string, or a number such as `-1.5e3`. */
const TOKEN = /"|-?\d[\d.eE+-]*/g;
const LONG_INTEGER = /^-?\d{16,}$/;
/** Captures a number's integer part, fraction and exponent. */
const NUMBER = /^-?(\d+)\.?(\d*)(?:e([+-]?\d+))?$/i;
/** Longer numbers count as lossy without being examined. */
const MAX_NUMBER_LENGTH = 400;
/** 17 significant digits are enough to identify any 64-bit float. */
const MAX_SIGNIFICANT_DIGITS = 17;

/**
 * Returns the first number in a valid JSON text that would lose precision as a 64-bit float, or undefined if
 * there is none. Used to reject values that the store could not return unchanged.
 */
export function findLossyNumber(json: string): string | undefined {
  if (!POSSIBLY_LOSSY.test(json)) return undefined;
  // `TOKEN` is global, so it keeps its position between calls. Moving that position skips over strings.
  TOKEN.lastIndex = 0;
  for (let token = TOKEN.exec(json); token !== null; token = TOKEN.exec(json))
    if (token[0] === '"') TOKEN.lastIndex = skipToken(json, token.index);
    else if (isLossy(token[0])) return token[0];
  return undefined;
}

/**
 * Whether the number changes in a round trip through a float. It survives if it equals the float's shortest
 * form, or the float rounded to the same number of digits (up to 17), which is how many languages print
 * floats.
 */
function isLossy(text: string): boolean {
  if (text.length > MAX_NUMBER_LENGTH) return true;
  const parsed = Number(text);
  // Other languages read an integer exactly, so it must come back with the same digits.
  if (LONG_INTEGER.test(text)) return text !== String(parsed);
  const decimal = normalizeDecimal(text);
  if (decimal === normalizeDecimal(String(parsed))) return false;
  // The position of `e` in the normalized form is the number of significant digits.
  const digitCount = Math.min(MAX_SIGNIFICANT_DIGITS, decimal.indexOf('e'));
  return decimal !== normalizeDecimal(parsed.toPrecision(digitCount));
}

/**
 * Rewrites a number as its significant digits and an exponent, so that equal magnitudes compare equal:
 * `12.50` becomes `125e-1`. Text that is not a number is returned unchanged.
 */
function normalizeDecimal(text: string): string {
  const [, integerPart, fraction = '', exponent = '0'] = NUMBER.exec(text) ?? [];
  if (integerPart === undefined) return text;
  const digits = (integerPart + fraction).replace(/^0+/, '');
  const significantDigits = digits.replace(/0+$/, '');
  if (significantDigits === '') return '0';
  const trailingZeroCount = digits.length - significantDigits.length;
  return `${significantDigits}e${Number(exponent) - fraction.length + trailingZeroCount}`;
}
