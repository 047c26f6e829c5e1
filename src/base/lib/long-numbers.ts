// Functions for preserving JSON numbers that `JSON.parse` would round, such as 64-bit IDs.

// Character codes, which are faster to test than a regular expression.
const CHAR_CODE_0 = 48;
const CHAR_CODE_9 = 57;
const CHAR_CODE_POINT = 46;
/** Matches the parts of string literals one by one: a pattern for a whole literal overflows on a long one. */
const ESCAPE_QUOTE_OR_NUMBER = /\\.|"|-?\d[\d.eE+-]*/g;
/** A JavaScript number preserves any decimal with up to this many digits. */
const EXACT_DIGITS = 15;
/** The length of the shortest number literal that might be rounded. */
const MIN_ROUNDED_LENGTH = EXACT_DIGITS + 1;

/**
 * A fast check for whether `text` has a run of 16 or more digits and decimal points. It probes only every
 * 16th character, because such a run must cover one of them.
 */
export function hasLongNumber(text: string): boolean {
  for (let position = MIN_ROUNDED_LENGTH - 1; position < text.length; position += MIN_ROUNDED_LENGTH) {
    let beforeNumber = position;
    let afterNumber = position;
    while (isDigitOrPoint(text.charCodeAt(beforeNumber))) beforeNumber--;
    while (isDigitOrPoint(text.charCodeAt(afterNumber))) afterNumber++;
    // Both indexes are just outside the run, so their distance is its length plus one.
    if (afterNumber - beforeNumber > MIN_ROUNDED_LENGTH) return true;
  }
  return false;
}

function isDigitOrPoint(charCode: number): boolean {
  return (charCode >= CHAR_CODE_0 && charCode <= CHAR_CODE_9) || charCode === CHAR_CODE_POINT;
}

/**
 * Quotes the numbers in a JSON text that would be rounded, so that they parse as strings:
 * `{"id":12345678901234567890}` becomes `{"id":"12345678901234567890"}`.
 */
export function quoteLongNumbers(text: string): string {
  let isInString = false;
  return text.replace(ESCAPE_QUOTE_OR_NUMBER, (token) => {
    if (token === '"') isInString = !isInString;
    return !isInString && wouldBeRounded(token) ? `"${token}"` : token;
  });
}

/** Returns whether `text` is a long decimal literal that does not survive a round trip through `Number`. */
export function wouldBeRounded(text: string): boolean {
  if (text.length <= EXACT_DIGITS || !/^-?\d+(\.\d+)?$/.test(text)) return false;
  const withoutTrailingZeros = text.includes('.') ? text.replace(/\.?(?<!0)0+$/, '') : text;
  return String(Number(text)) !== withoutTrailingZeros;
}
