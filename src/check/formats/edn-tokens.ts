/** Tokenizer helpers for EDN, the Clojure data notation in which Jepsen writes histories. */
import type { Json } from '../../base/lib/json.ts';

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
const OPEN_BRACKET = 91;
const CLOSE_BRACKET = 93;
const OPEN_BRACE = 123;
const CLOSE_BRACE = 125;

/** Named character literals, such as `\newline`. */
export const NAMED_CHARACTERS = new Map([
  ['newline', '\n'],
  ['space', ' '],
  ['tab', '\t'],
  ['return', '\r'],
  ['formfeed', '\f'],
  ['backspace', '\b'],
]);
/** Backslash escapes inside strings, by the letter after the backslash. */
export const STRING_ESCAPES = new Map([
  ['n', '\n'],
  ['t', '\t'],
  ['r', '\r'],
  ['b', '\b'],
  ['f', '\f'],
]);

/** Returns true if this character ends an EDN token: whitespace, a comma, quote, semicolon or bracket. */
export function isDelimiter(code: number): boolean {
  return (
    code <= SPACE ||
    code === COMMA ||
    code === QUOTE ||
    code === SEMICOLON ||
    code === OPEN_BRACKET ||
    code === CLOSE_BRACKET ||
    code === OPEN_BRACE ||
    code === CLOSE_BRACE ||
    code === OPEN_PARENTHESIS ||
    code === CLOSE_PARENTHESIS
  );
}

/** Converts a bare token to nil, a boolean or a number. Symbols are returned as strings. */
export function toScalar(token: string): Json {
  if (token === 'nil') return null;
  if (token === 'true') return true;
  if (token === 'false') return false;
  const firstCode = token.charCodeAt(0);
  const firstDigit = firstCode === MINUS || firstCode === PLUS ? token.charCodeAt(1) : firstCode;
  if (!(firstDigit >= DIGIT_0 && firstDigit <= DIGIT_9)) return token;
  // Strip Clojure's arbitrary-precision suffixes, as in `42N` and `1.5M`.
  const number = Number(token.endsWith('M') || token.endsWith('N') ? token.slice(0, -1) : token);
  // Ratios, and integers that a double would round, stay strings.
  const isExact = Number.isSafeInteger(number) || !Number.isInteger(number) || String(number) === token;
  return Number.isNaN(number) || !isExact ? token : number;
}
