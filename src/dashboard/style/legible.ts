import { printable } from '../../trace/format/name.ts';

/** The blocks of scripts that are written from right to left. Source: Unicode, DerivedBidiClass.txt. */
const RIGHT_TO_LEFT =
  '[\\u0590-\\u08ff\\ufb1d-\\ufdff\\ufe70-\\ufefc\\u{10800}-\\u{10fff}\\u{1e800}-\\u{1efff}]';
const RIGHT_TO_LEFT_WORDS = new RegExp(`${RIGHT_TO_LEFT}+(?: ${RIGHT_TO_LEFT}+)*`, 'gu');

/**
 * Makes a sentence with keys or values in it read in the order in which it was written: control characters become a visible
 * mark, and words from right to left are isolated, so that they move nothing around them. Source: UAX #9, 2.4.
 */
export function makeLegible(text: string): string {
  return printable(text).replace(RIGHT_TO_LEFT_WORDS, '\u2067$&\u2069');
}
