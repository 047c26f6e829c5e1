// Finds numbers in JSON that have more digits than a JavaScript number can hold, such as 64-bit identifiers.

// Character codes, since comparing these is faster than a regular expression.
const ZERO = 48;
const NINE = 57;
const DECIMAL_POINT = 46;
/** A JavaScript number is exact up to this many decimal digits. */
const EXACT_DIGITS = 15;
/** From this many characters on, a number may be rounded. */
const MIN_ROUNDED_LENGTH = EXACT_DIGITS + 1;

/**
 * Whether a text contains a number of 16 characters or more. For speed only every 16th character is looked at: such a
 * number must cover one of them.
 */
export function hasLongNumber(text: string): boolean {
  for (let position = MIN_ROUNDED_LENGTH - 1; position < text.length; position += MIN_ROUNDED_LENGTH) {
    let beforeNumber = position;
    let afterNumber = position;
    while (isDigitOrPoint(text.charCodeAt(beforeNumber))) beforeNumber--;
    while (isDigitOrPoint(text.charCodeAt(afterNumber))) afterNumber++;
    // Both are positions beside the number, so it is one character shorter than their distance.
    if (afterNumber - beforeNumber > MIN_ROUNDED_LENGTH) return true;
  }
  return false;
}

function isDigitOrPoint(charCode: number): boolean {
  return (charCode >= ZERO && charCode <= NINE) || charCode === DECIMAL_POINT;
}

/**
 * Puts quotes around the numbers in a JSON text that a JavaScript number cannot hold, so that they are parsed as texts:
 * `{"id":12345678901234567890}` becomes `{"id":"12345678901234567890"}`. String literals are matched too, so that
 * digits inside them stay as they are.
 */
export function keepLongNumbers(text: string): string {
  return text.replace(/"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g, (token) =>
    isRounded(token) ? `"${token}"` : token,
  );
}

/** Whether a text is a number that a JavaScript number cannot hold exactly. */
export function isRounded(text: string): boolean {
  if (text.length <= EXACT_DIGITS || !/^-?\d+(\.\d+)?$/.test(text)) return false;
  const shortest = text.includes('.') ? text.replace(/\.?0+$/, '') : text;
  return String(Number(text)) !== shortest;
}
