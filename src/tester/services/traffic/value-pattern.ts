/** Finds a value in bytes whose format is unknown: as it is, in hexadecimal, or in base64. */

const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
/** A numbered value, such as `c1.5`, which is also the beginning of `c1.52` and of `c1.5.1`. */
const NUMBERED_VALUE = /^c\d+(?:\.\d+)+$/;
/** A shorter value could turn up by chance. */
const RANDOM_VALUE = /^[a-z]{12,}$/;

/** Returns the pattern of all forms of a value, or undefined if its bytes could also be those of another. */
export function createPattern(value: string): RegExp | undefined {
  if (NUMBERED_VALUE.test(value)) return new RegExp(`${value.replaceAll('.', '\\.')}(?!\\.?\\d)`, 'g');
  if (!RANDOM_VALUE.test(value)) return undefined;
  const toDigits = (base: number, width: number): string =>
    Array.from(value, (letter) => letter.charCodeAt(0).toString(base).padStart(width, '0')).join('');
  const hex = toDigits(16, 2);
  // Within longer data a value has one of three alignments, and shares a character at each end with its neighbours.
  const base64 = [0, 2, 4].map((skippedBits) =>
    (toDigits(2, 8).slice(skippedBits).match(/.{6}/g) ?? [])
      .map((bits) => BASE64.charAt(Number.parseInt(bits, 2)).replace('+', '[+-]').replace('/', '[/_]'))
      .join(''),
  );
  return new RegExp([value, hex, hex.toUpperCase(), ...base64].join('|'), 'g');
}
