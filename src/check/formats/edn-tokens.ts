/** Tokenizer helpers for EDN, the Clojure data notation in which Jepsen writes histories. */
import type { Json } from '../../lib/json.ts';

const SPACE = 32;
const QUOTE = 34;
const OPEN_PARENTHESIS = 40;
const CLOSE_PARENTHESIS = 41;
const PLUS = 43;
const COMMA = 44;
const MINUS = 45;
const DIGIT_0 = 48;
const DIGIT_9 = 57;
const SEMICOLON = 59;
const OPEN_BRACE = 123;
const CLOSE_BRACE = 125;

/** Characters by their names after a backslash: `\newline`. */
export const characters = new Map([
  ['newline', '\n'],
  ['space', ' '],
  ['tab', '\t'],
  ['return', '\r'],
  ['formfeed', '\f'],
  ['backspace', '\b'],
]);
/** Meaning of a letter after a backslash within a string. */
export const escapes = new Map([
  ['n', '\n'],
  ['t', '\t'],
  ['r', '\r'],
  ['b', '\b'],
  ['f', '\f'],
]);

/** Whether a token of EDN ends before this character: a blank, comma, quote, semicolon or bracket. */
export function isDelimiter(c: number): boolean {
  return (
    c <= SPACE ||
    c === COMMA ||
    c === QUOTE ||
    c === SEMICOLON ||
    // Also matches `[` and `]`, which differ from `{` and `}` only in the bit of value 32.
    (c | 32) === OPEN_BRACE ||
    (c | 32) === CLOSE_BRACE ||
    c === OPEN_PARENTHESIS ||
    c === CLOSE_PARENTHESIS
  );
}

/** The value of a token that is neither string nor keyword. */
export function toScalar(token: string): Json {
  if (token === 'nil') return null;
  if (token === 'true') return true;
  if (token === 'false') return false;
  const sign = token.charCodeAt(0);
  const firstDigit = sign === MINUS || sign === PLUS ? token.charCodeAt(1) : sign;
  if (!(firstDigit >= DIGIT_0 && firstDigit <= DIGIT_9)) return token;
  // `N` and `M` after a number ask for arbitrary precision: `42N`, `1.5M`.
  const number = Number(token.endsWith('M') || token.endsWith('N') ? token.slice(0, -1) : token);
  // Ratios remain text, and so do integers that would be rounded.
  const isExact = Number.isSafeInteger(number) || !Number.isInteger(number) || String(number) === token;
  return Number.isNaN(number) || !isExact ? token : number;
}
